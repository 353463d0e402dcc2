/**
 * Puts typed facts into words. These functions see the fact and not the run, so the test of truth, which checks every
 * field of a fact, covers every figure in them. The long and the short forms of a statement come from one call.
 */
import { isTerminal } from '#model/taskState.ts'
import type { EndedTasks } from '../../history/endedTasks.ts'
import type { Instances } from '../../history/instances.ts'
import type { Shortfall } from '../../history/service.ts'
import { unique } from '../context.ts'
import { instanceCount } from '../facts.ts'
import type { Phrases } from '../phrases.ts'

export type RunningManner = 'running' | 'runningAgain' | 'keepsRunning' | 'restarted' | 'relaunched'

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
export function replacementWords(phrases: Phrases, { tasks }: Instances, key: 'replaced' | 'killedForMemory') {
  const params = { agents: phrases.agentsOf(tasks), count: instanceCount(tasks) }
  return { statement: () => phrases.t(`line.${key}`, params), result: phrases.t('brief.replaced', params) }
}

/** "Version 1 keeps serving" if none of its instances is missing, and otherwise "2 old instances keep serving". */
export function oldInstancesText(phrases: Phrases, { tasks }: Instances, isWholeVersion: boolean): string {
  if (!isWholeVersion) return phrases.t('line.oldServe', { count: instanceCount(tasks) })
  const numbers = unique(tasks.map(({ version }) => version)).sort((a, b) => a - b)
  const versions = phrases.words.list(numbers.map(String))
  return phrases.t('line.oldVersionServes', { versions, count: numbers.length })
}

/** "For 69 s, /cache had 4 processes instead of 2." */
export function duplicatesText(phrases: Phrases, { tasks, fromMs, toMs }: Instances, wanted: number): string {
  const params = { name: tasks[0]?.app ?? '', count: instanceCount(tasks), wanted }
  return phrases.t('tell.doubled', { ...params, time: phrases.duration(toMs - fromMs) })
}

/** What a fault has done to the tasks of its agent: "2 tasks die with the agent", "its 2 tasks die". */
export function fateWords(phrases: Phrases, { kind, tasks }: Instances | EndedTasks) {
  const [key, count] = [kind === 'ended' ? 'dead' : 'keepRunning', tasks.length] as const
  return { text: phrases.t(`result.${key}`, { count }), brief: phrases.t(`brief.${key}`, { count }) }
}

function subjectParams(phrases: Phrases, { tasks }: Instances | EndedTasks) {
  const [count, app] = [instanceCount(tasks), tasks[0]?.app]
  const who = count === 1 && app ? phrases.t('instancesOf', { count, name: app }) : phrases.tasksAsSubject(tasks)
  return { who, count, tasks: phrases.t('tasks', { count: tasks.length }) }
}

/** "2 instances of /web are unreachable", "2 tasks unreachable". */
export function stateWords(phrases: Phrases, fact: Instances) {
  const params = { ...subjectParams(phrases, fact), state: phrases.tOrEmpty(`state.${fact.state}`) || fact.state }
  // Some ends have a verb of their own, such as "fails".
  const ownText = isTerminal(fact.state) && phrases.tOrEmpty(`result.${fact.state}`, params)
  return { text: ownText || phrases.t('result.tasks', params), brief: phrases.t('brief.tasks', params) }
}

/** "Marathon learns that 2 instances of /web had ended by 20 s" */
export function earlierEndWords(phrases: Phrases, fact: EndedTasks) {
  const scheduler = phrases.framework(fact.tasks[0]?.framework ?? '')
  const params = { ...subjectParams(phrases, fact), scheduler, at: phrases.timestamp(fact.toMs) }
  const text = phrases.t(fact.fromMs === fact.toMs ? 'result.endedAt' : 'result.endedBy', params)
  return { text, brief: text }
}

/** One sentence for all outages of a chapter, or else for all its times with too few instances. Never an empty list. */
export function shortfallsText(phrases: Phrases, name: string, shortfalls: readonly Shortfall[]): string {
  const [first] = shortfalls as [Shortfall]
  const { fewest, expected } = shortfalls.reduce((a, b) => (b.fewest < a.fewest ? b : a))
  const time = phrases.duration(shortfalls.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0))
  const params = { name, time, fewest, expected, count: shortfalls.length, at: phrases.timestamp(first.fromMs) }
  const kind = fewest === 0 ? 'outage' : 'shortfall'
  if (shortfalls.length > 1) return phrases.t(`tell.${kind}.many`, params)
  return phrases.t(first.open ? `tell.${kind}.open` : `tell.${kind}`, params)
}
