/**
 * Puts typed facts into words. These functions see the fact and not the run, so the test of truth, which checks every
 * field of a fact, covers every figure in them. The long and the short forms of a statement come from one call.
 */
import { isOrdinary, oldServingCount, versionsBeforeRollback } from '#model/headcount.ts'
import { isTerminal } from '#model/taskState.ts'
import type { EndedTasks } from '#facts/history/endedTasks.ts'
import type { Instances, Progress } from '#facts/history/instances.ts'
import type { Task } from '#facts/history/types.ts'
import { awaitsReplacement, countText, type Status } from '../../text/censusText.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { endReasonText, mesosStateText } from '../endWording.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { LostTasks } from '../lostTasks.ts'
import type { Phrases } from '../../text/phrases.ts'
import { briefCauseText, shortCauseText } from '../../text/shortCauseText.ts'

export type RunningManner = 'running' | 'runningAgain' | 'keepsRunning' | 'restarted'

/** "/web is running", "/web is running: 2 on agent-1, 1 on agent-2", "3 instances: 2 on agent-1, 1 on agent-2." */
export function runningWords(phrases: Phrases, { tasks }: Instances, manner: RunningManner) {
  const places = phrases.placement(tasks)
  const headline = (name: string): string => phrases.t(`line.${manner}`, { name })
  const total = phrases.t(tasks[0]?.app ? 'instances' : 'tasks', { count: instanceCount(tasks) })
  // `places` is either "3 instances on agent-1" or "2 on agent-1, 1 on agent-2". Only the second form needs the total.
  const sentence = phrases.sentence(places.includes(total) ? places : phrases.withDetail(total, places))
  return { headline, statement: (name: string) => phrases.withDetail(headline(name), places), sentence }
}

/** "A new instance is running on agent-2", "replaced on agent-2". */
export function replacementWords(phrases: Phrases, { tasks }: Instances) {
  const params = { agents: phrases.agentsOf(tasks), count: instanceCount(tasks) }
  return {
    statement: () => phrases.t('line.replaced', params),
    title: phrases.t('line.replacedOf', { ...params, name: phrases.appOf(tasks[0]) }),
    result: phrases.t('brief.replaced', params),
  }
}

/** "waiting: no agent has 3 CPUs free", "/web is waiting". Without a `tense`, the result is the cause alone. */
export function waitingWords(phrases: Phrases, status: Status, cause: Diagnosis, tense: 'waiting' | 'waited' | null) {
  const why = shortCauseText(phrases, cause, { framework: status.framework ?? '' })
  // An exercise must not give away that a check is the cause.
  const check = !phrases.words.hidesCauses && (cause.why === 'Unhealthy' || cause.why === 'NotReady') && cause.why
  const checkKey = check && (cause.facts.check === 'fails' ? 'head.notServing' : (`head.${check}` as const))
  const key = waitKeyOf(phrases, status, cause)
  const count = status.groups.find(({ kind }) => kind === 'cutOff')?.count ?? 1
  const isRunning = key === 'head.hangs' || key === 'line.serving'
  const resultOf = (text: string): string =>
    text && tense && key !== 'line.serving' ? phrases.t(`brief.${tense}`, { why: text }) : text
  return {
    // The chapter's rows already show a wait for a check, so the result is the progress: "1 of 3 serving".
    result: check ? progressText(phrases, status) : resultOf(why),
    shortResult: resultOf(briefCauseText(phrases, cause)),
    statement: (name: string) =>
      isRunning ? phrases.t('line.hangs', { name, why }) : phrases.withDetail(phrases.t(key, { name, count }), why),
    headline: (name: string) => phrases.t((key === 'head.waiting' && checkKey) || key, { name, count }),
  }
}

/** The caption beside it has the full count, so an upgrade without progress says only that. */
function progressText(phrases: Phrases, status: Status): string {
  const { serving: running, wanted } = status
  if (isOrdinary(status)) return phrases.t('brief.serving', { running, wanted })
  const isNoneNew = running > 0 && running <= wanted && oldServingCount(status) === running
  const isRollback = versionsBeforeRollback(status).length > 0
  return isNoneNew && !isRollback ? phrases.t('brief.noneNew', { running, wanted }) : countText(phrases.words, status)
}

/** An app with all its instances serving is not simply "waiting". */
function waitKeyOf(phrases: Phrases, status: Status, cause: Diagnosis) {
  const { serving, wanted } = status
  if (cause.facts.how === 'stuck' && wanted > 0) return 'head.hangs'
  if (serving - oldServingCount(status) < wanted) return 'head.waiting'
  if (cause.why === 'SchedulerGone') return 'line.unmanaged'
  if (wanted === 0 || oldServingCount(status) > 0 || phrases.words.hidesCauses) return 'head.waiting'
  return awaitsReplacement(status, cause) ? 'line.awaitsReplacement' : 'line.serving'
}

