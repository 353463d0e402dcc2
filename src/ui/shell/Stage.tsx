/** The middle of the page: the sequence diagram, or the concept figure (the DC/OS architecture as boxes). */
import type { ReactNode } from 'react'
import { useSession } from '../widgets/context.ts'
import { Concept, LiveDiagram, Replaying } from './lazyComponents.tsx'
import styles from './shell.module.css'
import { isReplaying } from '#store/session/session.ts'

const LOADING = <div aria-busy="true" />

export function Stage(): ReactNode {
  const figure = useSession((session) => session.view.figure)
  const replaying = useSession(isReplaying)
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
