/**
 * Bundles a state chart's transitions (moves) into few arrows. A box shows one or more states, and a frame is an
 * outline around related boxes. The plan is the chart's hand-written layout.
 */
import type { Plan } from './plans.ts'
import type { Move } from './transitions.ts'
import type { Arrow, Box, Frame } from './drawing.ts'

/** A move between two boxes. */
export interface Link {
  readonly from: Box
  readonly to: Box
  readonly move: Move
}

export function bundleIntoArrows(
  plan: Plan,
  links: readonly Link[],
  frames: readonly Frame[],
  minMerged: number,
): Arrow[] {
  const arrows = new Map<string, Arrow>()
  for (const link of links) {
    const [from, to] = isOnUsualPath(plan, link)
      ? [link.from.id, link.to.id]
      : arrowEnds(link, links, frames, minMerged)
    const key = `${from}>${to}`
    // The plan names some arrows by their ends, and writes a frame's id without its prefix.
    const name = plan.names?.[key.replaceAll('frame:', '')] ?? null
    arrows.set(key, { from, to, name, moves: [...(arrows.get(key)?.moves ?? []), link.move] })
  }
  return [...arrows.values()]
}

/**
 * Ids of the two ends of a link's arrow. The arrow ends at the target's frame if the source leads to at least
 * `minMerged` of that frame's boxes. It starts at the source's frame if every box in that frame leads there too.
 */
function arrowEnds(link: Link, links: readonly Link[], frames: readonly Frame[], minMerged: number): [string, string] {
  const frameOf = (box: Box): Frame | undefined => frames.find(({ boxes }) => boxes.includes(box))
  const [fromFrame, toFrame] = [frameOf(link.from), frameOf(link.to)]
  if (fromFrame === toFrame) return [link.from.id, link.to.id]
  const hasLink = (from: Box, to: Box): boolean => links.some((other) => other.from === from && other.to === to)
  const endsAtFrame = toFrame && toFrame.boxes.filter((box) => hasLink(link.from, box)).length >= minMerged
  const targets = endsAtFrame ? toFrame.boxes : [link.to]
  const startsAtFrame = fromFrame?.boxes.every((box) => targets.some((to) => hasLink(box, to)))
  return [fromFrame && startsAtFrame ? fromFrame.id : link.from.id, endsAtFrame ? toFrame.id : link.to.id]
}

/** Whether the link's boxes follow each other in `plan.usual`, a space-separated list of box ids. */
export function isOnUsualPath(plan: Plan, { from, to }: Link): boolean {
  return ` ${plan.usual} `.includes(` ${from.id} ${to.id} `)
}

/**
 * Whether a text describes the link, which then needs no arrow. A box's note may say that it leads to any state saved
 * before a restart ('restores'), or that every state leads to it ('fromAny'). A frame's title may say "any order".
 */
export function isCoveredByNote(frames: readonly Frame[], { from, to, move }: Link): boolean {
  const appliesInEveryState = move.transition.from === '' // It is declared on the chart's root.
  if (from.note === 'restores' || (to.note === 'fromAny' && appliesInEveryState)) return true
  return frames.some(({ isAnyOrder, boxes }) => isAnyOrder && boxes.includes(from) && boxes.includes(to))
}
