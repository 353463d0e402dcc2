/** The diagram's part of the Key dialog: a sample of each kind of arrow and mark. */
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import styles from './key.module.css'

export function DiagramKey({ className }: { readonly className: string }): ReactNode {
  const { t } = useWords('overview')
  return (
    <>
      <h3>{t('legend')}</h3>
      <ul className={className}>
        {(['message', 'decline', 'status'] as const).map((shape) => (
          <li key={shape}>
            <i className={styles.line} data-shape={shape} />
            {t(`legend.${shape}`)}
          </li>
        ))}
        <li>
          <b className={styles.step} aria-hidden="true">
            5
          </b>
          {t('legend.step')}
        </li>
        <li>
          <i className={styles.state} />
          {t('legend.state')}
        </li>
      </ul>
    </>
  )
}
