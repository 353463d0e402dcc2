/** Lists the keys of a valid scenario that have no effect. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type ReactNode, useMemo } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { warningsIn } from '../import/warnings.ts'

const MAX_SHOWN = 5

export function Warnings({ document }: { readonly document: ScenarioDocument }): ReactNode {
  const { lang } = useWords()
  const { heading, details } = useMemo(() => warningsIn(document, lang), [document, lang])
  if (details.length === 0) return null
  return (
    <>
      <p>{heading}</p>
      <ul>
        {details.slice(0, MAX_SHOWN).map(({ path, message }) => (
          <li key={`${path} ${message}`}>
            <code>{path} </code>
            {message}
          </li>
        ))}
      </ul>
    </>
  )
}
