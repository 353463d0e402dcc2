/**
 * Splits a log into strands, by which `matching.ts` compares a real cluster's recording with a simulated run. A strand
 * has the messages from one actor to another about one topic, such as `agent → master about task shop/t1`. Their order
 * does not depend on latencies, whereas the order across strands does.
 * `side` is one of the two logs. `side.names` translates its ids to the simulation's, so that strand names match.
 */
import { pushTo } from '#base/collections.ts'
import { compareText } from '#base/naturalOrder.ts'
import { agentAtEitherEnd, executorKey, taskKey } from './nameIndex.ts'
import type { ComparedLog } from './names.ts'
import { isOffers, type Actor, type LoggedEvent, type LoggedOffer } from './eventLog.ts'

/** A logged message, or one offer of a message with several. */
export interface StrandItem {
  readonly event: LoggedEvent
  readonly offer: LoggedOffer | null
  readonly topic: string
  /** `SENDER → RECEIVER about TOPIC`. */
  readonly strand: string
  /** The compared content of the message, such as `StatusUpdateMessage TASK_RUNNING`. */
  readonly signature: string
  /** Name, roles and state. A recording may omit whole kinds, which are then not compared. */
  readonly messageKind: string
}

/** Messages of an event log by strand, each sorted by time of sending. */
export function strandsOf(side: ComparedLog): ReadonlyMap<string, readonly StrandItem[]> {
  const strands = new Map<string, StrandItem[]>()
  for (const event of side.log.items) {
    if (event.kind !== 'message') continue
    for (const item of strandItemsOf(side, event)) pushTo(strands, item.strand, item)
  }
  return new Map([...strands].map(([strand, list]) => [strand, withSortedBursts(list)]))
}

function strandItemsOf(side: ComparedLog, event: LoggedEvent): readonly StrandItem[] {
  const topic = topicOf(side, event)
  const actorText = (actor: Actor): string => `${actor.role}${schedulerSuffix(side, actor, event.framework)}`
  const strand = `${actorText(event.from)} → ${actorText(event.to)} about ${topic}`
  const { name, from, to, state, acknowledges } = event
  const messageKind = [name, from.role, to.role, state ?? '', acknowledges ?? ''].join('|')
  const signature = signatureOf(side, event)
  const whole = { event, offer: null, topic, strand, signature, messageKind }
  if (isOffers(event))
    return event.offers.map((offer) => ({
      ...whole,
      offer,
      signature: `${signature} ${offer.role} ${offer.resources}`,
    }))
  // A DECLINE of several offers counts as one DECLINE for each.
  const copies = name === 'DECLINE' ? Math.max(1, event.offerIds.length) : 1
  return Array.from({ length: copies }, () => ({ ...whole }))
}

/** `(2)` for a framework's second scheduler, after a failover. Empty unless both logs can tell schedulers apart. */
function schedulerSuffix({ index, names }: ComparedLog, { role, id }: Actor, framework: string | null): string {
  if (role !== 'framework' || !names.distinguishesSchedulers || framework === null) return ''
  const position = index.schedulersByFramework.get(framework)?.indexOf(id) ?? 0
  return position > 0 ? `(${position + 1})` : ''
}

function taskTopic({ names }: ComparedLog, framework: string | null, task: string): string {
  return framework === null ? `task /${task}` : `task ${names.framework(framework)}/${names.task(framework, task)}`
}

/** A command executor has its task's topic; others are numbered from 1 within their framework (0: unknown). */
function executorTopic(side: ComparedLog, event: LoggedEvent): string | null {
  const key = executorKey(event)
  if (key === null) return null
  const framework = event.framework ?? side.index.frameworkByExecutorKey.get(key) ?? null
  if (framework === null) return 'executor /0'
  const id = event.executor ?? ''
  if (side.index.tasksByFramework.get(framework)?.includes(id)) return taskTopic(side, framework, id)
  const executors = side.index.executorsByFramework.get(framework) ?? []
  return `executor ${side.names.framework(framework)}/${executors.indexOf(key) + 1}`
}

