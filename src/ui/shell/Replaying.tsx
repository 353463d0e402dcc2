/** Progress of a replay up to a link's moment, with a button to stop at the last simulated moment. */
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import styles from './replaying.module.css'

/** Number of progress steps, so that the component does not render with every chunk of records. */
const STEPS = 50

export function Replaying(): ReactNode {
  const { intents } = useApp()
  const { t, number } = useWords()
  const count = useSession((session) => (session.awaitedLinkOrdinal ?? 0) + 1)
  const step = useSession((session) => Math.floor((currentBranch(session).trace.count / count) * STEPS))
  const part = Math.min(1, step / STEPS)
  return (
    <div className={styles.veil}>
      <div className={styles.card}>
        <p>{t('replay.progress', { n: number(Math.round(part * count), 0), count: number(count, 0) })}</p>
        <progress value={part} aria-label={t('replay.progress', { n: '…', count: number(count, 0) })} />
        <Button onClick={() => intents.stopReplaying()}>{t('replay.stop')}</Button>
      </div>
    </div>
  )
}
