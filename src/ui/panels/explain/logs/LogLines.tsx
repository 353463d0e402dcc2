/** Shows the original log lines about one task, and marks those behind the row selected in the diagram. */
import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import { type LogCase, formatLogLocation } from '#derive/logs/cases.ts'
import { maskLogSecrets } from '#derive/logs/quotes.ts'
import type { LogRow } from '#derive/logs/rows.ts'
import type { LogReport } from '#model/logs/report.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { SelectField } from '../../../widgets/Field.tsx'
import styles from './logs.module.css'

/** The diagram row that says why the launch failed. It is selected until the user chooses another. */
export const CAUSE_ROW_ID = 'cause'
const MAX_CHOICES = 500
const MAX_PHONE_WIDTH_PX = 900

interface LogLinesProps {
  readonly report: LogReport
  readonly rows: readonly LogRow[]
  readonly selectedRowId: string
  /** Similar launches found in the logs; a menu chooses among them by their task ids. */
  readonly cases: readonly LogCase[]
  readonly caseIndex: number
  readonly onChooseCase: (index: number) => void
}

export function LogLines({ report, rows, selectedRowId, cases, caseIndex, onChooseCase }: LogLinesProps): ReactNode {
  const { t } = useWords(LOGS_TEXTS)
  const list = useRef<HTMLElement>(null)
  const lines = new Map(rows.flatMap((row) => row.lines).map((line) => [`${line.file} ${line.line}`, line]))
  const marked = new Set(rows.find(({ id }) => id === selectedRowId)?.lines.map(({ file, line }) => `${file} ${line}`))
  const [firstMarked] = marked
  useEffect(() => {
    // On a phone the lines are below the diagram, which must stay in view until a row is chosen.
    if (selectedRowId !== CAUSE_ROW_ID || innerWidth > MAX_PHONE_WIDTH_PX)
      list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [firstMarked, selectedRowId])
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section ref={list} className={styles.lines} aria-label={t('lines')} tabIndex={0}>
      {cases[0]?.task ? (
        <SelectField label={t('task')} hidesLabel value={String(caseIndex)} onChange={(k) => onChooseCase(Number(k))}>
          {cases.slice(0, MAX_CHOICES).map((one, k) => (
            <option key={one.task?.id} value={k}>
              {one.task?.id}
            </option>
          ))}
        </SelectField>
      ) : null}
      <ol>
        {[...lines].map(([key, line]) => (
          <li key={key} aria-current={marked.has(key) || undefined}>
            <small>{formatLogLocation(t, report, line)}</small>
            <samp>{maskLogSecrets(line.text.trim())}</samp>
          </li>
        ))}
      </ol>
    </section>
  )
}
