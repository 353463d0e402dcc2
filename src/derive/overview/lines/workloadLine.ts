/**
 * Words the summary (line) of an Overview chapter about an app, a process or a job (`topic`): what began the chapter,
 * and the workload's state. Each state has a function that returns its `Parts` of the text.
 */
import type { Task } from '../../history/types.ts'
import { whyText } from '../../text/whyText.ts'
import type { ChapterFacts } from '../chapter.ts'
import { type Context, diagnoseAt, eventsOf, eventsUntil } from '../context.ts'
import { causeIn, countsAt, NO_COUNTS, runningTasks, stepOf } from '../facts.ts'
import { instancesOf } from '../phrases.ts'
import { quoted } from '../rows/endings.ts'
import { stillPulling } from '../rows/taskRows.ts'
import { endOf, rootOf } from '../scan/scan.ts'
import type { ChapterLog, Topic } from '../scan/types.ts'
import { presentObstacle } from '../waits.ts'
import { labelOf, openingOf } from './beginning.ts'
import { failing, lossOf } from './failures.ts'
import type { Line, Parts } from './line.ts'
import { running } from './running.ts'
import { endsOf, endsText, mishaps, placedTasks, tasksIn } from './tasks.ts'
import { leastServing, oldServesText, oldServing, progressText, versionInFocus } from './versions.ts'
import { waiting } from './waiting.ts'
import { shortWhy } from './why.ts'
import { statusAt, type WorkloadContext } from './workloadStatus.ts'

/** Of a message of more than 100 characters a caption quotes only the end, which has the cause. Its row has all of it. */
const LONG_QUOTATION = /“(?=[^”]{100})[^”]*? ([^”]{1,60})”/

