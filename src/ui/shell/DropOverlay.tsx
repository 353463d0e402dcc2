/** Overlay shown while files are dragged over the page. */
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import styles from './drop.module.css'
import { useImports } from './useImports.ts'

export function DropOverlay(): ReactNode {
  const { t } = useWords()
  const over = useImports()
  return (
    <div className={styles.over} ref={over} hidden>
      {t('import.drop')}
    </div>
  )
}
