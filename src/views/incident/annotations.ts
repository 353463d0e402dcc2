/** Adds to a chapter's rows what explains them: the cause of a pause, the reason for an offer, and a count of repeats. */
import { getOrAdd } from '#base/collections.ts'
import { contentsOf } from '../contents/contents.ts'
import { offerReason } from '../contents/sharesCard.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { filterDurations } from '#facts/history/filters.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { NEGLIGIBLE_WAIT_MS } from '#facts/history/thresholds.ts'
import { phaseDuring } from '#narration/result/phases.ts'
import { slowStartTimes } from '#narration/result/slowStart.ts'
import { workloadOfChapter } from '#narration/result/subject.ts'
import { filterSpanText } from '#narration/text/filterText.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { schedulerDisconnectionCause, unreachableSince } from '#facts/why/connections.ts'
import { hasKind, isLongPause, LONG_PAUSE_MS, pauseCause, pauseLabel, relabelled } from './rowFacts.ts'
import type { IncidentContext } from './types.ts'

/** An offer's reason never changes, and a contest asks for it at every step. */
const reasonsOf = memoizePerTrace(() => new Map<string, string>())

/** Null if the history has no cause. */
export function causeDuring(context: IncidentContext, chapter: Chapter, span: NonNullable<DiagramRow['span']>) {
  const { now, scan } = context
  const workload = workloadOfChapter(scan, chapter)
  const waitKind = workload && phaseDuring(now, workload, span)
  return !waitKind || waitKind === 'unnoticed' ? null : { waitKind, cause: pauseCause(context, waitKind) }
}

function retryCause({ scan, words }: IncidentContext, next: DiagramRow | undefined): string {
  const [record, agent] = [next?.records[0], next?.agents?.[0]]
  if (record === undefined || agent === undefined || next?.events?.kind !== 'reregister') return ''
  return scan.trace.nameAt(scan.causes.causeOf(record)) === 'registrationBackoff'
    ? words.t('pause.retry', { agent })
    : ''
}

function reasonFor(context: IncidentContext, row: DiagramRow): string {
  const { now, words, blocking } = context
  const kind = row.events?.kind
  if (blocking?.wait.why === 'Filtered' && kind === 'decline') {
    const decline = blocking.round.declines.find((sent) => row.records.includes(sent))
    if (decline === undefined) return ''
    const time = filterSpanText(words, filterDurations(runIndex(now.trace, now.scenario), [decline], now.ordinal))
    return time && words.t('row.filter', { time })
  }
  if (kind !== 'offer') return ''
  if (blocking?.wait.why === 'HeldByOthers' && row.records.includes(blocking.round.sentOrdinal))
    return words.t('row.held')
  if (!row.decision || row.repeat) return ''
  return getOrAdd(reasonsOf(now.trace), `${words.lang} ${row.id} ${row.decision.grant}`, () => {
    const contents = contentsOf(now, row)
    return contents?.kind === 'shares' ? offerReason(words.with('contents'), contents) : ''
  })
}

function withCount(
  { words, phrases, now, scan }: IncidentContext,
  row: DiagramRow,
  repeat: NonNullable<DiagramRow['repeat']>,
): DiagramRow {
  const { count, isUneven } = repeat
  const agent = hasKind(row, 'ping') && phrases.agents(row.agents ?? [])
  // A ping is missed only when it times out. Until the newest one has, the row leaves the counting to its card.
  const newestMs = scan.timeOf(row.records.findLast((record) => record <= now.ordinal) ?? 0)
  const isCounting = agent && now.at < newestMs + now.scenario.master.agentPingTimeoutMs
  const counted = (label: string): string => {
    if (isCounting) return label
    if (agent) return words.t(isUneven ? 'row.pings.atMost' : 'row.pings', { agent, count })
    if (isUneven && repeat.isPerAgent) return words.t('row.times.atMost', { label, count })
    if (isUneven) return words.t('row.andMore', { label, more: repeat.label })
    return words.t('row.times', { label, count })
  }
  return { ...relabelled(row, counted), repeat: null, hasRepeatInLabel: true }
}

/** A row of several agents stands at the first of them, and the last may be much later. */
function withSpread({ scan, words, phrases }: IncidentContext, row: DiagramRow): DiagramRow {
  const ms = scan.timeOf(row.records.at(-1) ?? 0) - scan.timeOf(row.records[0] ?? 0)
  if (ms < LONG_PAUSE_MS || (row.agents?.length ?? 0) < 2) return row
  return relabelled(row, (label) => words.t('row.spread', { label, time: phrases.duration(ms) }))
}

/** A failed check in the grace period is routine, unless its task is killed before it has had the time to start. */
function withSlowStart(context: IncidentContext, chapter: Chapter, row: DiagramRow, rows: readonly DiagramRow[]) {
  const { now, scan, words, phrases } = context
  const workload = workloadOfChapter(scan, chapter)
  const kill = rows.find(({ taskState, tasks }) => taskState === 'TASK_KILLED' && tasks?.includes(row.tasks?.[0] ?? ''))
  if (!workload || !kill || kill.completeOrdinal > now.ordinal) return row
  const times = slowStartTimes({ ...now, ordinal: kill.completeOrdinal }, phrases, workload)
  return times ? relabelled(row, () => words.t('row.slowStart', times)) : row
}

/** Says where an outage has stopped a status update. */
function withStuckHop({ now, scan, phrases }: IncidentContext, chapter: Chapter, row: DiagramRow): DiagramRow {
  const workload = workloadOfChapter(scan, chapter)
  const hasArrived = row.completeOrdinal <= now.ordinal && row.hops.every(({ fate }) => fate === 'arrived')
  if (!workload || !hasArrived || scan.isSentToScheduler(row.records, now.ordinal)) return row
  const then = scan.traceMomentAt(
    Math.min(now.ordinal, scan.trace.ordinalAt(scan.timeOf(row.completeOrdinal) + NEGLIGIBLE_WAIT_MS)),
  )
  const isCutOff = row.agents?.some((agent) => unreachableSince(then, agent) !== null)
  if (!isCutOff && !schedulerDisconnectionCause(then, workload.framework)) return row
  const key = row.hops.at(-1)?.to === 'master' ? 'interrupted.atMaster' : 'interrupted.atAgent'
  return { ...relabelled(row, (label) => phrases.t(key, { label })), isTrouble: true }
}

export function annotateRows(context: IncidentContext, chapter: Chapter, rows: readonly DiagramRow[]): DiagramRow[] {
  return rows.map((row, index) => {
    const { repeat, span, events } = row
    if (span && !events && isLongPause(row)) {
      const retry = retryCause(context, rows[index + 1])
      const wait = retry ? { cause: retry } : causeDuring(context, chapter, span)
      return wait ? { ...relabelled(row, () => pauseLabel(context, span, wait.cause)), ...wait } : row
    }
    // Each failure sets the app's one delay anew. With a count, the delays would seem to add up.
    if (repeat?.id === row.id && hasKind(row, 'backoff')) return { ...row, repeat: null }
    // An offer shares its frame with its decline.
    if (repeat?.id === row.id && !hasKind(row, 'offer', 'decline')) return withCount(context, row, repeat)
    if (hasKind(row, 'reregister', 'agentUnreachable')) return withSpread(context, row)
    if (hasKind(row, 'status')) return withStuckHop(context, chapter, row)
    if (hasKind(row, 'checkFails')) return withSlowStart(context, chapter, row, rows)
    const reason = reasonFor(context, row)
    return reason ? { ...row, reason, marks: (row.marks ?? []).map((mark) => ({ ...mark, hidesText: true })) } : row
  })
}
