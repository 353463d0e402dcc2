/** A lesson's runbook: for each symptom the command, the fields of its reply to read, and the fix. */
import type { Words } from '#content/locales/words.ts'
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import type { RunbookEntry } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { Command } from './Command.tsx'
import { commandOf } from './curl.ts'
import styles from './requests.module.css'

interface RunbookProps {
  readonly entries: readonly RunbookEntry[]
  readonly formatText: LessonTextFormatter
}

function runbookText(words: Words, { entries, formatText }: RunbookProps): string {
  const { t, colon } = words.with('requests')
  const sections = entries.map(({ symptom, request, fix }) => {
    const fields = request.fields && t('runbook.read') + colon + request.fields.join(', ')
    const lines = [commandOf(request), fields, formatText(request.text), t('runbook.fix') + colon + formatText(fix)]
    return [formatText(symptom), ...lines.filter(Boolean)].join('\n  ')
  })
  return [`${t('runbook')}\n${t('address')}`, ...sections].join('\n\n')
}

export function RunbookList({ entries, formatText }: RunbookProps): ReactNode {
  const { t, colon } = useWords('requests')
  return (
    <>
      <dl className={styles.runbook} data-runbook>
        {entries.map(({ symptom, request, fix }, n) => (
          <div key={n}>
            <dt>{formatText(symptom)}</dt>
            <dd>
              <Command request={request} />
            </dd>
            {request.fields ? (
              <dd>
                {t('runbook.read') + colon}
                <code>{request.fields.join(', ')}</code>
              </dd>
            ) : null}
            {request.text ? <dd>{formatText(request.text)}</dd> : null}
            <dd>{formatText(fix)}</dd>
          </div>
        ))}
      </dl>
      <p className={styles.comment}>{t('address')}</p>
    </>
  )
}

export function Runbook(props: RunbookProps): ReactNode {
  const words = useWords('requests')
  const { t } = words
  return (
    <section className={styles.ending} aria-label={t('runbook')}>
      <header>
        <h3>{t('runbook')}</h3>
        <CopyButton label={t('runbook.copy')} text={() => runbookText(words, props)} />
      </header>
      <RunbookList {...props} />
    </section>
  )
}
