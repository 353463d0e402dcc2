/**
 * Finds the routine launches among a chapter's rows, and writes the row that stands for one. They are grouped by their
 * tasks, because kills and checks interleave with them. A pull stays inside, or it would seem to follow its launch.
 */
import { greatest } from 'd3'
import type { DiagramRow } from '../diagram/types.ts'
import type { EventKind } from '#narration/chapters/scan/eventKinds.ts'
import { isNear, isWithin, lengthOf, phaseOfDownload, type Span, waitLabel } from './reportedWaits.ts'
import { hasKind, isRoutine, isShortPause, LONG_PAUSE_MS, pauseCause, pauseLabel } from './rowFacts.ts'
import type { IncidentContext, Wording } from './types.ts'

export type LaunchWording = Wording & Pick<IncidentContext, 'waits'>

export interface Launch {
  /** The accept, or the launch message if that arrived first. The collapsed launch takes its place. */
  readonly head: DiagramRow
  readonly rows: DiagramRow[]
  /** The steps since a download or a long pause. They join `rows` only if the launch goes on. */
  pending: DiagramRow[]
  state: 'starting' | 'running' | 'over'
}

const BEFORE_ACCEPT: readonly EventKind[] = ['revive', 'offer', 'shareComparison', 'heldOffer', 'reserve']
const DOWNLOADS: readonly EventKind[] = ['pull', 'fetch', 'download']
const STEPS: readonly EventKind[] = ['accept', 'launch', 'start', 'handOver', 'daemonStarts', 'poll', 'pollAnswer']
const STARTING_STATES: ReadonlySet<string | undefined> = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING'])

/** In a quicker launch, the way of the last status update would make its time disagree with the result’s. */
const MIN_SHOWN_MS = 500

export const isPassedCheck = (row: DiagramRow): boolean => hasKind(row, 'healthy', 'healthyUpdate') && isRoutine(row)
const isDownload = (row: DiagramRow): boolean => hasKind(row, ...DOWNLOADS)
const isRunning = (row: DiagramRow): boolean => hasKind(row, 'status') && row.taskState === 'TASK_RUNNING'

class LaunchFinder {
  readonly launches: Launch[] = []
  private readonly byTask = new Map<string, Launch>()
  /** The rows that lead to the next accept. */
  private leadIn: DiagramRow[] = []
  private readonly healthyTasks: ReadonlySet<string>

  constructor(rows: readonly DiagramRow[]) {
    this.healthyTasks = new Set(rows.filter(isPassedCheck).flatMap(({ tasks = [] }) => tasks))
  }

  read(row: DiagramRow): void {
    if (row.shape === 'pause' || hasKind(row, 'longWait')) return this.readWait(row)
    const { tasks = [] } = row
    // A step that several launches share belongs to the last of them.
    const own = new Set(tasks.map((task) => this.byTask.get(task)))
    const launch = this.launches.findLast((one) => own.has(one))
    if (!isRoutine(row) || hasKind(row, 'kill')) {
      if (launch) launch.state = 'over'
      if (hasKind(row, 'accept', ...BEFORE_ACCEPT)) this.leadIn = []
    } else if (hasKind(row, ...BEFORE_ACCEPT)) this.leadIn.push(row)
    else if (hasKind(row, 'decline') && !row.accepts?.length) this.leadIn = []
    else if (hasKind(row, 'accept', 'launch') && !launch) this.begin(row)
    else if (launch && launch.state !== 'over') this.addStep(launch, row)
  }

  private readWait(row: DiagramRow): void {
    const last = this.launches.at(-1)
    if (last?.state === 'starting' && !hasKind(row, 'offerWait')) last.pending.push(row)
    else if (isShortPause(row)) this.leadIn.push(row)
    if (isShortPause(row)) return
    this.leadIn = []
    for (const launch of this.launches) if (launch.state === 'running') launch.state = 'over'
  }

  private begin(head: DiagramRow): void {
    const launch: Launch = { head, rows: [...this.leadIn, head], pending: [], state: 'starting' }
    for (const task of head.tasks ?? []) this.byTask.set(task, launch)
    this.launches.push(launch)
    this.leadIn = []
  }

  private addStep(launch: Launch, row: DiagramRow): void {
    const isUpdate = hasKind(row, 'status', 'report') && STARTING_STATES.has(row.taskState)
    const passesLater = hasKind(row, 'checkFails') && row.tasks?.every((task) => this.healthyTasks.has(task))
    if (isDownload(row)) launch.pending.push(row)
    if (!hasKind(row, ...STEPS) && !isUpdate && !passesLater && !isPassedCheck(row)) return
    launch.rows.push(...launch.pending, row)
    launch.pending = []
    if (hasKind(row, 'accept')) for (const task of row.tasks ?? []) this.byTask.set(task, launch)
    if (isRunning(row)) launch.state = 'running'
  }
}

/** The offers that were declined while a launch was starting. Below the collapsed launch, they would seem to follow it. */
function lateRounds(launch: Launch, rows: readonly DiagramRow[], keepsWaiting: (decline: DiagramRow) => boolean) {
  const running = launch.rows.findLast(isRunning)
  const meanwhile = running ? rows.slice(rows.indexOf(launch.head), rows.indexOf(running)) : []
  const rounds = meanwhile.filter((row) => hasKind(row, 'offer', 'decline') && !launch.rows.includes(row))
  const matters = (row: DiagramRow) =>
    !isRoutine(row) || row.repeat || row.reason || (hasKind(row, 'decline') && keepsWaiting(row))
  return rounds.some(matters) || !hasKind(rounds.at(-1), 'decline') ? [] : rounds
}

