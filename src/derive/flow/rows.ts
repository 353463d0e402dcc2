/**
 * Files the parts of a run into rows. Parallel messages share a row, and so do the hops of a status update:
 *
 *     OFFERS, DECLINE, ACCEPT, ACCEPT, RunTask, RunTask    offers 3 agents
 *                                                          declines agent-1
 *                                                          accepts 2 agents
 *                                                          launch /web × 2
 */
import type { RunIndex } from '../records/runIndex.ts'
import type { FlowRow, RowPart, Verdict } from './types.ts'
import { acceptVerdicts, isSameVerdict } from './verdicts.ts'

/** A part joins a row whose last message has arrived this recently. */
const SAME_ROW_MS = 120
/** Agents register, are pinged and are first offered at their own times within a second. */
export const SAME_ROUTINE_MS = 1200
const MAX_ROW_MS = 3000
/** A status update that is sent again is looked for in so many rows. */
const RESEND_SEARCH_ROWS = 40
/** Repeated rounds get a new row once the last one has moved this far up. */
const REPEAT_PX = 320

const SLOW_KINDS: ReadonlySet<FlowRow['kind']> = new Set(['register', 'reregister', 'ping', 'agentUnreachable'])
const isIdle = ({ key }: Pick<FlowRow, 'key'>): boolean => key.startsWith('idle ')
const isAnswer = ({ kind }: Pick<FlowRow, 'kind'>): boolean => kind === 'accept' || kind === 'decline'

/** An offer is not merged with those before an answer, nor an answer with those before an offer. */
function separates(row: FlowRow, part: RowPart): boolean {
  if (row.kind === 'action') return part.kind !== 'action'
  if (row.framework !== part.framework || isIdle(part)) return false
  return part.kind === 'offer' ? isAnswer(row) : isAnswer(part) && row.kind === 'offer'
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
  const index = findRecent(run, rows, part, ({ kind, key }) => kind === part.kind && key === part.key)
  const row = rows[index]
  if (!row || isIdle(part) || SLOW_KINDS.has(part.kind)) return index
  return run.timeOf(part.record) - run.timeOf(row.last) <= SAME_ROW_MS ? index : -1
}

function newRow(run: RunIndex, { kind, key, framework, owner, isMinor, record }: RowPart): FlowRow {
  const lists = { records: [], arrows: [], lanes: [], tasks: [], offers: [], verdicts: [], rounds: [] }
  const place = { last: record, stop: record, top: 0, height: 0 }
  return { kind, key, framework, owner, isMinor, fromMs: run.timeOf(record), ...lists, ...place }
}

function join(run: RunIndex, row: FlowRow, part: RowPart): void {
  const addNew = (list: string[], items: readonly string[] = []): void => {
    list.push(...new Set(items.filter((item) => !list.includes(item))))
  }
  row.records.push(part.record)
  row.last = Math.max(row.last, part.last)
  if (part.arrow) row.arrows.push(part.arrow)
  addNew(row.lanes, part.lanes)
  addNew(row.tasks, part.tasks)
  row.offers.push(...(part.offers ?? []))
  const isFirst = row.verdicts.length === 0
  row.verdicts.push(...(part.kind === 'accept' ? acceptVerdicts(run, part.record, isFirst) : (part.verdicts ?? [])))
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

/** The newest decline of each agent above a row, since the last action or round with an accept; and the row that counts them. */
function earlierDeclines(rows: readonly FlowRow[], end: number, framework: string | null) {
  const byAgent = new Map<string, Verdict>()
  let hasAccept = false
  for (let index = end - 1; index >= 0; index -= 1) {
    const row = rows[index] as FlowRow
    if (row.kind === 'action') break
    if (row.framework !== framework) continue
    if (hasAccept && row.kind === 'offer') break
    hasAccept ||= row.kind === 'accept'
    if (row.kind === 'accept') continue
    for (const verdict of row.verdicts.toReversed())
      if (!byAgent.has(verdict.agent)) byAgent.set(verdict.agent, verdict)
    if (row.kind === 'repeat') return { byAgent, counter: row }
  }
  return { byAgent, counter: null }
}

/** If a round of offers has been declined for the same reasons as before, a count replaces its two rows. */
function collapseRound(rows: FlowRow[], offerIndex: number, declines: FlowRow): void {
  const offers = rows[offerIndex] as FlowRow
  const isDeclined = offers.offers.every(({ id }) => declines.verdicts.some((verdict) => verdict.id === id))
  if (!isDeclined || rows.indexOf(declines, offerIndex) < 0 || declines.arrows.some(({ isLost }) => isLost)) return
  const { byAgent, counter } = earlierDeclines(rows, offerIndex, offers.framework)
  if (!declines.verdicts.every((verdict) => isSameVerdict(verdict, byAgent.get(verdict.agent)))) return
  rows.splice(rows.indexOf(declines, offerIndex), 1)
  const records = [...offers.records, ...declines.records].sort((a, b) => a - b)
  if (counter && offers.top - counter.top < REPEAT_PX) {
    rows.splice(offerIndex, 1)
    counter.rounds.push(declines.last)
    return
  }
  for (const verdict of declines.verdicts) byAgent.set(verdict.agent, verdict)
  const verdicts = [...byAgent.values()]
  const lanes = [...byAgent.keys()]
  const arrows = [...offers.arrows.slice(0, 1), ...declines.arrows.slice(0, 1)]
  rows[offerIndex] = {
    ...offers,
    kind: 'repeat',
    records,
    arrows,
    lanes,
    verdicts,
    last: declines.last,
    rounds: [declines.last],
    offers: [],
  }
}

function addDecline(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  const offerIndex = findRecent(run, rows, part, (row) => row.offers.some(({ id }) => id === part.verdicts?.[0]?.id))
  const offers = rows[offerIndex]
  const index = addToRow(run, rows, offers && isIdle(offers) ? { ...part, key: offers.key, isMinor: true } : part)
  if (!offers) return index
  collapseRound(rows, offerIndex, rows[index] as FlowRow)
  return Math.min(index, offerIndex)
}

function addToRow(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  const found = indexToJoin(run, rows, part)
  const index = found < 0 ? rows.push(newRow(run, part)) - 1 : found
  const row = rows[index] as FlowRow
  join(run, row, part)
  if (part.kind === 'action' && part.owner) rows[index] = { ...row, owner: part.owner }
  return index
}

/** Returns the index of the first row that may have changed. */
export function addPart(run: RunIndex, rows: FlowRow[], part: RowPart): number {
  if (part.kind === 'decline') return addDecline(run, rows, part)
  if (part.kind === 'action' && part.arrow) return addToRow(run, rows, withKeyOfAction(run, part))
  // Marathon's event for the user only ends a status update's way.
  const isOnlyAnEnd = part.kind === 'status' && part.arrow?.to === 'client'
  const isSkipped = isResent(rows, part) || (isOnlyAnEnd && indexToJoin(run, rows, part) < 0)
  return isSkipped ? rows.length : addToRow(run, rows, part)
}
