/** The middle of the page: the diagram at its depth, the panel below it, and the caption. */
import type { ReactNode } from 'react'
import { BesidePlace } from '../panels/inspect/dock/Place.tsx'
import { useBeside } from '../panels/inspect/dock/useBeside.ts'
import { useSession } from '../widgets/context.ts'
import { AfterDiagram } from './AfterDiagram.tsx'
import { Caption, Concept, DetailedDiagram, Overview, Replaying } from './later.tsx'
import styles from './shell.module.css'

const LOADING = <div aria-busy="true" />

export function Stage(): ReactNode {
  const size = useBeside(({ tab, isLarge }) => (tab === null ? undefined : isLarge ? 'large' : 'small'))
  const figure = useSession((session) => session.view.figure)
  const embed = useSession((session) => session.embed)
  const replaying = useSession((session) => typeof session.replaying === 'number')
  return (
    <div className={styles.stage} data-beside={size}>
      {/* The Overview brings its caption, which follows the chapter that the user opens. */}
      {figure === 'overview' ? <Overview fallback={LOADING} /> : null}
      {figure === 'sequence' ? <DetailedDiagram fallback={LOADING} /> : null}
      {figure === 'concept' ? (
        <div className={styles.drawing} data-drawing>
          <Concept />
        </div>
      ) : null}
      <AfterDiagram>{figure === 'overview' || embed ? null : <Caption />}</AfterDiagram>
      <BesidePlace />
      {replaying ? <Replaying /> : null}
    </div>
  )
}
