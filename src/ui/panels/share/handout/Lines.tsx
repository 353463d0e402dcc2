/** Ruled lines for handwriting. */
import type { ReactNode } from 'react'
import styles from './handout.module.css'

export function Lines({ count }: { readonly count: number }): ReactNode {
  return (
    <div className={styles.lines} aria-hidden="true">
      {Array.from({ length: count }, (_, n) => (
        <i key={n} />
      ))}
    </div>
  )
}
