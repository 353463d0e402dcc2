/**
 * Collapses the routine rows of a chapter, without losing a record. One round of an upgrade:
 *
 *     kill old /web                          kill old /web
 *     old /web killed
 *     offer, accept, launch, … running   →   ( launch new /web on agent-1 in 1 s )
 *     20 s                                   20 s until the health check passes
 *     new /web passes its health check
 */
import { max, sum } from 'd3'
import type { DiagramRow } from '../diagram/types.ts'
import { unique } from '#base/collections.ts'
import { type DeclinedRounds, declinedRoundsIn, foldOrdinalOfRounds, roundsHeading } from './declinedRounds.ts'
import { foldOrdinalOf, isPassedCheck, launchesIn, launchRow, type LaunchWording, placeOfLaunch } from './launches.ts'
import { acceptBeside, majorStepOf } from './minorSteps.ts'
import { isWithin } from './reportedWaits.ts'
import { checkedKills, isFinishedDownloadOf, waitsBetweenWaves } from './waves.ts'
import { hasKind, isLongPause, isRoutine, isShortPause, pauseLabel, relabelled, withSlopesKept } from './rowFacts.ts'

/**
 * What collapses. Each level includes those before it.
 *
 * - `none`: only the parts of one wait
 * - `checks`: also the wait for a health check, into that check
 * - `minor`: also the minor steps of a launch
 * - `declines`: also the declines beside an accept
 * - `launches`: each routine launch, confirmations and repeated failures
 * - `rounds`: in a contest, also each launch into its offer; in an upgrade, each wave into its launch and its kills
 */
export type Folding = 'none' | 'checks' | 'minor' | 'declines' | 'launches' | 'rounds'

export const isCompact = (folding: Folding): boolean => folding === 'launches' || folding === 'rounds'

export interface FoldOptions extends LaunchWording {
  readonly folding: Folding
  /** Whether the chapter is about one app or job, so that its declined rounds are those of one wait. */
  readonly hasWorkload?: boolean
  /** Whether the chapter is an upgrade, or a recovery that has had to wait. */
  readonly hasWaves?: boolean
  /** The offer whose launch does not collapse into it. */
  readonly featuredId?: string | undefined
  /** The launches that the user has expanded, by `Fold.ordinal`. */
  readonly expanded: readonly number[]
  /** Whether a row must stay in sight, as the selected one does. */
  readonly isRevealed: (row: DiagramRow) => boolean
  /** Whether a decline is the reason for a wait. */
  readonly keepsWaiting: (decline: DiagramRow) => boolean
}

interface Group {
  /** The row whose place the group takes. */
  readonly head: DiagramRow
  readonly members: DiagramRow[]
  readonly isLaunch?: true
  /** What is drawn for the collapsed group, if not its head. */
  summary?: DiagramRow
  /** Set if `head` is the offer that stands for several declined rounds. */
  readonly rounds?: DeclinedRounds
  /** The loop's frame that the collapsed group replaces. */
  frameId?: string
}

class Groups {
  readonly byRow = new Map<DiagramRow, Group>()

  add(group: Group): Group {
    for (const row of group.members) this.byRow.set(row, group)
    return group
  }

  /** Collapses rows into `head`, or into the group that it belongs to. */
  join(head: DiagramRow, rows: readonly DiagramRow[]): Group {
    const group = this.byRow.get(head) ?? { head, members: [head] }
    group.members.push(...rows.filter((row) => row !== head && !this.byRow.has(row)))
    return this.add(group)
  }
}

/** If one allocation serves two frameworks, the accept of the first stands between the second one's offer and accept. */
function offerOf(head: DiagramRow, rows: readonly DiagramRow[]): DiagramRow | undefined {
  const lane = `framework:${head.owner?.framework}`
  return rows.slice(0, rows.indexOf(head)).findLast((row) => hasKind(row, 'offer') && row.hops[0]?.to === lane)
}

function groupChecks(groups: Groups, kill: DiagramRow, checks: readonly DiagramRow[], { words }: FoldOptions): void {
  const count = sum(checks, ({ tasks }) => tasks?.length ?? 1)
  groups.join(kill, checks).summary = relabelled(kill, (label) => words.t('row.checkThen', { count, label }))
}

