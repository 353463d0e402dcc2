/** How often and how an app has failed, with Mesos' message. Shows nothing for an app without failures. */
import { failureSentences } from '#derive/text/failureText.ts'
import type { Explanation } from '#model/questions.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import styles from './why.module.css'

export function Failures({ explanation: { failures, facts } }: { readonly explanation: Explanation }): ReactNode {
  const words = useWords()
  if (failures === null) return null
  const [history, message, verdict] = failureSentences(words, failures, facts)
  return (
    <div className={styles.failures} data-failures={failures.kind}>
      <p>{history}</p>
      <p>
        <samp>{message}</samp>
      </p>
      {verdict === undefined ? null : <p>{verdict}</p>}
    </div>
  )
}
