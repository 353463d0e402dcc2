/** Explains one row of Flow. The row is drawn first, and its text follows in a later task. */
import { explainFlowRow } from '#views/flow/explain.ts'
import type { FlowSheet } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import { memo, type ReactNode, useDeferredValue, useMemo } from 'react'
import captionStyles from '../caption/caption.module.css'
import { WithTerms } from '../caption/WithTerms.tsx'
import { useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { labelOf, verdictLines } from './labels.ts'
import styles from './side.module.css'

export interface RowTextProps {
  readonly sheet: FlowSheet
  readonly row: FlowRow
  /** The line above the headline. */
  readonly context: string
  /** How much follows the headline. */
  readonly detail: 'none' | 'sentences' | 'verdicts'
}

const Explanation = memo(function Explanation({ sheet, row, context, detail }: RowTextProps): ReactNode {
  const words = useWords()
  const { headline, sentences } = useMemo(
    () => explainFlowRow(sheet.run, words, row, labelOf(sheet.run, words, row, row.stop)),
    [sheet, words, row],
  )
  const verdicts = detail === 'verdicts' ? verdictLines(sheet.run, words, row) : []
  return (
    <>
      <div className={captionStyles.place}>
        <Unbroken text={context} />
      </div>
      <h2>
        <Unbroken text={headline} />
      </h2>
      {detail === 'none' ? null : (
        <p key={headline}>
          <WithTerms text={sentences.join(words.gap)} />
        </p>
      )}
      {verdicts.length > 0 ? (
        <ul className={styles.verdicts}>
          {verdicts.map((line, index) => (
            <li key={index}>{line}</li>
          ))}
        </ul>
      ) : null}
    </>
  )
})

export function RowText(props: RowTextProps): ReactNode {
  const deferred = useDeferredValue(props)
  // The row of another run, or a selected one, must not outlive its records.
  const isKept = deferred.sheet === props.sheet && deferred.detail !== 'verdicts'
  return <Explanation {...(isKept ? deferred : props)} />
}