function stopped(own: WorkloadContext): Parts {
  const { phrases, scan, chapter, counts, moment, topic, cursor } = own
  const steps = topic.tasks.flatMap((task) => stepOf(task, cursor) ?? [])
  const last = steps.findLast((step) => step.state === 'ended' && step.ordinal >= chapter.first)
  const isLeft = steps.some((step) => step.state !== 'ended')
  const state = isLeft ? 'leftRunning' : counts.presence === 'present' ? 'stopped' : 'gone'
  const failed = last?.state === 'ended' && last.end.status === 'TASK_FAILED' && { ...last.end, state: last.end.status }
  return {
    result: phrases.t(`brief.${state}`),
    statement: (name) => phrases.t(`line.${state}`, { name }),
    outcome: 'stopped',
    remark: last && !isLeft ? phrases.t('remark.took', { time: phrases.time(moment.at - scan.ms(chapter.first)) }) : '',
    sentences: () => [failed && quoted(own, failed), ...mishaps(own)],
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
    result: params.ends,
    statement: (name) => phrases.t(isWhole ? 'line.ended' : 'line.noTasksLeft', { name, ...params }),
    headline: (name) => phrases.t('head.ended', { name }),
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
  if (own.isOver) return awaitsKill ? 'notKilled' : 'unfinished'
  if (rootOf(chapter).action?.do === 'restartProcess') return 'restarting'
  const isAccepted = ({ accepted, steps }: Task): boolean =>
    accepted >= chapter.first && accepted <= cursor && (steps[0]?.ordinal ?? Infinity) > cursor
  if (counts.running >= counts.wanted || topic.tasks.some(isAccepted)) return 'launching'
  if (tasksIn(own, 'launching', 'checking').length > 0) return 'launching'
  if (tasksIn(own, 'unhealthy').some((task) => !isKilled(task))) return 'failsCheck'
  return awaitsKill ? 'awaitsKill' : 'awaitsOffer'
}

function launching(own: WorkloadContext): Parts {
  const { scan, phrases, chapter, topic, cursor, moment, isOver } = own
  const key = launchKey(own)
  const obstacle = key === 'awaitsOffer' ? presentObstacle(scan, topic, moment) : null
  const why = obstacle && shortWhy(phrases, obstacle, topic)
  const statement = (name: string): string =>
    why ? phrases.t('line.waiting', { name, why }) : phrases.t(`line.${key}`, { name })
  const sentences = () => {
    const tasks = runningTasks(topic, cursor)
    const part = tasks.length > 0 && phrases.t('tell.sofar', { places: phrases.places(tasks) })
    return isOver ? [] : [part, stillPulling(own, chapter), ...pendingCheck(own)]
  }
  const remark = progressText(own)
  if (!why) return { statement, result: remark || phrases.t(`brief.${key}`), remark, sentences }
  const headline = (name: string): string => phrases.t('head.waiting', { name })
  return { statement, headline, result: phrases.t('brief.waiting', { why }), remark, sentences }
}

function partsOf(own: WorkloadContext): Parts {
  const { state, found, phrases } = own
  if (state === 'running') return running(own)
  if (state === 'failing') return failing(own)
  if (state === 'ended') return ended(own)
  if (state === 'stopped') return stopped(own)
  if (state === 'stopping')
    return { result: phrases.t('brief.stopping'), statement: (name) => phrases.t('line.stopping', { name }) }
  if (!found) return launching(own)
  const parts = waiting(own, found)
  return { ...parts, remark: phrases.words.series([parts.remark ?? '', endsText(own)].filter(Boolean)) }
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

function factsOf(own: WorkloadContext): ChapterFacts {
  const { counts, chapter, cursor } = own
  return {
    wanted: counts.wanted,
    agents: instancesOf(placedTasks(own)).map(({ agent }) => agent),
    oldServing: instancesOf(oldServing(own)).length,
    leastServing: leastServing(own),
    setbacks: eventsUntil(chapter.failures, cursor).length + eventsUntil(chapter.losses, cursor).length,
  }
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
  const { statement, headline = statement, lead = () => [], sentences = () => [], ...rest } = partsOf(own)
  const before = openingOf(own)
  const number = versionInFocus(own)
  const name = nameOf(own, number)
  const isUnhealthy =
    state === 'launching' && tasksIn(own, 'unhealthy').some((task) => !causeIn(stepOf(task, own.cursor)))
  // The title is only the opening sentence (`before`) while there is nothing to add to the request or the loss.
  const isEarly =
    before !== null && (state === 'asked' || ((isUnhealthy || state === 'failing') && chapter.origin === 'loss'))
  // A loss names the framework, whose other jobs may have ended differently or still run.
  const isOneJob =
    topic.kind === 'job' && chapter.origin === 'loss' && state === 'ended' && name !== phrases.name(topic)
  const subject =
    before === null || isOneJob ? name : number === null ? phrases.t('it') : phrases.t('version', { number })
  const old = state === 'failing' || state === 'waiting' ? oldServesText(own) : null
  const title = isEarly ? before : phrases.paragraph([before, statement(subject), old].filter((part) => part !== null))
  const caption = () => {
    if (state === 'asked') return phrases.caption(phrases.t('head.asked', { name }))
    const loss = chapter.origin === 'loss' && state !== 'failing' ? lossOf(own) : null
    const [first = '', ...others] = [
      ...lead(),
      ...sentences().flatMap((one) => (one ? one.replace(LONG_QUOTATION, '“… $1”') : [])),
    ]
    const context = [loss?.sentence ?? '', old === null ? '' : phrases.sentence(old)]
    const text = isUnhealthy && chapter.origin === 'loss' ? phrases.t('head.notServing', { name }) : headline(name)
    return phrases.caption(text, first, ...context, ...others)
  }
  return {
    ...rest,
    get label() {
      return labelOf(own, nameOf(own, null))
    },
    result: state === 'asked' || (isEarly && state !== 'failing') ? '' : rest.result,
    isResultTrouble: rest.isTrouble ?? false,
    title,
    toMs: moment.at,
    caption,
    details: sentences,
    facts: () => factsOf(own),
    isMoving: !isOver,
  }
}
