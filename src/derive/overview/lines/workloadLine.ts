/** The line of a chapter about an app, a process or a job. */
import { isTerminal } from '#model/taskState.ts'
import { pointHead } from '../../panels/seriesIndex.ts'
import { failureSentences } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import type { Outcome } from '../chapter.ts'
import { type Context, diagnoseAt, eventsUntil, explainAt, seriesOf, stateAt, until } from '../context.ts'
import { countBy, instancesOf } from '../phrases.ts'
import { causeText, isOverLimit, quoted, stateText } from '../rows/endings.ts'
import { stillPulling } from '../rows/taskRows.ts'
import { retriesText } from '../rows/rows.ts'
import type { Event, Status, Task, Thread, Workload } from '../scan/types.ts'
import { deedText } from './deeds.ts'
import { NOTABLE_MS, pastWait, timeSpent, tookText } from './launchTime.ts'
import type { Line } from './line.ts'
import { hasOpenOffer, standingAt, type WorkloadContext } from './standing.ts'
import { shortWhy, waitCaption } from './why.ts'

function endOf(context: Context, { task, status, kind }: Event): string {
  if (!status) return context.phrases.say(`end.${kind}`)
  return causeText(context, task as Task, status) || stateText(context, status.state)
}

/** Whether health checks have failed, and nothing has been killed for it yet. */
function isOnlyUnhealthy({ thread, events }: WorkloadContext): boolean {
  return thread.origin === 'loss' && events.every(({ kind }) => /^(?:unhealthy|health|healthy)$/.test(kind))
}

/** What began a chapter other than a launch: the action, or the loss. */
function beginning(own: WorkloadContext): string | null {
  const { phrases, thread, events, workload } = own
  if (thread.action && thread.kind !== 'launch') return deedText(own, thread)
  const [first] = events
  if (thread.origin !== 'loss' || !first?.task || own.state === 'failing') return null
  const name = phrases.name(workload)
  const loss = events.find(({ kind, status }) => kind === 'status' && status?.state !== 'TASK_KILLING') ?? first
  const cause = first.kind === 'unhealthy' || first.kind === 'health' ? phrases.t('end.health') : endOf(own, loss)
  const agents = phrases.agents(
    events.flatMap(({ kind, task }) =>
      kind === first.kind && task && task.accepted < thread.first ? [task.agent] : [],
    ),
  )
  return phrases.t(isOnlyUnhealthy(own) ? 'line.unhealthy' : 'line.loss', { name, agents, cause })
}

/** `2 finished, 1 killed` */
function endsText(own: WorkloadContext): string {
  const counts = countBy(own.tally.ended, (task) => stateAt(task, own.cursor) ?? '')
  if (counts.size === 1 && own.state === 'ended')
    return own.phrases.t('all', { count: own.tally.ended.length, state: stateText(own, [...counts.keys()].join()) })
  return own.phrases.words.series(
    [...counts].map(([state, count]) => own.phrases.t('counted', { count, state: stateText(own, state) })),
  )
}

/** Events that are worth a sentence even when all went well in the end. */
function mishaps({ phrases, events, ledger }: WorkloadContext): readonly string[] {
  return ['resend', 'destroyed', 'sigkill', 'orphan'].flatMap((name) => {
    const { task, at, status } = events.find(({ kind }) => kind === name) ?? {}
    if (!task || at === undefined) return []
    const sent = task.statuses.find(({ state }) => state === status?.state)?.messages[0] ?? at
    if (name === 'resend' && ledger.ms(at) - ledger.ms(sent) < NOTABLE_MS) return []
    const params = {
      what: phrases.subject([task]),
      agents: task.agent,
      time: phrases.time(ledger.ms(at) - ledger.ms(sent)),
    }
    return [phrases.sentence(phrases.say(`mishap.${name}`, params))]
  })
}

function stopped(own: WorkloadContext): Parts {
  const { events, phrases, ledger, thread, tally } = own
  const last = events.findLast(({ kind, status }) => kind === 'status' && isTerminal(status?.state ?? ''))
  const remark = last
    ? phrases.t('remark.took', { time: phrases.time(ledger.ms(last.at) - ledger.ms(thread.first)) })
    : ''
  const failed = () => last?.status?.state === 'TASK_FAILED' && quoted(own, last.status)
  return {
    key: tally.wanted === null ? 'gone' : 'stopped',
    outcome: 'stopped',
    remark,
    sentences: () => [failed(), ...mishaps(own)],
  }
}

