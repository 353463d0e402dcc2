/** How far a question about losses has come. */
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import styles from './loss.module.css'
import type { Asking } from './useLossQuestion.ts'

export function Progress({
  simulatedMs,
  cancel,
}: {
  readonly simulatedMs: number
  readonly cancel: () => void
}): ReactNode {
  const { t, number } = useWords('loss')
  return (
    <p className={styles.progress} data-not-exported>
      <progress aria-label={t('asking')} />
      {simulatedMs > 0 ? t('progress', { s: number(simulatedMs / 1000, 0) }) : t('asking')}
      <Button variant="link" onClick={cancel}>
        {t('cancel')}
      </Button>
    </p>
  )
}

/** A failure or, in a large cluster, the request and its progress. */
export function AskingStatus({ asking }: { readonly asking: Asking }): ReactNode {
  const { t } = useWords('loss')
  const { state, isLarge, failure, simulatedMs, setRequested } = asking
  if (failure !== null) return <p role="alert">{t('failed', { why: failure })}</p>
  if (state === 'done' || !isLarge) return null
  if (state === 'asking') return <Progress simulatedMs={simulatedMs} cancel={() => setRequested(false)} />
  return (
    <Button variant="link" data-not-exported onClick={() => setRequested(true)}>
      {t('ask')}
    </Button>
  )
}
