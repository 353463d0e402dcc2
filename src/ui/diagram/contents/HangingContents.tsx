/**
 * The contents below their row. They have an `<svg>` of their own, so that moving them repaints no row.
 * React owns the `<svg>` and its groups, D3 what is inside them.
 */
import { type CSSProperties, type ReactNode, type Ref, useId, useLayoutEffect, useRef } from 'react'
import sceneStyles from '../../panels/inspect/cluster/scene.module.css'
import { Hatchings } from '../../panels/inspect/cluster/SceneView.tsx'
import type { PlacedRow } from '../rowStack.ts'
import type { ShownContents } from './chooseContents.ts'
import styles from './contents.module.css'
import { type CardSetting, drawCard, type Drawing } from './drawCard.ts'
import { hangingY, POINTER_PX, roomPxOf } from './placeCard.ts'

/** Below the card: room for its drop. */
const MARGIN_PX = 14

interface HangingContentsProps extends CardSetting {
  readonly holder: Ref<HTMLDivElement>
  readonly shown: ShownContents
  readonly atRest: Drawing | null
  /** Height of the rows below the drawn ones. */
  readonly belowPx: number
  /** The strong row, if it is drawn. */
  readonly strong: PlacedRow | undefined
}

export function HangingContents(props: HangingContentsProps): ReactNode {
  const { shown, atRest, layout, belowPx, strong, holder } = props
  const svg = useRef<SVGSVGElement>(null)
  const setting = { ...props, sceneId: useId().replaceAll(/\W/g, '') }
  useLayoutEffect(() => (svg.current && atRest ? drawCard(svg.current, setting, shown, atRest) : undefined))
  const overhangPx = shown.isPast ? 0 : Math.max(0, (atRest?.bottom ?? 0) + MARGIN_PX - layout.height)
  // A later chapter stays below the room also of a row without contents, or it would move up and down as rows arrive.
  const roomPx = roomPxOf(shown.room, props.isOneLine)
  const keptPx = strong ? Math.max(0, hangingY(layout, strong) + roomPx - layout.height) : 0
  const style = { height: overhangPx, '--kept': `${keptPx}px`, '--below': `${belowPx}px` } as CSSProperties
  if (!atRest) return <div className={styles.holder} style={style} />
  return (
    <div ref={holder} className={styles.holder} style={style}>
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a drawing, which `drawCard` names */}
      <svg ref={svg} className={`${sceneStyles.scene} ${styles.card}`} role="img" data-picture>
        <Hatchings scene={atRest.scene} sceneId={setting.sceneId} />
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