function countText({ phrases, tally: { serving, wanted } }: WorkloadContext): string {
  return serving > 0 ? phrases.t('remark.running', { running: serving, wanted: wanted ?? 0 }) : ''
}

interface Parts extends Omit<Line, 'title' | 'caption'> {
  /** The key of the title, and its parameters other than the name. */
  readonly key: string
  readonly params?: Readonly<Record<string, string | number>>
  readonly sentences?: () => readonly (string | false)[]
}

function running(own: WorkloadContext): Parts {
  const { phrases, tally, workload, thread, cursor } = own
  const failure = eventsUntil(thread.failures, cursor).at(-1)
  const isJob = workload.id === ''
  const remark = isJob && tally.ended.length > 0 ? endsText(own) : tookText(own)
  const failed = () =>
    failure !== undefined && thread.origin !== 'loss' && phrases.t('tell.failedBefore', { cause: endOf(own, failure) })
  return {
    key: 'running',
    params: { places: phrases.places(tally.running) },
    outcome: 'running',
    remark,
    sentences: () => [failed() || pastWait(own) || (thread.origin !== 'loss' && timeSpent(own)), ...mishaps(own)],
  }
}

function failing(own: WorkloadContext): Parts {
  const { phrases, thread, cursor, workload, ledger, tally } = own
  const cause = () => (tally.serving < (tally.wanted ?? 0) ? diagnoseAt(ledger, workload, cursor) : null)
  const failures = eventsUntil(thread.failures, cursor)
  const last = failures.at(-1) as Event
  const next = (): string | false => {
    const found = cause()
    if (!found?.why) return false
    const { why, facts } = found
    if (why === 'Backoff' && facts['how'] !== 'over')
      return phrases.t('tell.nextLaunch', { at: phrases.moment(Number(facts['untilMs'])) })
    return !/^(?:Backoff|Starting|NoOffers)$/.test(why) && whyText(phrases.words, why, facts, workload.framework)
  }
  const verdict = (): string | false => {
    const { failures: known, facts } = explainAt(ledger, workload, cursor)
    return (known && failureSentences(phrases.words, known, facts)[2]) ?? false
  }
  const sentences = () => [
    quoted(own, last.status as Status),
    isOverLimit(own, last.status as Status) && phrases.t('tell.memoryLimit'),
    phrases.sentence(retriesText(own, thread)),
    next(),
    verdict(),
  ]
  const remark = phrases.t('repeat.failures', { count: failures.length })
  const key = failures.length > (own.tally.wanted ?? 1) ? 'failing' : 'failed'
  return {
    key,
    params: { cause: endOf(own, last) },
    outcome: 'failing',
    why: () => cause()?.why ?? null,
    isTrouble: true,
    remark,
    sentences,
  }
}

function ended(own: WorkloadContext): Parts {
  const states = own.tally.ended.map((task) => stateAt(task, own.cursor))
  const hasFailed = states.some((state) => state === 'TASK_FAILED' || state === 'TASK_ERROR')
  const outcome: Outcome = hasFailed
    ? 'failing'
    : states.every((state) => state === 'TASK_FINISHED')
      ? 'finished'
      : 'stopped'
  const bad = own.events.findLast(
    ({ kind, status }) => kind === 'status' && /FAILED|ERROR|LOST|DROPPED|GONE/.test(status?.state ?? ''),
  )?.status
  const params = { places: own.phrases.places(own.tally.ended), ends: endsText(own) }
  const lastEnd = own.tally.ended.reduce(
    (newest, { ordinals }) => Math.max(newest, until(ordinals, own.cursor).at(-1) ?? 0),
    0,
  )
  const remark = own.phrases.t('remark.ended', { at: own.phrases.moment(own.ledger.ms(lastEnd)) })
  return {
    key: 'ended',
    params,
    outcome,
    remark,
    isTrouble: hasFailed,
    sentences: () => [pastWait(own), bad !== undefined && quoted(own, bad), ...mishaps(own)],
  }
}

/** Whether nothing launches, because the instances that are being killed still fill the app's count. */
function awaitsKill({ tally: { running: up, changing, wanted }, events }: WorkloadContext): boolean {
  const killed = new Set(events.flatMap(({ kind, task }) => (kind === 'kill' ? [task] : [])))
  const isKilled = (task: Task): boolean => killed.has(task)
  const all = [...up, ...changing]
  return all.some(isKilled) && changing.every(isKilled) && instancesOf(all).length === wanted
}

