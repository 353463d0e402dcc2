/** Draws a card at any point of its row's flight. */
import { cardOf } from '#views/contents/cardOf.ts'
import type { Contents } from '#views/contents/types.ts'
import type { Words } from '#content/locales/words.ts'
import { easeSinInOut } from 'd3'
import { drawScene } from '../../panels/inspect/cluster/drawScene.ts'
import { followFlight } from '../flightClock.ts'
import { setAttributes } from '../nodes.ts'
import type { PlacedRow, RowLayout } from '../rowStack.ts'
import { type CardRoom, type CardScene, layoutCard } from './cardLayout.ts'
import type { RowContents, ShownContents } from './chooseContents.ts'
import { cardOutline, type CardPlace, hangingY, maxCardWidth, placeCard, POINTER_PX } from './placeCard.ts'

export interface CardSetting extends Omit<CardRoom, 'maxWidth'> {
  readonly words: Words
  readonly layout: RowLayout
  /** Of the diagram. */
  readonly width: number
}

export interface Drawing {
  readonly row: PlacedRow
  readonly scene: CardScene
  /** Of the card at rest, from the top of the rows. */
  readonly bottom: number
  readonly kind: Contents['kind']
  readonly text: string
  /** False for a wait, and for a check that no message reports. These fill up in place. */
  readonly isCarried: boolean
}

/** Null if the row is not drawn. */
export function drawingOf(setting: CardSetting, hanging: RowContents | null, atMs: number): Drawing | null {
  const { words, layout, width } = setting
  const placedRow = hanging && layout.rows.find((placed) => placed.row.id === hanging.rowId)
  if (!placedRow) return null
  const row = { ...placedRow, height: hangingY(layout, placedRow) - placedRow.top }
  const card = cardOf(words, hanging.contents, atMs)
  const scene = layoutCard(card, { ...setting, maxWidth: maxCardWidth(width) })
  const bottom = row.top + row.height + POINTER_PX + scene.height
  const { kind } = hanging.contents
  const isCarried = kind !== 'wait' && (kind !== 'check' || row.hops.length > 0)
  return { row, scene, bottom, kind, text: card.text, isCarried }
}

/** The card's origin is at the end of the rows, `rowsPx` below their top. Whole pixels keep its text sharp. */
function moveCard(svg: SVGSVGElement, { width, height }: CardScene, place: CardPlace, rowsPx: number): void {
  const { left, top, pointerX, opacity, hasDropped } = place
  setAttributes(svg, { 'data-dropped': hasDropped ? '' : null })
  const d = cardOutline(width, height, hasDropped ? null : Math.round(pointerX))
  setAttributes(svg.querySelector('[data-outline]') as Element, { d })
  Object.assign(svg.style, {
    width: `${width + 2}px`,
    height: `${height + POINTER_PX + 2}px`,
    transform: `translate(${Math.round(left)}px, ${Math.round(top - rowsPx)}px)`,
    opacity,
  })
}

/** Follows the flight if there is one, and returns a function that stops that. */
export function drawCard(
  svg: SVGSVGElement,
  setting: CardSetting & { readonly sceneId: string },
  { flight, isPast }: ShownContents,
  { row, scene, kind, text, isCarried }: Drawing,
): () => void {
  setAttributes(svg, { 'data-contents': isPast ? null : kind, 'aria-label': text })
  drawScene(svg, scene, setting.sceneId, 0)
  const shape = { cardWidth: scene.width, diagramWidth: setting.width, isCarried }
  return followFlight(svg, flight, (fraction) =>
    moveCard(svg, scene, placeCard(row, shape, easeSinInOut(fraction)), setting.layout.height),
  )
}
