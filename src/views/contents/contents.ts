/** What a row of the diagram carries, made from its records. README.md has the rules. */
import { getOrAdd, unique } from '#base/collections.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { historyOf } from '#facts/history/history.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { checkOfApp, checkOfTasks, tasksOfProbe } from './checks.ts'
import { withCurrentShortages } from './currentShortages.ts'
import { reportContents, statusContents, taskContents, tasksOfRow } from './instances.ts'
import { cargoOf } from '#facts/records/cargo.ts'
import { acceptContents, declineContents, offerContents, plannedReviveMs } from './offers.ts'
import { demandContents, requestContents, submittedJobContents } from './requests.ts'
import { decisionOfOffers, sharesContents } from './shares.ts'
import type { Contents, ContentsContext } from './types.ts'
import { expiredLaunchTimeout, pingWaitOfRecord, pingWaitOfVerdict, waitOfApp, waitOfTimer } from './waits.ts'

export interface ContentsRequest extends TraceMoment {
  /** What the row's chapter is about. */
  readonly owner?: Owner | null | undefined
  readonly hidesCauses?: boolean | undefined
}

const MAX_CACHED = 64
/** Every launch has a timeout, but one that is on its way is no wait. */
const MIN_WAITED_MS = 1000

/** What a message carries is the same at every later moment. */
const cacheOf = memoizePerTrace(() => new Map<string, Contents | null>())

function contextOf(request: ContentsRequest): ContentsContext {
  const { trace, scenario, ordinal, at, owner = null, hidesCauses = false } = request
  return {
    trace,
    scenario,
    ordinal,
    at,
    owner,
    hidesCauses,
    run: runIndex(trace, scenario),
    history: historyOf(request),
  }
}

function cargoContents(context: ContentsContext, row: DiagramRow, records: readonly number[]): Contents | null {
  const { run, ordinal } = context
  const all = unique(records.filter((record) => run.isMessage(record)).map((record) => run.sentRecordOf(record)))
  const [first] = all
  if (first === undefined) return null
  const cargo = cargoOf(run, first)
  // A row of the Overview can have a message's later hops too, and its answer.
  const isLikeFirst = (sent: number): boolean => run.messageTypeOf(sent).kind === run.messageTypeOf(first).kind
  const messages = [first, ...all.slice(1).filter(isLikeFirst)] as const
  switch (cargo) {
    case undefined:
      return null
    case 'request':
      return requestContents(context, messages)
    case 'offer': {
      const decision = row.hops.length === 0 ? undefined : row.events ? row.decision : decisionOfOffers(context, first)
      return (decision && sharesContents(context, decision)) ?? offerContents(context, messages)
    }
    case 'accept':
      return acceptContents(context, messages)
    case 'decline':
      // Only a row of the Overview is about its chapter's app. The label of a single message knows no chapter.
      return declineContents(row.events ? context : { ...context, owner: null }, messages, row.accepts)
    case 'launch':
    case 'kill':
      return taskContents(cargo, tasksOfRow(context, row, messages), ordinal)
    case 'report':
      return reportContents(context, messages)
    case 'status':
      return statusContents(context, tasksOfRow(context, row, messages), first)
  }
}

function fixedContents(context: ContentsContext, row: DiagramRow, records: readonly number[]): Contents | null {
  const [first = -1] = records
  const kind = row.events?.kind
  if (kind === 'shareComparison') return row.decision ? sharesContents(context, row.decision) : null
  if (kind === 'demand') return demandContents(context, first)
  const job = context.trace.typeOf(first) === 'action' ? submittedJobContents(context, first) : null
  return job ?? cargoContents(context, row, records)
}

function lastingWait(context: ContentsContext): Contents | null {
  const { owner, at } = context
  if (!owner) return null
  const wait = waitOfApp(context, owner)
  const isPartOfEveryLaunch = wait?.timer === 'launchTimeout' || wait?.timer === 'registrationTimeout'
  const isLasting = wait && (!isPartOfEveryLaunch || at - wait.fromMs >= MIN_WAITED_MS)
  const hasRunOut = wait?.timer === 'launchTimeout' && at > wait.dueMs // Its card is at the kill that follows.
  return isLasting && !hasRunOut ? wait : checkOfApp(context, owner)
}

