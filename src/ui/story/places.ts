/** Measures the landing page's component boxes and sequence area on unanimated elements, to get final positions. */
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
  /** Whether the boxes are above the sequence diagram instead of next to it. The style sheet decides that. */
  readonly isStacked: boolean
}

/** Bounds of an element relative to `host`, px. */
function placeOf(host: HTMLElement, selector: string): Bounds {
  const own = host.getBoundingClientRect()
  const { left, top, right, bottom } = (host.querySelector(selector) as HTMLElement).getBoundingClientRect()
  return { left: left - own.left, top: top - own.top, right: right - own.left, bottom: bottom - own.top }
}

export function measureStoryLayout(host: HTMLElement): StoryLayout {
  const box = (role: StoryRole): Bounds => placeOf(host, `.place.${role}`)
  return {
    boxes: {
      client: box('client'),
      scheduler: box('scheduler'),
      master: box('master'),
      agent: box('agent'),
      executor: box('executor'),
    },
    sequenceArea: placeOf(host, '.room'),
    isStacked: getComputedStyle(host).getPropertyValue('--stacked').trim() === '1',
  }
}
