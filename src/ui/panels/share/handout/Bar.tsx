/** The bar above a handout: progress of the drawing, one option, print, close. */
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './handout.module.css'

interface BarProps {
  readonly progress: string
  /** Label of the option. */
  readonly option: string
  readonly isChosen: boolean
  readonly onChoose: (isChosen: boolean) => void
  readonly isReady: boolean
}

export function Bar({ progress, option, isChosen, onChoose, isReady }: BarProps): ReactNode {
  const { panels } = useApp()
  const { t } = useWords(HANDOUT_TEXTS)
  return (
    <div className={styles.bar}>
      <Dialog.Title className={styles.title}>{t('title')}</Dialog.Title>
      <output className={styles.progress}>{progress}</output>
      <label className={styles.check}>
        <input type="checkbox" checked={isChosen} onChange={(event) => onChoose(event.target.checked)} />
        {option}
      </label>
      <Button look="primary" disabled={!isReady} onClick={() => window.print()}>
        {t('print')}
      </Button>
      <Button onClick={() => closeDialog(panels)}>{t('close')}</Button>
    </div>
  )
}
