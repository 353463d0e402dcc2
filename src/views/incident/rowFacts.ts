/** Small queries and edits on the Overview's rows. */
import type { DiagramRow } from '../diagram/types.ts'
import { roundedTime } from '#narration/text/phrases.ts'
import type { EventKind } from '#narration/chapters/scan/eventKinds.ts'
import type { PhaseKind } from '#narration/result/phases.ts'
import type { Wording } from './types.ts'

/** A shorter pause is a part of any launch. */
export const LONG_PAUSE_MS = 2000

export const spanMs = ({ span }: DiagramRow): number => (span ? span.toMs - span.fromMs : 0)
export const isLongPause = (row: DiagramRow): boolean => row.shape === 'pause' && spanMs(row) >= LONG_PAUSE_MS
export const isShortPause = (row: DiagramRow): boolean => row.shape === 'pause' && !isLongPause(row)

export const hasKind = (row: DiagramRow | undefined, ...kinds: readonly EventKind[]): boolean =>
  row?.events !== undefined && kinds.includes(row.events.kind)

export const downloadsIn = (rows: readonly DiagramRow[]) => rows.flatMap(({ downloads = [] }) => downloads)

/** Whether a row is complete, and nothing in it was lost, was late or failed. */
export const isRoutine = ({ isTrouble, remark, completeOrdinal }: DiagramRow): boolean =>
  !isTrouble && remark === undefined && completeOrdinal < Infinity

export function relabelled(row: DiagramRow, change: (label: string) => string): DiagramRow {
  const { label, drawnLabel, shortLabel } = row
  return { ...row, label: change(label), drawnLabel: drawnLabel && change(drawnLabel), shortLabel: change(shortLabel) }
}

/** A result's bar says "until" of a whole phase, but a pause may be only a part. */
export const pauseCause = ({ words, phrases }: Wording, kind: PhaseKind): string =>
  words.maybe(`pause.${kind}`, {}, phrases.t(`spent.${kind}`))

export function pauseLabel({ words, phrases }: Wording, span: NonNullable<DiagramRow['span']>, cause: string): string {
  return words.t('pause.cause', { time: roundedTime(phrases, span.toMs - span.fromMs), cause })
}

/** A late message slopes down from the row with a given index. This updates that index after rows have come or gone. */
export function withSlopesKept(before: readonly DiagramRow[], rows: readonly DiagramRow[]): readonly DiagramRow[] {
  return rows.map((row) => {
    const [hop] = row.hops
    if (hop?.sentAfter === undefined) return row
    return { ...row, hops: [{ ...hop, sentAfter: indexOfRow(rows, before[hop.sentAfter]?.id) }] }
  })
}

/** The index of a row, or of the one into which it has collapsed. */
export const indexOfRow = (rows: readonly DiagramRow[], id: string | undefined): number =>
  rows.findIndex((row) => row.id === id || row.members?.some((member) => member.id === id))
