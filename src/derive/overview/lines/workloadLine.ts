/** The line of a chapter about an app, a process or a job: what began it, and how the workload stands at its `toMs`. */
import type { Task } from '../../history/types.ts'
import { whyText } from '../../text/whyText.ts'
import { type Context, diagnoseAt, eventsOf, eventsUntil } from '../context.ts'
import { causeIn, countsAt, NO_COUNTS, runningTasks, stepOf } from '../facts.ts'
import { countBy, instancesOf } from '../phrases.ts'
import { quoted, stateText } from '../rows/endings.ts'
import { stillPulling } from '../rows/taskRows.ts'
import { endOf, rootOf } from '../scan/scan.ts'
import type { ChapterLog, Topic } from '../scan/types.ts'
import { failureRounds, presentObstacle } from '../waits.ts'
import { actionText } from './actionText.ts'
import { failing, failureText, lossStep, lossText } from './failures.ts'
import { launchedTasks, NOTABLE_MS, tookText } from './launchTime.ts'
import type { Line, Parts } from './line.ts'
import { returnedText, undeliveredKills } from './outages.ts'
import { oldServesText, progressText, replacementSentences, versionInFocus } from './versions.ts'
import { waitCaption, waitKey } from './waitCaption.ts'
import { shortWhy } from './why.ts'
import { statusAt, type WorkloadContext } from './workloadStatus.ts'

const MISHAPS = ['resend', 'destroyed', 'sigkill', 'orphan'] as const

function tasksIn({ topic, cursor }: WorkloadContext, ...states: readonly string[]): readonly Task[] {
  return topic.tasks.filter((task) => states.includes(stepOf(task, cursor)?.state ?? ''))
}

function endsOf(own: WorkloadContext) {
  return own.topic.tasks.flatMap((task) => {
    const step = stepOf(task, own.cursor)
    return step?.state === 'ended' ? [step.end] : []
  })
}

/** `2 finished, 1 killed`, for a job. */
function endsText(own: WorkloadContext): string {
  const { phrases, topic, state } = own
  const counts = [...countBy(topic.id ? [] : endsOf(own), ({ status }) => stateText(own, status))]
  const key = counts.length === 1 && state === 'ended' ? 'all' : 'counted'
  return phrases.words.series(counts.map(([name, count]) => phrases.t(key, { count, state: name })))
}

/** Events that are worth a sentence even when all went well in the end. */
function mishaps({ phrases, events, scan, cursor }: WorkloadContext): readonly string[] {
  return MISHAPS.flatMap((name) => {
    const { task, at, status } = events.find(({ kind }) => kind === name) ?? {}
    if (!task || at === undefined) return []
    const sent = scan.logOf(task).statuses.find(({ state }) => state === status?.state)?.messages[0] ?? at
    const ms = scan.ms(at) - scan.ms(sent)
    if (name === 'resend' && (ms < NOTABLE_MS || at > cursor)) return []
    const params = { what: phrases.subject([task]), agents: task.agent, time: phrases.time(ms) }
    return [phrases.sentence(phrases.t(`mishap.${name}`, params))]
  })
}

function stopped(own: WorkloadContext): Parts {
  const { phrases, scan, chapter, counts, moment, topic, cursor } = own
  const steps = topic.tasks.flatMap((task) => stepOf(task, cursor) ?? [])
  const last = steps.findLast(({ ordinal, state }) => state === 'ended' && ordinal >= chapter.first)
  const isLeft = steps.some(({ state }) => state !== 'ended')
  const key = isLeft ? 'line.leftRunning' : counts.presence === 'present' ? 'line.stopped' : 'line.gone'
  const failed = last?.state === 'ended' && last.end.status === 'TASK_FAILED' && { ...last.end, state: last.end.status }
  return {
    statement: (name) => phrases.t(key, { name }),
    outcome: 'stopped',
    remark: last && !isLeft ? phrases.t('remark.took', { time: phrases.time(moment.at - scan.ms(chapter.first)) }) : '',
    sentences: () => [failed && quoted(own, failed), ...mishaps(own)],
  }
}

/** What became of the instances that a chapter has lost; null if it tells no loss. */
function replacement(own: WorkloadContext): Parts['statement'] | null {
  const { phrases, chapter, topic, cursor } = own
  const losses = eventsUntil(chapter.losses, cursor)
  const launched = launchedTasks(own)
  const isLossOnly = chapter.origin === 'loss' || chapter.events[0]?.task !== undefined
  if (!topic.id || !isLossOnly || chapter.root || launched.length === 0) return null
  const isMemory = chapter.action && losses.some((loss) => causeIn(lossStep(own, loss)) === 'memory')
  const params = { agents: phrases.agents(launched.map(({ agent }) => agent)), count: instancesOf(launched).length }
  return () => phrases.t(isMemory ? 'line.killedForMemory' : 'line.replaced', params)
}

