/** The requests of a part or an answer. Among several, the learner chooses which to send. */
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import type { LessonRequest } from '#model/lesson/document.ts'
import { isChangedBySharing } from '#store/links/lessonRequests.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { useBranch, useWords } from '#ui/widgets/context.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'
import { commandOf } from './curl.ts'
import styles from './requests.module.css'
import { Terminal } from './Terminal.tsx'

interface RequestsProps {
  readonly requests: readonly LessonRequest[]
  /** When they are sent; undefined while the run has not reached that moment. */
  readonly atMs: number | undefined
  readonly formatText: LessonTextFormatter
}

export function Requests({ requests, atMs, formatText }: RequestsProps): ReactNode {
  const { t } = useWords('requests')
  const document = useBranch((branch) => branch.document)
  const text = useMemo(() => JSON.stringify(document), [document])
  const replies = useWorkerAnswer(atMs === undefined ? null : { kind: 'replies', text, at: atMs, requests })
  const isNarrow = useScreenSize() !== 'desktop'
  const isChoice = requests.length > 1
  const [chosen, setChosen] = useState(isChoice ? -1 : 0)
  const request = requests[chosen]
  return (
    <div className={styles.requests} data-requests={isChoice ? 'choice' : 'one'}>
      {isChoice ? (
        <div className={styles.choices}>
          <span>{t('ask')}</span>
          {requests.map(({ label, path }, n) => (
            <Button
              key={n}
              aria-pressed={n === chosen}
              data-private={(!formatText(label) && isChangedBySharing({ path })) || undefined}
              onClick={() => setChosen(n)}
            >
              {formatText(label) || path}
            </Button>
          ))}
        </div>
      ) : null}
      {request ? (
        <Terminal
          request={request}
          isNarrow={isNarrow}
          reply={replies.state === 'answered' ? replies.answer[chosen] : undefined}
          fallback={replies.state === 'failed' ? t('failed', { why: replies.why }) : t('waiting')}
          button={
            <CopyButton variant="bare" label={t('copy')} aria-label={t('copyCommand')} text={commandOf(request)} />
          }
        />
      ) : (
        <p className={styles.empty}>{t('choose')}</p>
      )}
      {request?.text ? <p className={styles.comment}>{formatText(request.text)}</p> : null}
    </div>
  )
}
