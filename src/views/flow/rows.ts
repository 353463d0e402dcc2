/**
 * Files the parts of a run into rows. Parallel messages share a row, and so do the hops of a status update:
 *
 *     OFFERS, DECLINE, ACCEPT, ACCEPT, RunTask, RunTask    sends 3 offers
 *                                                          declines agent-1
 *                                                          accepts 2 offers
 *                                                          launch /web × 2
 */
import { lastAtMost } from '#base/search.ts'
import { historyOf } from '#facts/history/history.ts'
import { workloadOwner } from '#facts/history/steps.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { type Crash, loopOfPart } from './crashLoops.ts'
import { collapseRound, REPEAT_PX, rowsSinceAction } from './repeats.ts'
import type { FlowRow, RowPart } from './types.ts'
import { acceptVerdicts, declineVerdicts } from './verdicts.ts'

/** A part joins a row whose last message has arrived this recently. */
const SAME_ROW_MS = 120
/** Agents register, are pinged and are first offered at their own times within a second. */
export const SAME_ROUTINE_MS = 1200
const MAX_ROW_MS = 3000
/** A status update that is sent again is looked for in so many rows. */
const RESEND_SEARCH_ROWS = 40

const SLOW_KINDS: ReadonlySet<FlowRow['kind']> = new Set(['register', 'reregister', 'ping', 'agentUnreachable'])
const isIdle = ({ key }: Pick<FlowRow, 'key'>): boolean => key.startsWith('idle ')
const isAnswer = ({ kind }: Pick<FlowRow, 'kind'>): boolean => kind === 'accept' || kind === 'decline'

/** Whether a row may have caused a part, which then joins no row above it. Only a further hop of a message does. */
function separates(row: FlowRow, part: RowPart): boolean {
  if (row.kind === 'action') return part.kind !== 'action'
  if (isIdle(part)) return !row.isMinor || row.kind === 'revive'
  if (row.framework !== part.framework || isAnswer(part) || part.kind === 'offer') return false
  if (part.tasks?.some((id) => row.tasks.includes(id))) return true
  const isFurtherHop = part.kind === 'kill' ? part.arrow?.from === 'master' : part.arrow?.from !== part.lanes?.[0]
  return row.kind === 'offer' && !((part.kind === 'status' || part.kind === 'kill') && isFurtherHop)
}

/** The index of the newest row since the last action that matches and is still recent; -1 if there is none. */
function findRecent(run: RunIndex, rows: readonly FlowRow[], part: RowPart, matches: (row: FlowRow) => boolean) {
  const atMs = run.timeOf(part.record)
  for (let index = rows.length - 1; index >= 0; index -= 1) {
    const row = rows[index] as FlowRow
    if (atMs - row.fromMs > MAX_ROW_MS) break
    if (matches(row)) return atMs - run.timeOf(row.last) <= SAME_ROUTINE_MS ? index : -1
    if (separates(row, part)) break
  }
  return -1
}

function indexToJoin(run: RunIndex, rows: readonly FlowRow[], part: RowPart): number {
  const index = findRecent(
    run,
    rows,
    part,
    (row) => row.kind === part.kind && row.key === part.key && row.isMinor === part.isMinor,
  )
  const row = rows[index]
  if (!row || isIdle(part) || SLOW_KINDS.has(part.kind)) return index
  return run.timeOf(part.record) - run.timeOf(row.last) <= SAME_ROW_MS ? index : -1
}

function newRow(run: RunIndex, { kind, key, framework, owner, isMinor, turn, record }: RowPart): FlowRow {
  const lists = { records: [], arrows: [], lanes: [], tasks: [], offers: [], verdicts: [], started: [], rounds: [] }
  const place = { last: record, stop: record, top: 0, height: 0 }
  return { kind, key, framework, owner, isMinor, turn, fromMs: run.timeOf(record), ...lists, ...place }
}

function join(run: RunIndex, row: FlowRow, part: RowPart): void {
  const addNew = (list: string[], items: readonly string[] = []): void => {
    list.push(...new Set(items.filter((item) => !list.includes(item))))
  }
  const { kind, record, framework, owner, arrow } = part
  if (kind === 'accept') {
    const earlier = row.records.flatMap((sent) => historyOf(run).launchedBy(sent))
    row.verdicts.push(...acceptVerdicts(run, record, earlier))
  }
  if (kind === 'decline') row.verdicts.push(...declineVerdicts(run, record))
  if (kind === 'offer') row.offers.push(...(part.offers ?? []))
  // The launch of a background job also stands for its accept.
  if (kind === 'launch' && part.isMinor && arrow)
    row.arrows.push({ ...arrow, from: framework ?? '', to: 'master', isLost: false })
  if (arrow && row.records.at(-1) !== record) row.arrows.push(arrow)
  if (row.records.at(-1) !== record) row.records.push(record)
  row.last = Math.max(row.last, part.last)
  addNew(row.lanes, part.lanes)
  addNew(row.tasks, part.tasks)
  if (kind === 'action') row.owner = owner ?? row.owner
  else if (owner && owner.app !== row.owner?.app) row.owner = { ...owner, app: null }
}

function isResent(rows: readonly FlowRow[], { kind, key, framework, arrow }: RowPart): boolean {
  if (kind !== 'status') return false
  const sent = rows
    .slice(-RESEND_SEARCH_ROWS)
    .findLast((row) => row.kind === kind && row.framework === framework && row.tasks.includes(arrow?.task ?? ''))
  const isSameHop = ({ task, to, isLost }: FlowRow['arrows'][number]): boolean =>
    task === arrow?.task && to === arrow.to && isLost === arrow.isLost
  return sent?.key === key && sent.arrows.some(isSameHop)
}