/** Whether the scheduler wants to place an instance, has no offer to answer, and starts none. */
function awaitsOffer({ ledger, thread, workload, tally, cursor }: WorkloadContext): boolean {
  if (tally.changing.length > 0 || hasOpenOffer(thread, cursor)) return false
  const series = seriesOf(ledger, workload)
  const k = series ? ledger.trace.pointAt(series, cursor) : -1
  if (!series || k < 0) return workload.kind === 'job'
  const head = pointHead(ledger.trace, series, k)
  return /"unmatched":[1-9]/.test(head) && head.includes('"delayUntilMs":null')
}

/** Why instances that run do not count yet. */
function pendingCheck({
  ledger,
  phrases,
  thread,
  workload,
  tally,
  cursor,
}: WorkloadContext): readonly (string | false)[] {
  if (workload.kind !== 'app' || tally.running.length <= tally.serving) return []
  const { why, facts } = diagnoseAt(ledger, workload, cursor)
  if (why !== 'Unhealthy' && why !== 'NotReady') return []
  const hasOld = instancesOf(tally.running).length > (tally.wanted ?? 0) && thread.kind === 'change'
  return [whyText(phrases.words, why, facts, workload.framework), hasOld && phrases.t('tell.oldStay')]
}

function launching(own: WorkloadContext): Parts {
  const { phrases, tally, thread } = own
  const part = tally.running.length > 0 && phrases.t('tell.sofar', { places: phrases.places(tally.running) })
  const key = own.isClosed
    ? 'unfinished'
    : awaitsKill(own)
      ? 'awaitsKill'
      : awaitsOffer(own)
        ? 'awaitsOffer'
        : 'launching'
  return { key, remark: countText(own), sentences: () => [part, stillPulling(own, thread), ...pendingCheck(own)] }
}

function partsOf(own: WorkloadContext): Parts {
  const { state, found, phrases, workload, tally } = own
  if (state === 'running') return running(own)
  if (state === 'failing') return failing(own)
  if (state === 'ended') return ended(own)
  if (state === 'stopped') return stopped(own)
  if (state === 'stopping') return { key: 'stopping' }
  if (state !== 'waiting' || !found) return launching(own)
  const remark =
    workload.id === '' && tally.ended.length > 0
      ? phrases.words.series([countText(own), endsText(own)].filter(Boolean))
      : countText(own)
  return {
    key: 'waiting',
    params: { why: shortWhy(phrases, found, workload) },
    outcome: 'waiting',
    why: () => found.why,
    isTrouble: true,
    remark,
  }
}

/** `isClosed`: a later chapter has taken over the workload. */
export function workloadLine(context: Context, thread: Thread, isClosed: boolean): Line {
  const { ledger, phrases, cursor } = context
  const workload = thread.workload as Workload
  const standing = standingAt(ledger, thread, cursor)
  const own: WorkloadContext = {
    ...context,
    ...standing,
    thread,
    workload,
    isClosed,
    events: eventsUntil(thread.events, cursor),
  }
  const { key, params = {}, sentences = () => [], ...rest } = partsOf(own)
  const before = beginning(own)
  const spec = ledger.frameworks.get(workload.framework)
  const isOneOfMany =
    spec?.kind === 'batch' &&
    workload.kind === 'job' &&
    (thread.action ? spec.tasks.length > 0 : spec.tasks.length > workload.specs.length)
  const name = isOneOfMany
    ? phrases.t('jobOf', { scheduler: phrases.name(workload), job: phrases.cut(workload.specs.map(({ id }) => id)) })
    : phrases.name(workload)
  const statement = phrases.say(`line.${key}`, { ...params, name })
  const joined =
    before === null
      ? statement
      : phrases.paragraph([before, phrases.say(`line.${key}`, { ...params, name: phrases.t('it') })])
  const isEarly = standing.state === 'asked' || (standing.state === 'launching' && isOnlyUnhealthy(own))
  const title = before !== null && isEarly ? before : joined
  const caption = () =>
    key === 'waiting' ? waitCaption(context, workload) : phrases.caption(isEarly ? title : statement, ...sentences())
  return { ...rest, title, caption, isMoving: !standing.isStable }
}