/** The wait that a row is about, as it stands at the context's moment. */
function waitOfRow(context: ContentsContext, row: DiagramRow): Contents | null {
  const { trace, ordinal } = context
  const kind = row.events?.kind
  if (kind === 'longWait' || kind === 'unheard') return lastingWait(context)
  if (kind === 'checkFails' || kind === 'unhealthy' || kind === 'unhealthyUpdate')
    return checkOfTasks(context, tasksOfRow(context, row, []))
  // Of repeated pings and backoffs, the newest counts.
  const record = kind === 'ping' || kind === 'backoff' ? row.records.findLast((i) => i <= ordinal) : row.records[0]
  if (record === undefined) return null
  if (kind === 'agentUnreachable') return pingWaitOfVerdict(context, record)
  if (kind === 'kill' || trace.nameAt(record) === 'overdueTasks') return expiredLaunchTimeout(context, record)
  const probed = tasksOfProbe(context, record)
  if (probed.length > 0) return checkOfTasks(context, probed, context.run.timeOf(record))
  return pingWaitOfRecord(context, record) ?? (trace.typeOf(record) === 'timer' ? waitOfTimer(context, record) : null)
}

/** Null if the row carries nothing that can be drawn. Only a wait and a check change after the row has arrived. */
export function contentsOf(request: ContentsRequest, row: DiagramRow): Contents | null {
  const isSummedUp = row.shape === 'note' && row.tasks !== undefined && !row.events
  if (row.records.length === 0 || row.shape === 'pause' || row.shape === 'fold' || isSummedUp) return null
  // A message's card shows the offers or tasks of one framework.
  if (row.events?.isLargeRound && row.hops.length > 0) return null
  const context = contextOf(request)
  const wait = context.hidesCauses ? null : waitOfRow(context, row)
  if (wait) return wait
  const records = row.events?.records ?? row.records
  const ordinal = Math.min(context.ordinal, row.completeOrdinal)
  const cache = cacheOf(context.trace)
  if (cache.size > MAX_CACHED) cache.clear()
  const key = [row.id, records[0], records.length, ordinal, context.owner?.app, context.hidesCauses].join()
  return getOrAdd(cache, key, () =>
    fixedContents({ ...context, ordinal, at: context.run.timeOf(ordinal) }, row, records),
  )
}

/**
 * What a result shows, or a cursor that has left the newest row behind: only what is being waited for. That is a timer,
 * a failing check, or the row itself if it has just been lost or has declined offers that do not fit.
 */
export function openWaitAfter(request: ContentsRequest, row: DiagramRow): Contents | null {
  const isJustLost = row.hops.some(({ fate }) => fate === 'lost') && row.completeOrdinal === request.ordinal
  const mayBeWait = isJustLost || row.shape === 'decline' || row.events?.kind === 'ping'
  const own = mayBeWait ? contentsOf(request, row) : null
  if (isJustLost || (own?.kind === 'wait' && request.at < own.dueMs)) return own
  if (request.hidesCauses) return null
  const context = contextOf(request)
  const { app = null, framework = '' } = (own?.kind === 'decline' && own.unmet) || {}
  const isStillUnmet = app !== null && (appAt(context.trace, framework, app, context.ordinal)?.point.queued ?? 0) > 0
  if (!isStillUnmet || own?.kind !== 'decline') return lastingWait(context)
  return getOrAdd(cacheOf(context.trace), ['standing', row.id, context.ordinal, context.owner?.app].join(), () => ({
    ...own,
    offers: withCurrentShortages(context, app, own.offers),
    statesRule: true,
    revivesAtMs: plannedReviveMs(context, framework, row.records),
  }))
}
