/** Positions of the diagram's symbols on the page. */
import type { Scene } from '#derive/diagram/geometry.ts'
import type { Layout } from '#derive/diagram/layout.ts'
import { type PlacedSign, type Sign, signAt, signsOf } from '#derive/diagram/signs.ts'
import { QUEUE_HEIGHT, type QueueBox } from './draw/queues.ts'
import { enlargementOf } from './enlargement.ts'
import type { PagePosition } from './types.ts'

/** A drawing with its scroll position. */
export interface Drawn {
  readonly scene: Scene
  readonly layout: Layout
  /** Height in the run to which the queues' boxes are relative. */
  readonly origin: number
  readonly camera: { readonly x: number; readonly y: number }
  readonly body: HTMLElement
  readonly queues: readonly QueueBox[]
}

export interface SignInPage {
  /** Stays the same for a symbol, wherever the pointer touches it. */
  readonly id: string
  readonly sign: Sign
  /** The visible part of the symbol. */
  readonly place: PagePosition
}

const MOUSE_PX = 2
const FINGER_PX = 10
const LONG_PX = 60

function placedSigns({ scene, layout, origin, queues }: Drawn): readonly PlacedSign[] {
  const boxes = queues.map(({ waiting, left, top, width }) => ({
    waiting,
    box: { left, top: top + origin, width, height: QUEUE_HEIGHT },
  }))
  return signsOf(scene, layout, boxes)
}

function inPage({ camera, body }: Drawn, { sign, box }: PlacedSign): SignInPage | null {
  const page = body.getBoundingClientRect()
  const scale = enlargementOf(body)
  const left = Math.max(0, (box.left - camera.x) * scale)
  const top = Math.max(0, (box.top - camera.y) * scale)
  const right = Math.min(page.width, (box.left + box.width - camera.x) * scale)
  const bottom = Math.min(page.height, (box.top + box.height - camera.y) * scale)
  if (right <= left || bottom <= top) return null
  const id = `${sign.kind} ${Math.round(box.left)} ${Math.round(box.top)}`
  return { id, sign, place: { left: page.left + left, top: page.top + top, width: right - left, height: bottom - top } }
}

/** The symbol at a position in the drawing's body, or null. */
export function signUnder(drawn: Drawn, x: number, y: number, finger: boolean): SignInPage | null {
  const { camera } = drawn
  const found = signAt(placedSigns(drawn), x + camera.x, y + camera.y, finger ? FINGER_PX : MOUSE_PX)
  const shown = found && inPage(drawn, found)
  if (!shown) return null
  // The name of a long symbol is shown next to the pointer.
  const page = drawn.body.getBoundingClientRect()
  const scale = enlargementOf(drawn.body)
  const across = shown.place.width > LONG_PX ? { left: page.left + x * scale, width: 0 } : {}
  const down = shown.place.height > LONG_PX ? { top: page.top + y * scale - 8, height: 16 } : {}
  return { ...shown, place: { ...shown.place, ...across, ...down } }
}

/** Neighbouring symbols of one kind, which share a name. */
export interface SignGroup {
  readonly kind: Sign['kind']
  readonly places: readonly PagePosition[]
}

/** Maximum distances between two symbols of a group. */
const ACROSS_PX = 48
const DOWN_PX = 24

/** All visible symbols, the small ones first. Only gaps stay single, as each spans the diagram. */
export function signsInView(drawn: Drawn): readonly SignGroup[] {
  let groups: SignGroup[] = []
  for (const placed of placedSigns(drawn)) {
    const shown = inPage(drawn, placed)
    if (!shown) continue
    const { kind } = shown.sign
    const near = groups.filter(
      (each) => kind !== 'gap' && each.kind === kind && each.places.some((place) => isNear(place, shown.place)),
    )
    const places = [...near.flatMap((each) => each.places), shown.place]
    groups = [...groups.filter((each) => !near.includes(each)), { kind, places }]
  }
  return groups
}

function isNear(a: PagePosition, b: PagePosition): boolean {
  return (
    a.left - ACROSS_PX <= b.left + b.width &&
    b.left - ACROSS_PX <= a.left + a.width &&
    a.top - DOWN_PX <= b.top + b.height &&
    b.top - DOWN_PX <= a.top + a.height
  )
}

/** The visible arrows as lines on the page. */
export function linesInView({ scene, camera, body }: Drawn): readonly (readonly [PagePoint, PagePoint])[] {
  const page = body.getBoundingClientRect()
  const scale = enlargementOf(body)
  const at = (x: number, y: number): PagePoint => ({
    x: page.left + (x - camera.x) * scale,
    y: page.top + (y - camera.y) * scale,
  })
  return scene.arrows.map(({ x0, y0, x1, y1 }) => [at(x0, y0), at(x1, y1)])
}

interface PagePoint {
  readonly x: number
  readonly y: number
}
