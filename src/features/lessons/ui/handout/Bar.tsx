/** The bar above a handout's preview. */
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import type { Picture } from '#ui/pictures/picture.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import styles from './handout.module.css'

interface BarProps {
  readonly isDone: boolean
  /** Those that are drawn so far, of `total`. */
  readonly pictures: readonly (Picture | null)[]
  readonly total: number
  /** The options. */
  readonly children: ReactNode
}

export function Bar({ isDone, pictures, total, children }: BarProps): ReactNode {
  const { panels } = useApp()
  const { t } = useWords('handout')
  const failure = pictures.some(Boolean) ? '' : t('none')
  return (
    <div className={styles.bar}>
      <Dialog.Title>{t('title')}</Dialog.Title>
      <output className={styles.progress}>
        {isDone ? failure : t('drawingOf', { n: Math.min(total, pictures.length + 1), of: total })}
      </output>
      {children}
      <Button variant="primary" disabled={!isDone} onClick={() => window.print()}>
        {t('print')}
      </Button>
      <Button onClick={() => closeDialog(panels)}>{t('close')}</Button>
    </div>
  )
}