/** A request belongs to the row of the action that has caused it. */
function withKeyOfAction(run: RunIndex, part: RowPart): RowPart {
  let cause = part.record
  while (
    cause >= 0 &&
    run.trace.typeOf(cause) !== 'action' &&
    run.timeOf(part.record) - run.timeOf(cause) <= SAME_ROW_MS
  )
    cause = run.causeOf(cause)
  return { ...part, key: `${cause}` }
}

/** Marathon revives offers again and again while an app waits. */
function isRevivedAgain(rows: readonly FlowRow[], { kind, framework }: RowPart): boolean {
  if (kind !== 'revive') return false
  const isOwnNews = (row: FlowRow): boolean =>
    row.framework === framework && !/^(?:offer|decline|repeat|noOffers)$/.test(row.kind)
  return rowsSinceAction(rows, rows.length).find(isOwnNews)?.kind === 'revive'
}

/** An answer joins only those to the same message. That of a background scheduler is drawn only if its offer is. */
function addAnswer(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  const offers = rows[findRecent(run, rows, part, (row) => row.offers.some(({ id }) => id === part.offers?.[0]?.id))]
  if (!offers) return part.isMinor ? rows.length : addToRow(run, rows, part)
  const round = offers.records[0]
  const isUnneeded = part.kind === 'decline' && isIdle(offers)
  const key = `${isUnneeded ? offers.key : part.key} ${round}`
  const index = addToRow(run, rows, { ...part, key, isMinor: isUnneeded })
  if (part.kind === 'accept') return index
  const offerRows = rowsSinceAction(rows, index)
    .filter((row) => row.kind === 'offer' && row.records[0] === round)
    .reverse()
  const first = rows.lastIndexOf(offerRows[0] as FlowRow)
  if (first < 0) return index
  collapseRound(rows, offerRows, rows[index] as FlowRow)
  return first
}

/** A new row is the last one, unless it is an offer that was decided before those above it. */
function placeOfNewRow(rows: readonly FlowRow[], { kind, turn }: RowPart): number {
  if (kind !== 'offer' || !turn) return rows.length
  let place = rows.length
  for (let index = rows.length - 1; rows[index]?.kind === 'offer'; index -= 1) {
    const above = rows[index]?.turn
    if (above?.allocation === turn.allocation && above.position > turn.position) place = index
  }
  return place
}

/** A task's first health check can fail before its agent has reported it as running. */
const showsStart = ({ kind, key }: Pick<FlowRow, 'kind' | 'key'>): boolean =>
  kind === 'checkFails' || (kind === 'status' && key.startsWith('TASK_RUNNING '))

function markStarted(rows: readonly FlowRow[], row: FlowRow, { tasks = [] }: RowPart): void {
  const recent = rows.slice(-RESEND_SEARCH_ROWS).filter((one) => one.framework === row.framework)
  row.started.push(...tasks.filter((id) => !recent.some(({ started }) => started.includes(id))))
}

function addToRow(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  const found = indexToJoin(run, rows, part)
  const index = found < 0 ? placeOfNewRow(rows, part) : found
  if (found < 0) rows.splice(index, 0, newRow(run, part))
  join(run, rows[index] as FlowRow, part)
  if (showsStart(part)) markStarted(rows, rows[index] as FlowRow, part)
  return index
}

/** A crash loop gets a new row after any other row about its app, and once the last one has moved far up. */
function addToLoop(run: RunIndex, rows: FlowRow[], part: RowPart, { task }: Crash): number {
  const owner = workloadOwner(task.workload)
  const isAboutApp = (row: FlowRow): boolean => row.framework === task.framework && row.owner?.app === owner.app
  const nearest = rowsSinceAction(rows, rows.length).find(isAboutApp)
  if (nearest?.kind === 'crashLoop' && (rows.at(-1) as FlowRow).top - nearest.top < REPEAT_PX) {
    nearest.rounds.splice(lastAtMost(nearest.rounds, part.last) + 1, 0, part.last)
    return rows.length
  }
  const { record, last, framework } = part
  const lanes = [task.framework]
  const loop = { kind: 'crashLoop', key: task.app, isMinor: false, tasks: [task.id] } as const
  return addToRow(run, rows, { ...loop, record, last, framework, owner, lanes })
}

/** That there is nothing to offer is said once after each action. */
function isNoOffersAgain(rows: readonly FlowRow[], { kind, framework }: RowPart): boolean {
  const isSame = (row: FlowRow): boolean => row.kind === kind && row.framework === framework
  return kind === 'noOffers' && rowsSinceAction(rows, rows.length).some(isSame)
}

/** Returns the index of the first row that may have changed. */
export function addPart(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  const crash = loopOfPart(run, part)
  if (crash) return addToLoop(run, rows, part, crash)
  if (isNoOffersAgain(rows, part)) return rows.length
  if (isAnswer(part)) return addAnswer(run, rows, part)
  if (part.kind === 'action' && part.arrow) return addToRow(run, rows, withKeyOfAction(run, part))
  // Marathon's event for the user only ends a status update's way.
  const isOnlyAnEnd = part.kind === 'status' && part.arrow?.to === 'client'
  const isSkipped =
    isResent(rows, part) || isRevivedAgain(rows, part) || (isOnlyAnEnd && indexToJoin(run, rows, part) < 0)
  return isSkipped ? rows.length : addToRow(run, rows, part)
}