function groupLaunches(groups: Groups, rows: readonly DiagramRow[], options: FoldOptions): void {
  for (const { head, rows: steps } of launchesIn(rows, options.keepsWaiting)) {
    const offers = collapsesWaves(options) ? [] : steps.filter(({ reason }) => reason)
    const lastOffer = offers.at(-1)
    const start = lastOffer ? steps.indexOf(lastOffer) + 1 : 0
    // A launch must not hide the check that a kill has waited for.
    for (const check of steps.filter(isPassedCheck)) {
      const kill = rows[rows.indexOf(check) + 1]
      if (kill && hasKind(kill, 'kill') && !groups.byRow.has(check)) groupChecks(groups, kill, [check], options)
    }
    const [leadIn, members] = [steps.slice(0, start), steps.slice(start).filter((row) => !groups.byRow.has(row))]
    const hidden = leadIn.filter(({ reason, records }) => !reason && records.length > 0)
    if (offers[0] && hidden.length > 0) groups.join(offers[0], hidden)
    const ownOffer = options.folding === 'rounds' && !options.hasWaves ? offerOf(head, rows) : undefined
    if (ownOffer?.reason && ownOffer.id !== options.featuredId) groups.join(ownOffer, members)
    else if (members.length > 1) groups.add({ head, members, isLaunch: true })
  }
}

function groupMinorSteps(groups: Groups, rows: readonly DiagramRow[], { folding }: FoldOptions): void {
  for (const [index, row] of rows.entries()) {
    const head = majorStepOf(rows, index) ?? (folding === 'declines' ? acceptBeside(row, rows) : undefined)
    if (head && isRoutine(row)) groups.join(head, [row])
  }
}

/** The earlier row that a row only confirms or passes on. */
function confirmedRow(row: DiagramRow, above: readonly DiagramRow[]): DiagramRow | undefined {
  const isPrompt = (earlier: DiagramRow | undefined) =>
    earlier && !above.slice(above.indexOf(earlier)).some(isLongPause)
  let confirmed: DiagramRow | undefined
  if (hasKind(row, 'agentLost') && row.hops.every(({ fate }) => fate === 'arrived') && !row.remark)
    confirmed = above.findLast((one) => hasKind(one, 'agentUnreachable'))
  if (hasKind(row, 'status') && isRoutine(row) && /KILL|FINISHED/.test(row.taskState ?? ''))
    confirmed = above.findLast((one) => hasKind(one, 'kill') && one.tasks?.includes(row.tasks?.[0] ?? ''))
  if (row.isRedundant)
    confirmed = above.findLast(
      (one) => hasKind(one, 'status') && one.taskState === row.taskState && one.tasks?.includes(row.tasks?.[0] ?? ''),
    )
  return isPrompt(confirmed) ? confirmed : undefined
}

/** A long pause and the rows that only continue it: a note that the same wait goes on, and the pause after that. */
function wholeWait(groups: Groups, pause: DiagramRow, below: readonly DiagramRow[]) {
  const members: DiagramRow[] = []
  const { cause } = pause
  let { span = { fromMs: 0, toMs: 0 } } = pause
  for (const [index, row] of cause ? below.entries() : []) {
    const next = below[index + 1]
    const goesOn = hasKind(row, 'longWait') && next !== undefined && (next.cause === cause || isPassedCheck(next))
    if (groups.byRow.has(row) || (!goesOn && row.cause !== cause)) break
    span = { ...span, toMs: row.span?.toMs ?? span.toMs }
    members.push(row)
  }
  return { members, span }
}

/** After a launch, the wait is for the new tasks. An older one that passes its check meanwhile does not end it. */
function endsWait(row: DiagramRow, above: readonly DiagramRow[]): boolean {
  if (!isPassedCheck(row)) return false
  const launched = new Set(above.flatMap((one) => (hasKind(one, 'accept') ? (one.tasks ?? []) : [])))
  return launched.size === 0 || !row.tasks || row.tasks.some((task) => launched.has(task))
}

