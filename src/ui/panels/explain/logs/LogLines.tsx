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

/** Tasks of one chapter that can be chosen. */
const MAX_CHOICES = 500

interface LogLinesProps {
  readonly report: LogReport
  readonly rows: readonly LogRow[]
  readonly selected: string
  readonly cases: readonly LogCase[]
  readonly task: number
  readonly onTask: (index: number) => void
}

export function LogLines({ report, rows, selected, cases, task, onTask }: LogLinesProps): ReactNode {
  const { t } = useWords(LOGS_TEXTS)
  const list = useRef<HTMLElement>(null)
  const lines = new Map(rows.flatMap((row) => row.lines).map((line) => [`${line.file} ${line.line}`, line]))
  const marked = new Set(rows.find(({ id }) => id === selected)?.lines.map(({ file, line }) => `${file} ${line}`))
  const [first] = marked
  useEffect(() => {
    // On a phone the lines are below the diagram, which must stay in view until a row is chosen.
    if (selected !== 'cause' || innerWidth > 900)
      list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [first, selected])
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section ref={list} className={styles.lines} aria-label={t('lines')} tabIndex={0}>
      {cases[0]?.task ? (
        <SelectField label={t('task')} hidesLabel value={String(task)} onChange={(k) => onTask(Number(k))}>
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
