/** The middle of the page: the diagram at its depth, or the concept figure. */
import type { ReactNode } from 'react'
import { useSession } from '../widgets/context.ts'
import { Concept, LiveDiagram, Replaying } from './later.tsx'
import styles from './shell.module.css'

const LOADING = <div aria-busy="true" />

export function Stage(): ReactNode {
  const figure = useSession((session) => session.view.figure)
  const replaying = useSession((session) => typeof session.replayTarget === 'number')
  return (
    <div className={styles.stage}>
      {figure === 'concept' ? (
        <div className={styles.drawing} data-drawing>
          <Concept />
        </div>
      ) : (
        <LiveDiagram fallback={LOADING} />
      )}
      {replaying ? <Replaying /> : null}
    </div>
  )
}