/** A wait collapses into the check that ends it. In an upgrade the kill is the news, so the check collapses instead. */
function groupPause(groups: Groups, rows: readonly DiagramRow[], index: number, options: FoldOptions): void {
  const { words, folding, waits } = options
  const [pause, below] = [rows[index] as DiagramRow, rows.slice(index + 1)]
  const { members, span } = wholeWait(groups, pause, below)
  const rest = below.slice(members.length)
  const end = rest.findIndex((row) => !endsWait(row, rows.slice(0, index)) || groups.byRow.has(row))
  const checks = folding === 'none' ? [] : rest.slice(0, end < 0 ? undefined : end)
  const isRound = rest.some((row) => hasKind(row, 'kill'))
  const namesInterval = waits.some((wait) => wait.phase.isCheckInterval && isWithin(span, wait.span))
  if (checks[0] && !isRound && !namesInterval) {
    groups.join(checks[0], [pause, ...members]).summary = { ...checks[0], waited: span }
    return
  }
  const hidden = isRound && isCompact(folding) ? checks : []
  const cause = hidden.length > 0 ? words.t('pause.passed') : pause.cause
  if (members.length + hidden.length === 0 || !cause) return
  const label = pauseLabel(options, span, cause)
  groups.join(pause, [...members, ...hidden]).summary = { ...relabelled(pause, () => label), span, cause }
}

/** The retries of a crash loop become one row, which replaces the loop's frame. */
function groupRetries(groups: Groups, rows: readonly DiagramRow[]): void {
  const retries = rows.filter((row) => hasKind(row, 'failedAgain'))
  const [first, last] = [retries[0], retries.at(-1)]
  const frame = rows.find(({ repeat }) => repeat?.id.endsWith('/retries'))?.repeat
  if (!first || !last || !frame) return
  const alike = retries.filter(({ label }) => label === last.label)
  const pauses = rows.filter(
    (row, index) =>
      row.shape === 'pause' &&
      index < rows.indexOf(last) &&
      alike.some((retry) => retry === rows[index - 1] || retry === rows[index + 1]),
  )
  const group = groups.join(last, [...alike, ...pauses])
  group.summary = relabelled(last, () => frame.label)
  group.frameId = frame.id
}

function groupDeclinedRounds(groups: Groups, rows: readonly DiagramRow[], { keepsWaiting }: FoldOptions): void {
  for (const rounds of declinedRoundsIn(rows, keepsWaiting))
    groups.add({ head: rounds.offer, members: [...rounds.rows], rounds })
}

/** What is drawn in the place of one row of declined rounds. Their heading replaces the loop's frame. */
function declinedRows(row: DiagramRow, group: Group, rounds: DeclinedRounds, wording: LaunchWording): DiagramRow[] {
  if (row === rounds.decline) return [{ ...row, repeat: null }]
  if (row !== rounds.offer) return []
  const members = group.members.filter((one) => one !== rounds.decline)
  const records = unique([row, ...members].flatMap((one) => one.records))
  return [roundsHeading(wording, rounds, false), { ...row, members, records, repeat: null }]
}

function isExpanded({ head, members, isLaunch, rounds }: Group, { isRevealed, expanded }: FoldOptions): boolean {
  if (!rounds) return members.some(isRevealed) || (isLaunch === true && expanded.includes(foldOrdinalOf(head)))
  const hidden = members.filter((row) => row !== rounds.offer && row !== rounds.decline)
  return hidden.some(isRevealed) || expanded.includes(foldOrdinalOfRounds(rounds))
}

function collapsed({ head, members, isLaunch, summary }: Group, wording: LaunchWording): DiagramRow {
  const row = isLaunch ? launchRow(wording, head, members, false) : (summary ?? head)
  const atMs = max(members, (one) => one.atMs ?? one.span?.toMs)
  const records = unique([row, ...members].flatMap((one) => one.records))
  return { ...row, members, records, ...(atMs !== undefined && { atMs }) }
}

const collapsesWaves = ({ folding, hasWaves }: FoldOptions): boolean => folding === 'rounds' && hasWaves === true

