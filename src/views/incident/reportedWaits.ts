/** The waits in a result's breakdown that are long enough for a row. The diagram uses their names and lengths. */
import type { DiagramRow } from '../diagram/types.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { roundedTime } from '#narration/text/phrases.ts'
import type { Result, ResultPhase } from '#narration/result/types.ts'
import { downloadsIn, hasKind, LONG_PAUSE_MS } from './rowFacts.ts'
import type { Wording } from './types.ts'

export type Span = NonNullable<DiagramRow['span']>

export interface ReportedWait {
  readonly phase: ResultPhase
  readonly span: Span
  /** The phase's own figure, unless the phase has several waits, as in the rounds of an upgrade. */
  readonly time: string
  /** Whether `time` includes shorter parts of the phase. */
  readonly isTotal: boolean
}

export const lengthOf = ({ fromMs, toMs }: Span): number => toMs - fromMs

export const overlapMs = (a: Span, b: Span): number =>
  Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs))

/** Whether most of `part` lies in `whole`. */
export const isWithin = (part: Span | undefined, whole: Span): boolean =>
  part !== undefined && overlapMs(part, whole) > lengthOf(part) / 2

export const isNear = (a: number | undefined, b: number): boolean => a !== undefined && Math.abs(a - b) < IN_FLIGHT_MS

export const phaseOfDownload = (row: DiagramRow) => (hasKind(row, 'pull') ? 'pulling' : 'fetching')

/** A result counts only a part of a download if the outage began during it. */
export const isDownloadOf = (row: DiagramRow, { phase, span }: ReportedWait): boolean =>
  phase.kind === phaseOfDownload(row) && downloadsIn([row]).some((download) => isWithin(span, download))

function longSpansOf({ spans }: ResultPhase): readonly Span[] {
  const joined: Span[] = []
  for (const span of spans.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = joined.at(-1)
    if (last?.toMs === span.fromMs) joined.splice(-1, 1, { ...last, toMs: span.toMs })
    else joined.push(span)
  }
  return joined.filter((span) => lengthOf(span) >= LONG_PAUSE_MS)
}

export function reportedWaits({ phrases }: Wording, result: Result): readonly ReportedWait[] {
  return result.phases.flatMap((phase) =>
    longSpansOf(phase).map((span, _, { length }) => ({
      phase,
      span,
      time: length > 1 ? roundedTime(phrases, lengthOf(span)) : phase.time,
      isTotal: length === 1 && phase.ms - lengthOf(span) > IN_FLIGHT_MS,
    })),
  )
}

export function waitLabel({ words }: Wording, { phase, time, isTotal }: ReportedWait, cause = phase.label): string {
  return words.t(isTotal ? 'pause.total' : 'pause.cause', { time, cause })
}