function agentTopic({ names }: ComparedLog, event: LoggedEvent): string | null {
  const agent = agentAtEitherEnd(event)
  const isPing = event.from.role === 'observer' || event.to.role === 'observer'
  return agent === null ? null : `${isPing ? 'ping' : 'agent'} ${names.agent(agent)}`
}

function topicOf(side: ComparedLog, event: LoggedEvent): string {
  const { framework, task } = event
  if (task !== null) return taskTopic(side, framework, task)
  const executor = executorTopic(side, event)
  if (executor !== null) return executor
  const agent = agentTopic(side, event)
  if (framework === null) return agent ?? 'cluster'
  const frameworkTopic = `${event.name === 'HEARTBEAT' ? 'heartbeats of ' : ''}framework ${side.names.framework(framework)}`
  return agent === null ? frameworkTopic : `${frameworkTopic} on ${agent}`
}

/** `on AGENT` if a message about a task involves another agent than the one that launched the task; else empty. */
function unexpectedAgentText(side: ComparedLog, event: LoggedEvent): string {
  const agent = agentAtEitherEnd(event)
  const id = event.task ?? event.executor
  if (agent === null || id === null) return ''
  const launchAgent = side.index.agentByTaskKey.get(taskKey(event.framework, id))
  return launchAgent === undefined || launchAgent === agent ? '' : `on ${side.names.agent(agent)}`
}

const MESSAGES_WITH_RESOURCES: ReadonlySet<string> = new Set(['RegisterSlaveMessage', 'RunTaskMessage'])

function launchText(side: ComparedLog, { framework, launches }: LoggedEvent): string {
  const texts = launches.map(({ task, resources }) => {
    const taskName = framework === null ? task : side.names.task(framework, task)
    return `${taskName} ${resources}`
  })
  return texts.sort().join(', ')
}

function signatureOf(side: ComparedLog, event: LoggedEvent): string {
  const { name, state, reason, source, acknowledges, refuseMs, resources, detail } = event
  const parts = [
    name,
    state,
    reason,
    source,
    acknowledges === null ? null : `of ${acknowledges}`,
    refuseMs === null ? null : `refuse ${refuseMs} ms`,
    MESSAGES_WITH_RESOURCES.has(name) ? resources : null,
    launchText(side, event),
    name === 'LostSlaveMessage' && event.agent !== null ? side.names.agent(event.agent) : null,
    detail,
    unexpectedAgentText(side, event),
  ]
  return parts.filter((part) => part !== null && part !== '').join(' ')
}

/**
 * Mesos shuffles the agents for offers, so offers and answers in quick succession (a burst) have a random order, and
 * we sort them before comparing. The gap allows for a pause of a busy machine.
 */
const MAX_BURST_GAP_MS = 150
const SHUFFLED: ReadonlySet<string> = new Set(['ResourceOffersMessage', 'OFFERS', 'ACCEPT', 'DECLINE'])

function inBurst(before: StrandItem, next: StrandItem): boolean {
  if (!SHUFFLED.has(before.event.name) || !SHUFFLED.has(next.event.name)) return false
  return next.event.at - before.event.at <= MAX_BURST_GAP_MS
}

/** Splits a list between all neighbours that do not belong together. */
export function groupAdjacent<T>(list: readonly T[], belongTogether: (before: T, next: T) => boolean): T[][] {
  const starts = list.flatMap((item, k) => (k > 0 && belongTogether(list[k - 1] as T, item) ? [] : k))
  return starts.map((start, k) => list.slice(start, starts[k + 1]))
}

function withSortedBursts(list: readonly StrandItem[]): readonly StrandItem[] {
  return groupAdjacent(list, inBurst).flatMap((burst) => burst.sort((a, b) => compareText(a.signature, b.signature)))
}
