/** What the lines of a workload say about its tasks, whatever its state. */
import type { Task } from '../../history/types.ts'
import { runningTasks, stepOf } from '../facts.ts'
import { countBy } from '../phrases.ts'
import { stateText } from '../rows/endings.ts'
import { NOTABLE_MS } from './launchTime.ts'
import type { WorkloadContext } from './workloadStatus.ts'

const MISHAPS = ['resend', 'destroyed', 'sigkill', 'orphan'] as const

export function tasksIn({ topic, cursor }: WorkloadContext, ...states: readonly string[]): readonly Task[] {
  return topic.tasks.filter((task) => states.includes(stepOf(task, cursor)?.state ?? ''))
}

/** The tasks whose places a line names: without those that have died unnoticed, unless all have. */
export function placedTasks({ topic, cursor }: WorkloadContext): readonly Task[] {
  const all = runningTasks(topic, cursor)
  const alive = all.filter((task) => stepOf(task, cursor)?.discrepancy !== 'dead')
  return alive.length > 0 ? alive : all
}

export function endsOf(own: WorkloadContext) {
  return own.topic.tasks.flatMap((task) => {
    const step = stepOf(task, own.cursor)
    return step?.state === 'ended' ? [step.end] : []
  })
}

/** `2 finished, 1 killed`, for a job. */
export function endsText(own: WorkloadContext): string {
  const { phrases, topic, state } = own
  const counts = [...countBy(topic.id ? [] : endsOf(own), ({ status }) => stateText(own, status))]
  const key = counts.length === 1 && state === 'ended' ? 'all' : 'counted'
  return phrases.words.series(counts.map(([name, count]) => phrases.t(key, { count, state: name })))
}

/** Events that are worth a sentence even when all went well in the end. */
export function mishaps({ phrases, events, scan, cursor }: WorkloadContext): readonly string[] {
  // The executor of BCS reports its state periodically. Those are new updates, not the agent's retries.
  const isFromExecutor = (at: number): boolean => scan.trace.stepOf(at) === 9
  return MISHAPS.flatMap((name) => {
    const { task, at, status } =
      events.find((one) => one.kind === name && !(name === 'resend' && isFromExecutor(one.at))) ?? {}
    if (!task || at === undefined) return []
    const same = scan.logOf(task).statuses.filter(({ state }) => state === status?.state)
    const forwarded = same.findLast(({ messages: [first = at, second = at] }) => second < at && isFromExecutor(first))
    const hops = (forwarded ?? same[0])?.messages ?? []
    const [sent = at] = hops
    const ms = scan.ms(at) - scan.ms(sent)
    if (name === 'resend' && (ms < NOTABLE_MS || at > cursor)) return []
    const params = { what: phrases.subject([task]), agents: task.agent, time: phrases.time(ms) }
    const isLost = hops.some((hop) => scan.trace.typeOf(Math.max(hop, scan.trace.fate[hop] as number)) === 'lost')
    return [phrases.sentence(phrases.t(isLost ? 'mishap.lostUpdate' : `mishap.${name}`, params))]
  })
}