/** What a workload that runs has been through. */
function runningKey(own: WorkloadContext) {
  const { chapter, topic, cursor, events } = own
  const {
    action,
    origin,
    losses,
    events: [first],
  } = rootOf(chapter)
  const hasLaunched = launchedTasks(own).length > 0
  const hasRestarted = events.some(({ kind, at }) => kind === 'daemonStarts' && at <= cursor)
  if (action?.do === 'restartProcess' && !hasLaunched) return hasRestarted ? 'line.restarted' : 'line.keepsRunning'
  // An action on a task may have no effect on it, as a kill that cannot be delivered.
  if ((action && first?.task && !hasLaunched) || action?.do === 'reloadProcess') return 'line.keepsRunning'
  const hasLost = origin === 'loss' || losses.some(({ at }) => at <= cursor)
  return hasLost && topic.id !== '' ? 'line.runsAgain' : 'line.running'
}

/** How far a reload has come. It changes no state of a task, so that its chapter ends before it has arrived. */
function reloadText({ phrases, chapter, events }: WorkloadContext): string | false {
  const agents = events.flatMap(({ kind, task }) => (kind === 'daemonReloads' && task ? [task.agent] : []))
  if (chapter.action?.do !== 'reloadProcess') return false
  return agents.length > 0
    ? phrases.t('tell.reloaded', { agents: phrases.agents(agents) })
    : phrases.t('tell.notReloaded')
}

function running(own: WorkloadContext): Parts {
  const { phrases, topic, chapter, cursor } = own
  const failure = eventsUntil(chapter.failures, cursor).at(-1)
  const loss = chapter.action ? eventsUntil(chapter.losses, cursor).at(-1) : undefined
  const step = loss && lossStep(own, loss)
  const key = runningKey(own)
  const undelivered = undeliveredKills(own)
  const alive = runningTasks(topic, cursor).filter((task) => stepOf(task, cursor)?.discrepancy !== 'dead')
  const places = phrases.places(alive.length > 0 ? alive : runningTasks(topic, cursor))
  const sentences = () => [
    ...replacementSentences(own),
    reloadText(own),
    undelivered !== null && undelivered.sentence,
    returnedText(own),
    failure && chapter.origin !== 'loss'
      ? phrases.t('tell.failedBefore', { cause: failureText(own, failure) })
      : step?.state === 'ended' &&
        !step.end.planned &&
        step.end.status !== 'TASK_KILLED' &&
        quoted(own, { ...step.end, state: step.end.status }),
    ...mishaps(own),
  ]
  if (failureRounds(chapter, cursor, 2).length > 1) {
    const remark = phrases.t('remark.times', { count: eventsUntil(chapter.failures, cursor).length })
    return {
      statement: (name) => phrases.t('line.relaunched', { name, places }),
      outcome: 'running',
      remark,
      sentences,
    }
  }
  return {
    statement: replacement(own) ?? ((name) => phrases.t(key, { name, places })),
    outcome: 'running',
    remark: undelivered?.remark ?? (endsText(own) || tookText(own)),
    sentences,
  }
}

function ended(own: WorkloadContext): Parts {
  const { phrases, chapter, moment } = own
  const ends = endsOf(own)
  const hasFailed = ends.some(({ status }) => status === 'TASK_FAILED' || status === 'TASK_ERROR')
  const bad = ends.findLast(({ planned }) => !planned)
  const isWhole = chapter.events.some(({ kind }) => kind === 'accept') && !chapter.root
  const params = { places: phrases.places(tasksIn(own, 'ended')), ends: endsText(own) }
  return {
    statement: (name) => phrases.t(isWhole ? 'line.ended' : 'line.noTasksLeft', { name, ...params }),
    outcome: hasFailed ? 'failing' : ends.every(({ cause }) => cause === 'finished') ? 'finished' : 'stopped',
    remark: isWhole ? phrases.t('remark.ended', { at: phrases.moment(moment.at) }) : '',
    isTrouble: hasFailed,
    sentences: () => [bad !== undefined && quoted(own, { ...bad, state: bad.status }), ...mishaps(own)],
  }
}

/** Why instances that run do not count yet. */
function pendingCheck(own: WorkloadContext): readonly (string | false)[] {
  const { scan, phrases, topic, counts, moment } = own
  if (topic.kind !== 'app' || tasksIn(own, 'checking', 'unhealthy').length === 0) return []
  const { why, facts } = diagnoseAt(scan, topic, moment)
  if (why !== 'Unhealthy' && why !== 'NotReady') return []
  return [whyText(phrases.words, why, facts, topic.framework), counts.old > 0 && phrases.t('tell.oldStay')]
}

