/** Decides the pauses of the merged list. At a result, each wait of the breakdown gets exactly one row. */
import { greatest, max, min, range, sum } from 'd3'
import { labelledPause } from '../diagram/rows.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { isStarting, isWaiting } from '#narration/result/phases.ts'
import type { ResultPhase } from '#narration/result/types.ts'
import type { IncidentPlan } from './incident.ts'
import { isPassedCheck, waitInLaunch } from './launches.ts'
import {
  isDownloadOf,
  isNear,
  isWithin,
  lengthOf,
  overlapMs,
  type ReportedWait,
  type Span,
  waitLabel,
} from './reportedWaits.ts'
import { downloadsIn, hasKind, LONG_PAUSE_MS, relabelled } from './rowFacts.ts'
import type { Entry } from './timeline.ts'
import type { IncidentContext } from './types.ts'

/** A card stands for a wait if it covers this part of it. */
const MIN_CARD_SHARE = 0.8

type IsRevealed = (row: DiagramRow) => boolean

const partsOf = ({ row }: Entry): readonly DiagramRow[] => row?.members ?? (row ? [row] : [])
const isPauseIn = ({ row }: Entry, span: Span): boolean => row?.shape === 'pause' && isWithin(row.span, span)

/**
 * A pause goes if it has no name, if it lies within a download, if something of another chapter falls into it, or if it
 * measures only the start of a wait that still lasts. The next row shows its time instead.
 */
function withoutVaguePauses(entries: readonly Entry[], nowMs: number): readonly Entry[] {
  const downloads = downloadsIn(entries.flatMap(partsOf))
  const isVague = (index: number): boolean => {
    const [{ row, chapter } = {}, above] = [entries[index], entries[index - 1]]
    if (row?.shape !== 'pause' || !row.span || row.records.length > 0 || row.isTrouble) return false
    const isInterrupted = above && above.chapter !== chapter && above.atMs > row.span.fromMs + IN_FLIGHT_MS
    const isLastWait = index === entries.length - 2 && hasKind(entries.at(-1)?.row ?? undefined, 'longWait')
    const goesOn = isLastWait && !isNear(nowMs, row.span.toMs)
    return isInterrupted === true || goesOn || !row.cause || downloads.some((one) => isWithin(row.span, one))
  }
  return entries.flatMap((entry, index) => {
    if (isVague(index)) return []
    return entry.row && isVague(index - 1) ? { ...entry, row: { ...entry.row, showsTime: true as const } } : entry
  })
}

/** Whether a row stands for the whole of a wait: a pause, a collapsed launch, or the check that ends it. */
function standsFor(context: IncidentContext, row: DiagramRow, wait: ReportedWait): boolean {
  const { phase, span } = wait
  if (row.waited) return phase.kind === 'health' && isNear(row.waited.toMs, span.toMs)
  if (row.fold) return waitInLaunch(context, row.members ?? [])?.reported === wait
  return row.shape === 'pause' && isNear(row.span?.fromMs, span.fromMs) && isNear(row.span?.toMs, span.toMs)
}

/** A pause keeps a name that says more than its phase's: that a check has passed, or why an offer came so late. */
function named(context: IncidentContext, row: DiagramRow, wait: ReportedWait): DiagramRow {
  const { phase } = wait
  if (row.shape !== 'pause' || row.isTrouble || (phase.kind === 'offer' && hasKind(row, 'offerWait'))) return row
  const cause = row.members?.some(isPassedCheck) && row.cause && !phase.isCheckInterval ? row.cause : phase.label
  return { ...relabelled(row, () => waitLabel(context, wait, cause)), cause }
}

/** Others can be launched while one instance waits, as in an upgrade or a large launch. Each round keeps its own pause. */
function hasRounds({ situation }: IncidentPlan, entries: readonly Entry[], { phase, span }: ReportedWait): boolean {
  const isLaunchInside = (row: DiagramRow): boolean =>
    hasKind(row, 'launch') && (row.atMs ?? 0) > span.fromMs + IN_FLIGHT_MS && (row.atMs ?? 0) < span.toMs - IN_FLIGHT_MS
  if (!entries.flatMap(partsOf).some(isLaunchInside)) return false
  const pauses = entries.filter((entry) => isPauseIn(entry, span) || isWithin(entry.row?.waited, span))
  return isStarting(phase.kind) ? pauses.length > 1 : phase.kind === 'offer' && !situation.result?.measure
}

/** The last instance of an upgrade waits while the earlier waves take place. Their rows fill that time. */
function spansWaves(entries: readonly Entry[], { kind, spans }: ResultPhase): boolean {
  const [fromMs = 0, toMs = 0] = [min(spans, (span) => span.fromMs), max(spans, (span) => span.toMs)]
  const inside = entries.flatMap(partsOf).filter(({ atMs = 0 }) => atMs > fromMs && atMs < toMs - IN_FLIGHT_MS)
  const firstKill = inside.findIndex((row) => hasKind(row, 'kill'))
  return isWaiting(kind) && firstKill >= 0 && inside.slice(firstKill).some((row) => hasKind(row, 'launch'))
}

/** Whether the wait still lasts, or a card shows it. */
function needsNoPause({ pastWait, situation }: IncidentPlan, phase: ResultPhase, spans: readonly Span[]): boolean {
  const cardSpan = pastWait && { fromMs: pastWait.fromMs, toMs: pastWait.atMs }
  const goesOn = situation.result?.measure?.periods.some(({ open, toMs }) => open && toMs === spans.at(-1)?.toMs)
  const cardMs = cardSpan ? sum(spans, (span) => overlapMs(cardSpan, span)) : 0
  return goesOn === true || phase.kind === 'unnoticed' || cardMs > MIN_CARD_SHARE * phase.ms
}

