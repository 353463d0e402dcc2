/** Words the summary (line) of an Overview chapter that ends with all instances of its app or job running. */
import type { Task } from '../../history/types.ts'
import { eventsUntil } from '../context.ts'
import { causeIn } from '../facts.ts'
import { instancesOf } from '../phrases.ts'
import { quoted } from '../rows/endings.ts'
import { rootOf } from '../scan/scan.ts'
import { failureRounds } from '../waits.ts'
import { failureText, lossStep } from './failures.ts'
import { launchedTasks, launchTime } from './launchTime.ts'
import type { Parts } from './line.ts'
import { returnedText, undeliveredKills } from './outages.ts'
import { endsText, mishaps, placedTasks } from './tasks.ts'
import { replacementSentences } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** What became of the instances that a chapter has lost; null if it tells no loss. */
function replacement(own: WorkloadContext): Pick<Parts, 'statement' | 'result'> | null {
  const { phrases, chapter, topic, cursor } = own
  const losses = eventsUntil(chapter.losses, cursor)
  const launched = launchedTasks(own)
  const isLossOnly = chapter.origin === 'loss' || chapter.events[0]?.task !== undefined
  if (!topic.id || !isLossOnly || chapter.root || launched.length === 0) return null
  const isMemory = chapter.action && losses.some((loss) => causeIn(lossStep(own, loss)) === 'memory')
  const params = { agents: phrases.agents(launched.map(({ agent }) => agent)), count: instancesOf(launched).length }
  const statement = (): string => phrases.t(isMemory ? 'line.killedForMemory' : 'line.replaced', params)
  return { statement, result: phrases.t('brief.replaced', params) }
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
  if (action?.do === 'restartProcess' && !hasLaunched) return hasRestarted ? 'restarted' : 'keepsRunning'
  // An action on a task may have no effect on it, as a kill that cannot be delivered.
  if ((action && first?.task && !hasLaunched) || action?.do === 'reloadProcess') return 'keepsRunning'
  const hasLost = origin === 'loss' || losses.some(({ at }) => at <= cursor)
  return hasLost && topic.id !== '' ? 'runningAgain' : 'running'
}

/** How far a reload has come. It changes no state of a task, so that its chapter ends before it has arrived. */
function reloadText({ phrases, chapter, events }: WorkloadContext): string | false {
  const agents = events.flatMap(({ kind, task }) => (kind === 'daemonReloads' && task ? [task.agent] : []))
  if (chapter.action?.do !== 'reloadProcess') return false
  return agents.length > 0
    ? phrases.t('tell.reloaded', { agents: phrases.agents(agents) })
    : phrases.t('tell.notReloaded')
}

/** `3 instances on agent-1.`, or `3 instances: 2 on agent-1, 1 on agent-2.` */
function placesSentence({ phrases, topic }: WorkloadContext, tasks: readonly Task[]): string {
  const places = phrases.places(tasks)
  const all = phrases.t(topic.id ? 'instances' : 'tasks', { count: instancesOf(tasks).length })
  return phrases.t(places.includes(all) ? 'tell.places' : 'tell.placesOfAll', { all, places })
}

export function running(own: WorkloadContext): Parts {
  const { phrases, chapter, cursor } = own
  const failure = eventsUntil(chapter.failures, cursor).at(-1)
  const loss = chapter.action ? eventsUntil(chapter.losses, cursor).at(-1) : undefined
  const step = loss && lossStep(own, loss)
  const key = runningKey(own)
  const undelivered = undeliveredKills(own)
  const shown = placedTasks(own)
  const places = phrases.places(shown)
  const sentences = () => [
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
    ...replacementSentences(own),
  ]
  const took = launchTime(own)
  const lead = () => [placesSentence(own, shown), sentences().filter(Boolean).length < 2 && (took?.sentence() ?? false)]
  const headline = (name: string): string => phrases.t(`head.now.${key}`, { name })
  const common = { outcome: 'running', headline, lead, sentences } as const
  if (failureRounds(chapter, cursor, 2).length > 1) {
    const count = eventsUntil(chapter.failures, cursor).length
    const statement = (name: string): string => phrases.t('line.relaunched', { name, places })
    return {
      ...common,
      statement,
      result: phrases.t('brief.relaunched', { count }),
      remark: phrases.t('remark.times', { count }),
    }
  }
  const agents = phrases.agents(launchedTasks(own).map(({ agent }) => agent))
  const launched =
    took && (chapter.root ? phrases.t('brief.runningOn', { agents }) : phrases.t('brief.running', { time: took.time }))
  const unchanged =
    key === 'restarted' ? phrases.t('brief.restarted') : phrases.t('brief.count', { count: own.counts.running })
  return {
    ...common,
    statement: (name) => phrases.t(`line.${key}`, { name, places }),
    result: undelivered?.remark ?? launched ?? unchanged,
    ...replacement(own),
    remark: undelivered?.remark ?? (endsText(own) || (took?.remark ?? '')),
  }
}