/** "4 failures: exited with code 1", "/web keeps failing: exited with code 1 (4 failures)". */
export function failingWords(phrases: Phrases, { tasks: { length: count }, why }: LostTasks, hasFailedAgain: boolean) {
  // An app must run forever, so a clean exit is a failure too.
  if (why.cause === 'finished')
    return {
      result: phrases.t('brief.finishes', { count }),
      statement: (name: string) => phrases.t('line.finishes', { name }),
      remark: phrases.t('remark.times', { count }),
    }
  const cause = endReasonText(phrases, why)
  const headline = (name: string): string => phrases.t(hasFailedAgain ? 'line.failing' : 'line.failed', { name })
  return {
    result: phrases.t('brief.failures', { count, cause }),
    statement: (name: string) => phrases.withDetail(headline(name), cause),
    headline,
    remark: phrases.t('repeat.failures', { count }),
  }
}

/** "/web loses 2 instances on agent-1", and the same with its cause. Instances that `areRunning` are not lost yet. */
export function lossWords(phrases: Phrases, name: string, { tasks, why }: LostTasks, areRunning: boolean) {
  // Launches that were sent to a dead host are lost with it, although they never ran.
  const started = tasks.filter(({ processChanges: [start] }) => start && start.atMs <= why.atMs)
  const hasLaunches = started.length > 0 && (why.cause === 'unreachable' || why.cause === 'lost')
  const launches = hasLaunches ? instanceCount(tasks) - instanceCount(started) : 0
  const count = instanceCount(tasks)
  const what = phrases.t(why.task.app ? 'instances' : 'tasks', { count: count - launches })
  const params = { name, what, agents: phrases.agentsOf(launches > 0 ? started : tasks) }
  const isUnhealthy = why.cause === 'unhealthy' || (areRunning && why.cause === 'health')
  const outlives = ({ processChanges }: Task): boolean =>
    processChanges.findLast(({ atMs }) => atMs <= why.atMs)?.isAlive === true
  const lossKey = why.cause === 'unreachable' && started.length > 0 && started.every(outlives) ? 'lostContact' : 'loss'
  const loss = phrases.t(isUnhealthy ? 'line.unhealthy' : areRunning ? 'line.mustStop' : `line.${lossKey}`, params)
  const label = launches > 0 ? phrases.t('line.lossAndLaunches', { loss, count: launches }) : loss
  return { label, sentence: isUnhealthy ? label : phrases.withDetail(label, endReasonText(phrases, why, count)) }
}

/** "2 finished, 1 killed", or "all finished" if `areAll` and they have one state. */
export function endCountsText(phrases: Phrases, ends: readonly Instances[], areAll = false): string {
  const key = areAll && ends.length === 1 ? 'all' : 'counted'
  return phrases.words.series(
    ends.map(({ tasks, state }) => phrases.t(key, { count: tasks.length, state: mesosStateText(phrases, state) })),
  )
}

/** "For 69 s, /cache had 4 processes instead of 2." */
export function duplicatesText(phrases: Phrases, { tasks, fromMs, toMs, goal: { wanted } }: Progress): string {
  const params = { name: phrases.appOf(tasks[0]), count: instanceCount(tasks), wanted }
  return phrases.t('tell.hadSurplus', { ...params, time: phrases.duration(toMs - fromMs) })
}

/** What a fault has done to the tasks of its agent: "2 tasks die with the agent", "its 2 tasks die". */
export function fateWords(phrases: Phrases, { kind, tasks }: Instances | EndedTasks, isHostGroup: boolean) {
  const [key, count] = [kind === 'ended' ? 'dead' : 'keepRunning', tasks.length] as const
  if (isHostGroup) {
    const params = { count, agents: phrases.agentsOf(tasks) }
    return { text: phrases.t(`result.${key}.hosts`, params), brief: phrases.t(`brief.${key}.hosts`, params) }
  }
  return { text: phrases.t(`result.${key}`, { count }), brief: phrases.t(`brief.${key}`, { count }) }
}

function subjectParams(phrases: Phrases, { tasks }: Instances | EndedTasks) {
  const [count, app] = [instanceCount(tasks), phrases.appOf(tasks[0])]
  const who = count === 1 && app ? phrases.t('instancesOf', { count, name: app }) : phrases.tasksAsSubject(tasks)
  return { who, count, tasks: phrases.t('tasks', { count: tasks.length }) }
}

/** "2 instances of /web are unreachable", "2 tasks unreachable". */
export function stateWords(phrases: Phrases, fact: Instances) {
  const params = { ...subjectParams(phrases, fact), state: mesosStateText(phrases, fact.state) }
  // Some ends have a verb of their own, such as "fails".
  const ownText = isTerminal(fact.state) && phrases.tOrEmpty(`result.${fact.state}`, params)
  // Without their agents, the running instances would pass for all that the app has.
  const key = fact.state === 'TASK_RUNNING' ? 'result.tasksOn' : 'result.tasks'
  const text = ownText || phrases.t(key, { ...params, agents: phrases.agentsOf(fact.tasks) })
  return { text, brief: phrases.t('brief.tasks', params) }
}

/** "Marathon learns that 2 instances of /web had ended by 20 s" */
export function earlierEndWords(phrases: Phrases, fact: EndedTasks, hasSchedulerHeard: boolean) {
  const listener = hasSchedulerHeard ? phrases.framework(fact.tasks[0]?.framework ?? '') : phrases.t('master')
  const params = { ...subjectParams(phrases, fact), listener, at: phrases.timestamp(fact.toMs) }
  const text = phrases.t(fact.fromMs === fact.toMs ? 'result.endedAt' : 'result.endedBy', params)
  return { text, brief: text }
}