/** Replaces the pauses within some waits of one phase by a single one, where most of `wait` passes between two entries. */
function withOnePause(plan: IncidentPlan, entries: readonly Entry[], wait: ReportedWait, spans: readonly Span[]) {
  const { phase, span } = wait
  const parts = entries.filter((entry) => spans.some((one) => isPauseIn(entry, one)))
  const isNote = (row: DiagramRow): boolean => row.records.length > 0 && !isPassedCheck(row)
  const members = parts.flatMap(partsOf).filter(isNote)
  const checksOf = (entry: Entry) => partsOf(entry).flatMap((row) => (isPassedCheck(row) ? { ...entry, row } : []))
  const rest = entries.flatMap((entry) => (parts.includes(entry) ? checksOf(entry) : entry))
  const gapAbove = (k: number) => overlapMs({ fromMs: rest[k - 1]?.atMs ?? 0, toMs: rest[k]?.atMs ?? 0 }, span)
  const widest = greatest(range(1, rest.findLastIndex(({ row }) => row) + 1), gapAbove) ?? 0
  // The wait for a check stands above the kills that passed checks have led to.
  const isCheckedKill = ({ row, atMs }: Entry) =>
    row && atMs > span.fromMs && hasKind(row, 'kill') && row.members?.some(isPassedCheck)
  const firstKill = phase.kind === 'health' ? rest.findIndex(isCheckedKill) : -1
  const index = firstKill > 0 ? Math.min(firstKill, widest) : widest
  const above = rest[index - 1]
  if (!above || gapAbove(widest) < IN_FLIGHT_MS || (members.length === 0 && needsNoPause(plan, phase, spans)))
    return entries.filter((entry) => !parts.includes(entry) || entry.row?.records.length)
  const frame = above.row?.repeat ?? null
  const row: DiagramRow = {
    ...labelledPause(`pause-${phase.kind}`, waitLabel(plan.context, wait), above.ordinal),
    ...(members.length > 0 && { members, records: members.flatMap(({ records }) => records) }),
    repeat: frame?.id === rest[index]?.row?.repeat?.id ? frame : null,
    phase: above.row?.phase ?? 'other',
    span,
    cause: phase.label,
  }
  const { chapter } = parts.find((entry) => partsOf(entry).some(isNote)) ?? above
  const isBelowItsLine = rest.slice(0, index).some((entry) => entry.chapter === chapter)
  return rest.toSpliced(index, 0, { ...above, row, chapter: isBelowItsLine ? chapter : above.chapter })
}

/** A download that began before the result's time says how much of it the result counts. */
function withAwaitedPart({ words }: IncidentContext, row: DiagramRow, waits: readonly ReportedWait[]): DiagramRow {
  const [download, other] = row.downloads ?? []
  const wait = waits.find((one) => isDownloadOf(row, one))
  if (!download?.isOver || other || !wait || !isNear(wait.span.toMs, download.toMs)) return row
  if (wait.isTotal || wait.span.fromMs - download.fromMs < LONG_PAUSE_MS) return row
  return relabelled(row, (label) => words.t('row.pullRest', { label, time: wait.time }))
}

function withPhase(plan: IncidentPlan, all: readonly Entry[], phase: ResultPhase, isRevealed: IsRevealed) {
  const { context } = plan
  const waits = context.waits.filter((wait) => wait.phase === phase)
  if (waits.length === 0 || (plan.situation.result?.measure?.kind === 'waiting' && spansWaves(all, phase))) return all
  const rows = all.flatMap(partsOf)
  const shown = new Set(waits.filter((wait) => rows.some((row) => isDownloadOf(row, wait))))
  const entries = all.map((entry) => {
    const { row } = entry
    if (row?.downloads) return { ...entry, row: withAwaitedPart(context, row, waits) }
    const wait = row && waits.find((one) => !shown.has(one) && standsFor(context, row, one))
    if (!row || !wait) return entry
    shown.add(wait)
    return { ...entry, row: named(context, row, wait) }
  })
  const hasRevealedPause = ({ span }: ReportedWait): boolean =>
    entries.some((entry) => isPauseIn(entry, span) && partsOf(entry).some(isRevealed))
  const missing = waits.filter((wait) => !shown.has(wait) && !hasRounds(plan, entries, wait) && !hasRevealedPause(wait))
  const longest = greatest(missing, ({ span }) => lengthOf(span))
  if (!longest) return entries
  const spans = missing.map(({ span }) => span)
  const time = missing.length === waits.length ? phase.time : context.phrases.duration(sum(spans, lengthOf))
  const isTotal = missing.length > 1 || longest.isTotal
  return withOnePause(plan, entries, { ...longest, time, isTotal }, spans)
}

/** A crash loop's row sums up its delays. A backoff below it is only the last of them. */
function withLastBackoff({ words }: IncidentContext, entries: readonly Entry[], loopIndex: number) {
  const another = (label: string): string => words.t('pause.another', { label })
  return entries.map((entry, index) =>
    index > loopIndex && entry.row?.waitKind === 'backoff' ? { ...entry, row: relabelled(entry.row, another) } : entry,
  )
}

export function withPauses(plan: IncidentPlan, all: readonly Entry[], isRevealed: IsRevealed): readonly Entry[] {
  const { result } = plan.situation
  let entries = withoutVaguePauses(all, plan.context.now.at)
  if (!result) return entries
  const loopIndex = entries.findLastIndex(({ row }) => row && hasKind(row, 'failedAgain'))
  if (loopIndex >= 0) entries = withLastBackoff(plan.context, entries, loopIndex)
  for (const phase of result.phases)
    if (loopIndex < 0 || (phase.kind !== 'backoff' && phase.kind !== 'failedLaunch'))
      entries = withPhase(plan, entries, phase, isRevealed)
  return entries
}