/** A wait joins the launch above it, or else its last decline. The chapter's line still names its cause. */
function groupWaves(groups: Groups, rows: readonly DiagramRow[], options: FoldOptions): void {
  for (const [kill, checks] of checkedKills(rows)) groupChecks(groups, kill, checks, options)
  groupLaunches(groups, rows, options)
  const waits = new Set(waitsBetweenWaves(rows))
  const firstWaits: DiagramRow[] = []
  let launch: Group | undefined
  for (const row of rows) {
    const group = groups.byRow.get(row)
    if (group?.isLaunch && row === group.head) launch = group
    // A download stays outside its launch if that shares its remaining steps with a later one.
    if (!group && launch && isFinishedDownloadOf(launch.head, row)) groups.join(launch.head, [row])
    if (group || !waits.has(row)) continue
    if (launch) groups.join(launch.head, [row])
    else firstWaits.push(row)
  }
  const decline = firstWaits.findLast((row) => hasKind(row, 'decline'))
  if (decline)
    groups.join(decline, firstWaits.slice(0, firstWaits.indexOf(decline))).summary = { ...decline, repeat: null }
}

function groupRoutine(groups: Groups, rows: readonly DiagramRow[], options: FoldOptions): void {
  if (collapsesWaves(options)) groupWaves(groups, rows, options)
  else groupLaunches(groups, rows, options)
  groupRetries(groups, rows)
  const isLeftover = ({ id }: DiagramRow): boolean => options.folding === 'rounds' && id.includes('/unused-')
  for (const [index, row] of rows.entries()) {
    if (groups.byRow.has(row)) continue
    const confirmed = confirmedRow(row, rows.slice(0, index))
    const next = rows.find((one, k) => k > index && one.shape !== 'pause' && !isLeftover(one))
    if (confirmed) groups.join(confirmed, [row])
    else if (next && (isLeftover(row) || (hasKind(row, 'offerWait') && isShortPause(row)))) groups.join(next, [row])
  }
}

/** The result's own waits get their pauses afterwards. */
function withoutPauses(rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const isPlainPause = ({ shape, records, isTrouble }: DiagramRow) =>
    shape === 'pause' && records.length === 0 && !isTrouble
  return withSlopesKept(
    rows,
    rows.filter((row) => !isPlainPause(row)),
  )
}

export function foldRows(all: readonly DiagramRow[], options: FoldOptions): readonly DiagramRow[] {
  const groups = new Groups()
  const rows = collapsesWaves(options) ? withoutPauses(all) : all
  const lastWave = collapsesWaves(options) ? rows.findLastIndex((row) => hasKind(row, 'accept')) : 0
  if (options.folding !== 'none' && options.hasWorkload)
    groupDeclinedRounds(groups, rows.slice(Math.max(0, lastWave)), options)
  if (isCompact(options.folding)) groupRoutine(groups, rows, options)
  if (options.folding === 'minor' || options.folding === 'declines') groupMinorSteps(groups, rows, options)
  for (const [index, row] of rows.entries())
    if (isLongPause(row) && !groups.byRow.has(row)) groupPause(groups, rows, index, options)
  if (groups.byRow.size === 0 && !isCompact(options.folding)) return rows
  for (const { members } of new Set(groups.byRow.values())) members.sort((a, b) => rows.indexOf(a) - rows.indexOf(b))
  const open = new Set(unique([...groups.byRow.values()]).filter((group) => isExpanded(group, options)))
  const folded = rows.flatMap((row) => {
    const group = groups.byRow.get(row)
    if (!group) return isCompact(options.folding) && isShortPause(row) && row.records.length === 0 ? [] : row
    if (group.rounds && !open.has(group)) return declinedRows(row, group, group.rounds, options)
    if (row === group.rounds?.rows[0]) return [roundsHeading(options, group.rounds, true), row]
    const place = (group.isLaunch && placeOfLaunch(group.members)) || group.head
    if (!open.has(group)) return row === place ? collapsed(group, options) : []
    return group.isLaunch && row === group.members[0] ? [launchRow(options, group.head, group.members, true), row] : row
  })
  const retries = [...groups.byRow.values()].find((group) => group.frameId && !open.has(group))
  return withSlopesKept(
    rows,
    folded.map((row) => (row.repeat && row.repeat.id === retries?.frameId ? { ...row, repeat: null } : row)),
  )
}
