import type { ReactNode } from 'react'
import { Button } from './Button.tsx'
import styles from './confirm.module.css'
import { useWords } from './context.ts'

interface ConfirmProps {
  readonly question: string
  readonly confirmLabel: string
  readonly onConfirm: () => void
  readonly onCancel: () => void
}

/** Asks before something is deleted for good. Cancel has the focus, so that a second Enter deletes nothing. */
export function Confirm({ question, confirmLabel, onConfirm, onCancel }: ConfirmProps): ReactNode {
  const { t } = useWords()
  return (
    <div className={styles.confirm} role="alert">
      <p className="grow">{question}</p>
      <Button variant="primary" onClick={onConfirm}>
        {confirmLabel}
      </Button>
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- this replaces the button that had the focus */}
      <Button autoFocus onClick={onCancel}>
        {t('dialog.cancel')}
      </Button>
    </div>
  )
}
