/** Explains what the hosts' boxes show. */
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import styles from './side.module.css'

const KEY_LOOKS = ['free', 'offered', 'filter', 'starting', 'serving', 'dead'] as const

export function Key({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const { t } = useWords('flow')
  return (
    <details className={styles.key} open={isOpen}>
      <summary>{t('key')}</summary>
      <ul>
        {KEY_LOOKS.map((look) => (
          <li key={look}>
            <i data-look={look} />
            {t(`key.${look}`)}
          </li>
        ))}
      </ul>
      <p>{t('key.time')}</p>
    </details>
  )
}
