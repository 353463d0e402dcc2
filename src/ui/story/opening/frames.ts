/**
 * The script of the opening scene. A *beat* has one caption and one progress dot. It consists of *frames*, each of
 * which gives every block a position in `scene.css`. CSS transitions move the blocks from wherever they are, so any
 * frame can follow any other without a jump.
 */
import type { Placement } from '#narration/launchSteps/placement.ts'
import type { StoryWords } from '../storyWords.ts'

export type Beat = 'request' | 'offers' | 'choice' | 'launch' | 'running' | 'waiting'

export interface Frame {
  readonly name: string
  readonly beat: Beat
  /** Time until the next frame; absent in the last. */
  readonly ms?: number
}

const REQUEST: readonly Frame[] = [
  { name: 'ready', beat: 'request', ms: 500 },
  { name: 'sent', beat: 'request', ms: 700 },
  { name: 'queued', beat: 'request', ms: 900 },
]
const OFFERS: readonly Frame[] = [
  { name: 'collected', beat: 'offers', ms: 900 },
  { name: 'offered', beat: 'offers', ms: 1400 },
  { name: 'compared', beat: 'choice', ms: 1700 },
]
const LAUNCH: readonly Frame[] = [
  { name: 'chosen', beat: 'choice', ms: 1000 },
  { name: 'accepted', beat: 'launch', ms: 900 },
  { name: 'launched', beat: 'launch', ms: 1400 },
  { name: 'running', beat: 'running' },
]

/** The request needs no run, so it plays while the simulator loads and `placement` is still null. */
export function framesOf(placement: Placement | null): readonly Frame[] {
  if (!placement) return REQUEST
  return [...REQUEST, ...OFFERS, ...(placement.runsOn ? LAUNCH : [{ name: 'waiting', beat: 'waiting' } as const])]
}

/** Index of the one frame that is shown with reduced motion. */
export const DECIDING_FRAME = REQUEST.length + OFFERS.length

export function captionOf(beat: Beat, cpus: number, placement: Placement | null, { say }: StoryWords): string {
  const { offers = [], runsOn } = placement ?? {}
  const count = offers.filter(({ missingCpus }) => missingCpus === 0).length
  const free = offers.reduce((sum, offer) => sum + offer.cpus, 0)
  if (beat === 'choice' && count <= 1)
    return say(runsOn ? 'scene.onlyChoice' : 'scene.noChoice', { agent: runsOn ?? '' })
  return say(`scene.${beat}`, { agent: runsOn ?? '', count, free, needed: cpus })
}
