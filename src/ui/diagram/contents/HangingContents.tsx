/**
 * Draws the contents below their row, and moves them with its arrow. They lie over the rows in an `<svg>` of their own,
 * so that they take no height from any row, and a frame of the flight repaints none.
 */
import { cardOf } from '#derive/contents/cardOf.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { type CSSProperties, type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { drawScene } from '../../panels/inspect/cluster/drawScene.ts'
import sceneStyles from '../../panels/inspect/cluster/scene.module.css'
import { Hatchings } from '../../panels/inspect/cluster/SceneView.tsx'
import { useWords } from '../../widgets/context.ts'
import { followFlight, rowProgress } from '../flightClock.ts'
import { setAttributes } from '../nodes.ts'
import type { PlacedRow, RowLayout } from '../rowStack.ts'
import { layoutCard } from './cardLayout.ts'
import type { RowContents, ShownContents } from './chooseContents.ts'
import styles from './contents.module.css'
import { cardOutline, maxCardWidth, placeCard, POINTER_PX } from './placeCard.ts'

interface HangingContentsProps {
  readonly shown: ShownContents
  readonly layout: RowLayout
  /** Height of the rows below the drawn ones. */
  readonly belowPx: number
  readonly width: number
  readonly isOneLine: boolean
  readonly colorOf: (owner: Owner | null) => string
  /** Whether a lesson points at a row. The contents never cover such a one. */
  readonly isSubject: (placed: PlacedRow, index: number) => boolean
}

export function HangingContents(props: HangingContentsProps): ReactNode {
  const { shown, layout, width, isOneLine, colorOf } = props
  const { own, awaited, flight, fromMs, atMs } = shown
  const words = useWords()
  const svg = useRef<SVGSVGElement>(null)
  const sceneId = useId().replaceAll(/\W/g, '')

  const drawingOf = (hanging: RowContents | null, timeMs: number) => {
    const row = hanging && layout.rows.find((placed) => placed.row.id === hanging.rowId)
    if (!row) return null
    const card = cardOf(words, hanging.contents, timeMs)
    const scene = layoutCard(card, { maxWidth: maxCardWidth(width), isOneLine, colorOf })
    const bottom = row.top + row.height + POINTER_PX + scene.height
    const isCovered = ({ top }: PlacedRow): boolean => top > row.top && top < bottom
    if (layout.rows.some((placed, index) => isCovered(placed) && props.isSubject(placed, index))) return null
    const { kind } = hanging.contents
    return { row, scene, bottom, kind, text: card.text, isCarried: kind !== 'wait' && kind !== 'check' }
  }
  const atRest = drawingOf(own, atMs)

  useLayoutEffect(() => {
    const element = svg.current
    if (!element) return undefined
    const waitPart = awaited?.part ?? 0
    let drawn: unknown = null
    return followFlight(element, flight, (fraction) => {
      const isWaiting = fraction < waitPart
      const filled = Math.min(1, fraction / (waitPart || 1))
      const isFilling = filled < 1 && (isWaiting || atRest?.isCarried === false)
      const drawing = isFilling ? drawingOf(isWaiting ? awaited : own, fromMs + (atMs - fromMs) * filled) : atRest
      element.style.display = drawing ? '' : 'none'
      setAttributes(element, { 'data-contents': drawing?.kind ?? null, 'aria-label': drawing?.text ?? null })
      if (!drawing) return
      const { row, scene, isCarried } = drawing
      // A wait that goes on below the next row does not fade in again.
      const isInPlace = isWaiting || (awaited !== null && !isCarried)
      const progress = isInPlace ? 1 : rowProgress(fraction, waitPart)
      const place = placeCard(row, { cardWidth: scene.width, diagramWidth: width, isCarried }, progress)
      if (drawn !== scene) drawScene(element, scene, sceneId, 0)
      drawn = scene
      const size = { width: `${scene.width + 2}px`, height: `${scene.height + POINTER_PX + 2}px` }
      setAttributes(element, { 'data-dropped': place.hasDropped ? '' : null })
      const outline = cardOutline(scene.width, scene.height, place.hasDropped ? null : Math.round(place.pointerX))
      setAttributes(element.querySelector('[data-outline]') as Element, { d: outline })
      const [x, y] = [place.left, place.top - layout.height].map((px) => (fraction < 1 ? px : Math.round(px)))
      Object.assign(element.style, size, { transform: `translate(${x}px, ${y}px)`, opacity: place.opacity })
    })
  })

  if (!atRest && !awaited) return null
  const overhangPx = Math.max(0, (atRest?.bottom ?? 0) + POINTER_PX + 8 - layout.height)
  const holder = { '--below': `${props.belowPx}px`, '--overhang': `${overhangPx}px` } as CSSProperties
  return (
    <div className={styles.holder} style={holder}>
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role, jsx-a11y/control-has-associated-label -- a drawing, named as it is drawn */}
      <svg ref={svg} className={`${sceneStyles.scene} ${styles.card}`} role="img" data-picture>
        <Hatchings scene={atRest?.scene ?? null} sceneId={sceneId} />
        <g transform="translate(1 1)">
          <path data-outline />
          <g transform={`translate(0 ${POINTER_PX})`}>
            <g data-layer="ground" />
            <g data-layer="boxes" />
            <g data-layer="labels" />
          </g>
        </g>
      </svg>
    </div>
  )
}