/** `keepsWaiting`: whether a decline is the reason for a wait. Other declines join the launch on the same offers. */
export function launchesIn(rows: readonly DiagramRow[], keepsWaiting: (decline: DiagramRow) => boolean): Launch[] {
  const finder = new LaunchFinder(rows)
  for (const row of rows) finder.read(row)
  // A later round that is declined as a whole gives the reason for the wait again.
  const lastWhole = rows.findLastIndex((row) => hasKind(row, 'decline') && !row.accepts?.length && keepsWaiting(row))
  for (const [index, row] of rows.entries()) {
    const { accepts = [] } = row
    if (accepts.length === 0 || !isRoutine(row) || (index > lastWhole && keepsWaiting(row))) continue
    const sameOffers = new Set(accepts)
    const isItsAccept = (one: DiagramRow) => hasKind(one, 'accept') && one.records.some((sent) => sameOffers.has(sent))
    finder.launches.find((launch) => launch.rows.some(isItsAccept))?.rows.push(row)
  }
  const last = finder.launches.at(-1)
  if (last) last.rows.push(...lateRounds(last, rows, keepsWaiting))
  return finder.launches
}

/** A collapsed launch stands at its offer, and thus above a decline of the other offers. */
export const placeOfLaunch = (members: readonly DiagramRow[]): DiagramRow | undefined =>
  members
    .slice(0, members.findLastIndex((row) => hasKind(row, 'accept', 'launch')) + 1)
    .findLast((row) => hasKind(row, 'offer'))

const drawnLabelOf = ({ drawnLabel, label }: DiagramRow): string => drawnLabel ?? label

function waitsOf(wording: Wording, row: DiagramRow) {
  const { downloads, span, cause, waitKind } = row
  if (!downloads) return span && cause ? [{ span, cause, waitKind }] : []
  const kind = phaseOfDownload(row)
  return downloads.map((download) => ({ span: download, cause: pauseCause(wording, kind), waitKind: kind }))
}

/** The longest pause or download among a launch's rows, in the words of the result if that reports all of it. */
export function waitInLaunch(wording: LaunchWording, rows: readonly DiagramRow[]) {
  const longest = greatest(
    rows.flatMap((row) => waitsOf(wording, row)),
    ({ span }) => lengthOf(span),
  )
  if (!longest || lengthOf(longest.span) < LONG_PAUSE_MS) return null
  const { span, cause, waitKind } = longest
  const isSame = (other: Span): boolean =>
    'isOver' in span ? isNear(span.fromMs, other.fromMs) && isNear(span.toMs, other.toMs) : isWithin(span, other)
  const reported = wording.waits.find((wait) => wait.phase.kind === waitKind && isSame(wait.span))
  return { reported, label: reported ? waitLabel(wording, reported) : pauseLabel(wording, span, cause) }
}

/** A launch has one figure: the length of its wait, or else its own. */
function launchLabels(wording: LaunchWording, head: DiagramRow, rows: readonly DiagramRow[], fromMs: number) {
  const { words, phrases } = wording
  const messages = rows.filter((row) => hasKind(row, 'launch'))
  const [message] = messages
  const wait = waitInLaunch(wording, rows)
  const withWait = (launch: string): string => (wait ? words.t('launch.mostly', { launch, pause: wait.label }) : launch)
  if (!message || messages.length > 1) return { label: withWait(head.label), shortLabel: withWait(head.shortLabel) }
  const launch = drawnLabelOf(message)
  const shortLabel = withWait(launch)
  // The agents and the duration would be those of the first repetition only.
  if (message.hasRepeatInLabel) return { label: shortLabel, shortLabel }
  const placed = words.t('launch.on', { launch, agents: phrases.agentOrCount(message.agents ?? []) })
  const ms = Math.round(((rows.findLast(isRunning)?.atMs ?? fromMs) - fromMs) / 100) * 100
  if (wait || ms < MIN_SHOWN_MS) return { label: withWait(placed), shortLabel }
  return { label: words.t('launch.took', { launch: placed, time: phrases.duration(ms) }), shortLabel }
}

export function launchRow(
  wording: LaunchWording,
  head: DiagramRow,
  rows: readonly DiagramRow[],
  isOpen: boolean,
): DiagramRow {
  const { owner, completeOrdinal, repeat } = head
  const fromMs = rows.find(({ events }) => events)?.span?.fromMs ?? rows.find(({ atMs }) => atMs)?.atMs ?? 0
  const reached = new Set(rows.flatMap(({ hops }) => hops.map(({ to }) => to)))
  const launch = {
    from: owner ? `framework:${owner.framework}` : 'schedulers',
    to: ['daemons', 'executors', 'agents'].find((lane) => reached.has(lane)) ?? 'master',
    action: wording.words.t(isOpen ? 'launch.collapse' : 'launch.expand'),
  }
  return {
    ...launchLabels(wording, head, rows, fromMs),
    id: `fold-${head.id}`,
    shape: 'fold',
    phase: 'launch',
    fold: { ordinal: foldOrdinalOf(head), isOpen, launch },
    span: { fromMs, toMs: fromMs },
    owner,
    colorOwner: owner,
    completeOrdinal,
    repeat,
    records: [],
    hops: [],
    lane: null,
    isTrouble: false,
  }
}

export const foldOrdinalOf = ({ records, completeOrdinal }: DiagramRow): number => records[0] ?? completeOrdinal
