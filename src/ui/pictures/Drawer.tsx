/** Draws a moment of a run off the screen, as the Overview or the detailed diagram, and returns it as a picture. */
import { componentsOf } from '#derive/diagram/lanes.ts'
import { quietLanes } from '#derive/lessons/lessonLanes.ts'
import { DEFAULT_VIEW, type Cursor, type ViewOptions } from '#derive/view.ts'
import { type ReactNode, useEffect, useEffectEvent, useMemo, useRef } from 'react'
import { Diagram } from '../diagram/OldDiagram.tsx'
import { diagramWords } from '../shell/diagramWords.ts'
import { useWords } from '../widgets/context.ts'
import styles from './drawer.module.css'
import { OverviewShot } from './OverviewShot.tsx'
import { type Picture, pictureOf, pictureOfOverview, switchToLight, withFrame } from './picture.ts'
import type { Shot } from './shot.ts'

interface DrawerProps {
  readonly shot: Shot
  readonly onDrawn: (picture: Picture | null) => void
}

const NOTHING = (): void => undefined
/** Number of frames after which an unfinished drawing is skipped. */
const PATIENCE = 300

/** Calls `drawn` once the hidden diagram has finished drawing. */
function useDrawn(shot: Shot, drawn: (root: HTMLElement | null) => void) {
  const place = useRef<HTMLDivElement>(null)
  const tell = useEffectEvent(drawn)
  useEffect(() => {
    let frames = 0
    let frame = requestAnimationFrame(function look() {
      frames += 1
      const root = place.current?.firstElementChild
      const rests = root instanceof HTMLElement && root.querySelector('[aria-busy=true]') === null
      if (frames > 2 && rests && root.getAttribute('aria-busy') !== 'true') tell(root)
      else if (frames > PATIENCE) tell(null)
      else frame = requestAnimationFrame(look)
    })
    return () => cancelAnimationFrame(frame)
  }, [shot])
  return place
}

/** Maximum number of lanes that fit on paper. */
const MAX_LANES = 6

function viewOfShot({ trace, scenario, ordinal, view }: Shot): ViewOptions {
  const { depth = 1, hidden = [] } = view
  const quiet = quietLanes(trace, { components: componentsOf(scenario), depth, ordinal }, MAX_LANES)
  return { ...DEFAULT_VIEW, ...view, hidden: [...hidden, ...quiet] }
}

function DiagramShot({ shot }: { readonly shot: Shot }): ReactNode {
  const { trace, scenario, ordinal, record } = shot
  const words = useWords()
  const texts = useMemo(() => diagramWords(words), [words])
  const view = useMemo(() => viewOfShot(shot), [shot])
  const cursor: Cursor = { ordinal, at: trace.at[ordinal] ?? 0 }
  return (
    <Diagram
      trace={trace}
      revision={0}
      scenario={scenario}
      cursor={cursor}
      view={view}
      selection={record ?? null}
      playing={false}
      reducedMotion
      words={texts}
      onSelect={NOTHING}
      onSeek={NOTHING}
      onZoom={NOTHING}
      onOpenFold={NOTHING}
      onLaneMenu={NOTHING}
      onMessageMenu={NOTHING}
    />
  )
}

export function Drawer({ shot, onDrawn }: DrawerProps): ReactNode {
  const isOverview = shot.view.figure === 'overview' || shot.timeline !== undefined || shot.machine !== undefined
  const pictureIn = (root: HTMLElement): Picture | null => {
    // The browser does not repaint before the theme is restored.
    const restoreTheme = switchToLight()
    try {
      const picture = isOverview ? pictureOfOverview(root) : pictureOf(root, 'untilNow')
      const framed = shot.framed === undefined ? null : root.querySelector(shot.framed)
      return picture && framed ? withFrame(picture, root, framed) : picture
    } finally {
      restoreTheme()
    }
  }
  const place = useDrawn(shot, (root) => onDrawn(root && pictureIn(root)))
  return (
    <div className={styles.drawer} ref={place} inert>
      {isOverview ? <OverviewShot shot={shot} /> : <DiagramShot shot={shot} />}
    </div>
  )
}