/** What a workload that lacks instances is busy with. */
function launchKey(own: WorkloadContext) {
  const { chapter, topic, cursor, counts } = own
  const isKilled = (task: Task): boolean => causeIn(stepOf(task, cursor)) !== null
  const live = tasksIn(own, 'running', 'unhealthy', 'stopping')
  // Instances that are being killed may still fill the count, so that nothing is launched.
  const awaitsKill = live.some(isKilled) && instancesOf(live).length === counts.wanted
  if (own.isOver) return awaitsKill && chapter.kind === 'kill' ? 'line.notKilled' : 'line.unfinished'
  if (rootOf(chapter).action?.do === 'restartProcess') return 'line.restarting'
  const isAccepted = ({ accepted, steps }: Task): boolean =>
    accepted >= chapter.first && accepted <= cursor && (steps[0]?.ordinal ?? Infinity) > cursor
  if (counts.running >= counts.wanted || topic.tasks.some(isAccepted)) return 'line.launching'
  if (tasksIn(own, 'launching', 'checking').length > 0) return 'line.launching'
  return awaitsKill ? 'line.awaitsKill' : 'line.awaitsOffer'
}

function launching(own: WorkloadContext): Parts {
  const { scan, phrases, chapter, topic, cursor, moment, isOver } = own
  const key = launchKey(own)
  const obstacle = key === 'line.awaitsOffer' ? presentObstacle(scan, topic, moment) : null
  const statement = (name: string): string =>
    obstacle ? phrases.t('line.waiting', { name, why: shortWhy(phrases, obstacle, topic) }) : phrases.t(key, { name })
  const sentences = () => {
    const tasks = runningTasks(topic, cursor)
    const part = tasks.length > 0 && phrases.t('tell.sofar', { places: phrases.places(tasks) })
    return isOver ? [] : [part, stillPulling(own, chapter), ...pendingCheck(own)]
  }
  return { statement, remark: progressText(own), sentences }
}

function partsOf(own: WorkloadContext): Parts {
  const { state, found, phrases, topic } = own
  if (state === 'running') return running(own)
  if (state === 'failing') return failing(own)
  if (state === 'ended') return ended(own)
  if (state === 'stopped') return stopped(own)
  if (state === 'stopping') return { statement: (name) => phrases.t('line.stopping', { name }) }
  if (!found) return launching(own)
  return {
    statement: (name) => phrases.t(waitKey(own), { name, why: shortWhy(phrases, found, topic) }),
    outcome: 'waiting',
    why: () => found.why,
    isTrouble: true,
    remark: phrases.words.series([progressText(own), endsText(own)].filter(Boolean)),
  }
}

/** What began a chapter other than a launch: the action, or the loss. */
function beginning(own: WorkloadContext): string | null {
  const { chapter, state } = own
  if (chapter.action && chapter.kind !== 'launch') return actionText(own, chapter)
  return chapter.origin === 'loss' && (state !== 'failing' || failureRounds(chapter, own.cursor, 2).length < 2)
    ? lossText(own)
    : null
}

/** `/web`, `Version 2 of /web`, or for one of several jobs `Job a of batch`. */
function nameOf({ phrases, scan, topic, chapter }: WorkloadContext, number: number | null): string {
  const name = phrases.name(topic)
  if (number !== null) return phrases.t('versionOf', { number, name })
  const spec = scan.frameworks.get(topic.framework)
  const others = spec?.kind === 'batch' ? spec.tasks.length - (rootOf(chapter).action ? 0 : topic.parts.length) : 0
  if (topic.kind !== 'job' || others <= 0) return name
  return phrases.t('jobOf', { scheduler: name, job: phrases.cut(topic.parts.map((part) => part.spec.id)) })
}

export function workloadLine({ scan, phrases, cursor }: Context, chapter: ChapterLog): Line {
  const topic = chapter.topic as Topic
  const status = statusAt(scan, chapter, cursor)
  const { state, moment } = status
  const isOver = endOf(chapter, cursor) !== null
  const counts = countsAt(topic, moment.ordinal) ?? NO_COUNTS
  const events = eventsOf(chapter, cursor)
  const own: WorkloadContext = {
    ...status,
    scan,
    phrases,
    cursor: moment.ordinal,
    chapter,
    topic,
    counts,
    isOver,
    events,
  }
  const { statement, sentences = () => [], ...rest } = partsOf(own)
  const before = beginning(own)
  const number = versionInFocus(own)
  const name = nameOf(own, number)
  const isUnhealthy =
    state === 'launching' && tasksIn(own, 'unhealthy').some((task) => !causeIn(stepOf(task, own.cursor)))
  const isEarly =
    before !== null && (state === 'asked' || ((isUnhealthy || state === 'failing') && chapter.origin === 'loss'))
  const subject = before === null ? name : number === null ? phrases.t('it') : phrases.t('version', { number })
  const old = state === 'failing' || state === 'waiting' ? oldServesText(own) : null
  const title = isEarly ? before : phrases.paragraph([before, statement(subject), old].filter((part) => part !== null))
  const caption = () => {
    if (state === 'waiting') return waitCaption(own, name, old)
    // These statements mean little without the action or the loss before them.
    const isResult = state === 'running' && (topic.kind === 'process' || replacement(own) !== null)
    const isWhole = isEarly || isResult
    return phrases.caption(
      isWhole ? title : phrases.paragraph([statement(name), old].filter((part) => part !== null)),
      ...sentences(),
    )
  }
  return { ...rest, title, toMs: moment.at, caption, isMoving: !isOver }
}
