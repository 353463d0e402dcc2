/** Measures the landing page's component boxes and sequence area. */
import type { StoryRole } from '#derive/story/messages.ts'

export interface Bounds {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

export interface StoryLayout {
  readonly boxes: Readonly<Record<StoryRole, Bounds>>
  /** Area of the sequence diagram. */
  readonly sequenceArea: Bounds
}

const MIN_DIAGRAM_PX = 150

/** Bounds of an element relative to `host`, px. */
function placeOf(host: HTMLElement, selector: string): Bounds {
  const own = host.getBoundingClientRect()
  const { left, top, right, bottom } = (host.querySelector(selector) as HTMLElement).getBoundingClientRect()
  return { left: left - own.left, top: top - own.top, right: right - own.left, bottom: bottom - own.top }
}

export function measureStoryLayout(host: HTMLElement): StoryLayout {
  const box = (role: StoryRole): Bounds => placeOf(host, `.box.${role}`)
  const room = placeOf(host, '.room')
  const card = placeOf(host, '.step-card')
  // The diagram makes way for a long caption, as far as it can.
  const bottom = card.bottom > card.top ? Math.max(room.top + MIN_DIAGRAM_PX, card.top) : room.bottom
  return {
    boxes: {
      client: box('client'),
      scheduler: box('scheduler'),
      master: box('master'),
      agent: box('agent'),
      executor: box('executor'),
    },
    sequenceArea: { ...room, bottom },
  }
}
