/** What a row says on one host, and how its text is fitted to that host's width. */
import type { LaunchStep } from '#views/flow/launchSteps.ts'
import { least, sum } from 'd3'
import { wrap } from '../diagram/wrap.ts'
import { textWidth, widthOf } from '../widgets/textWidth.ts'
import type { Place } from './lanes.ts'
import type { Scene } from './scene.ts'

export interface CpuRequest {
  readonly neededCpus: number
  readonly offeredCpus: number
}

export interface Tag {
  readonly host: string
  readonly look: 'offer' | 'accepted' | 'refused' | 'unneeded' | 'download' | 'started' | 'check' | 'filter' | 'crashes'
  /** Set if it differs from the row's. */
  readonly color?: string | undefined
  /** The first of several lines is the heading. */
  readonly lines: readonly string[]
  /** Set if the lines are about different apps, and so have no heading. */
  readonly isList?: boolean
  /** From the top of its row, if other tags stand above it. */
  readonly top?: number
  /** The CPUs that it is about. Without any, it stands on the lifeline. */
  readonly places?: readonly Place[]
  /** Of a download's card: one for each line below the heading. */
  readonly steps?: readonly LaunchStep[]
  /** Drawn instead of a card. */
  readonly request?: CpuRequest | undefined
}

/** A narrower host gets a short reason, on two lines. */
export const MIN_FULL_PX = 82
export const MAX_LINES = 3
export const SIDE_PADDING_PX = 2

/** The width that a tag's text may have. */
export const roomOn = ({ lanes }: Scene, host: string): number =>
  (lanes.byId.get(host)?.width ?? 0) - 2 * SIDE_PADDING_PX

export const headingWidth = (text: string): number => widthOf(text, '600 12px')

export function onTwoLines(text: string, width: number): readonly string[] {
  const [first = ''] = wrap(text, width, textWidth)
  return [first.trim(), text.slice(first.length).trim()].filter(Boolean)
}

export const overflowOf = (lines: readonly string[], width: number): number =>
  sum(lines, (line) => Math.max(0, textWidth(line) - width))

/** The mark stands before the name, or before the reason if only that leaves room for it. */
export function markedLines(mark: string, name: string, reason: string, width: number): readonly string[] {
  const choices = [
    [`${mark} ${name}`, ...onTwoLines(reason, width)],
    [name, ...onTwoLines(`${mark} ${reason}`, width)],
    [...onTwoLines(`${mark} ${name}`, width), ...onTwoLines(reason, width)],
  ]
  const allowed = choices.filter(({ length }) => length <= MAX_LINES)
  return least(allowed, (lines) => overflowOf(lines, width)) ?? []
}
