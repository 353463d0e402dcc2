/**
 * Splits a log into strands. A strand contains the messages from one actor to another about one topic (a task, an
 * executor, a framework's offers, an agent's registration). Causes determine its order, independently of latencies; the
 * order across strands is random. `matching.ts` compares a real cluster's recording with a simulated run strand by
 * strand. A `ComparedLog` is one of the two logs, with `names` that translate its ids to those of the simulation.
 */
import { pushTo } from '#base/collections.ts'
import { compareText } from '#base/naturalOrder.ts'
import { agentEndpoint, executorKey, type Components, type ComparedLog } from './names.ts'
import { isOffers, type Actor, type LoggedEvent, type LoggedOffer } from './eventLog.ts'

/** A logged message, or one offer of a message with several. */
export interface StrandItem {
  readonly item: LoggedEvent
  readonly offer: LoggedOffer | null
  readonly strand: string
  /** Equal in both logs for corresponding items. */
  readonly key: string
  /** Kind of message, used to detect which kinds a shortened recording contains. */
  readonly messageKind: string
}

/** Number of a framework's process, if both logs have several. */
function instanceSuffix({ components, names }: ComparedLog, { role, id }: Actor, framework: string | null): string {
  if (role !== 'framework' || !names.distinguishesInstances || framework === null) return ''
  const index = components.instances.get(framework)?.indexOf(id) ?? 0
  return index > 0 ? `(${index + 1})` : ''
}

function route(side: ComparedLog, item: LoggedEvent): string {
  const { from, to, framework } = item
  const end = (actor: Actor): string => `${actor.role}${instanceSuffix(side, actor, framework)}`
  return `${end(from)} → ${end(to)}`
}

function taskTopic({ names }: ComparedLog, framework: string | null, task: string): string {
  const frameworkName = framework === null ? '' : names.framework(framework)
  return `task ${frameworkName}/${framework === null ? task : names.task(framework, task)}`
}

/** A command executor has its task's topic; others are numbered from 1 within their framework (0: unknown). */
function executorTopic(side: ComparedLog, item: LoggedEvent): string | null {
  const key = executorKey(item)
  if (key === null) return null
  const owner = item.framework ?? side.components.executorFrameworks.get(key) ?? null
  const id = item.executor ?? ''
  if (owner !== null && side.components.tasks.get(owner)?.includes(id)) return taskTopic(side, owner, id)
  const index = owner === null ? -1 : (side.components.executors.get(owner)?.indexOf(key) ?? -1)
  return `executor ${owner === null ? '' : side.names.framework(owner)}/${index + 1}`
}

function agentTopic({ names }: ComparedLog, { from, to }: LoggedEvent): string | null {
  const agent = [from, to].find(({ role }) => role === 'agent')
  if (!agent) return null
  const observed = [from, to].some(({ role }) => role === 'observer')
  return `${observed ? 'ping' : 'agent'} ${names.agent(agent.id)}`
}

function topicOf(side: ComparedLog, item: LoggedEvent): string {
  const { framework, task } = item
  if (task !== null) return taskTopic(side, framework, task)
  const executor = executorTopic(side, item)
  if (executor !== null) return executor
  const agent = agentTopic(side, item)
  if (framework === null) return agent ?? 'cluster'
  const frameworkTopic = `${item.name === 'HEARTBEAT' ? 'heartbeats of ' : ''}framework ${side.names.framework(framework)}`
  return agent === null ? frameworkTopic : `${frameworkTopic} on ${agent}`
}

/** `on AGENT` if a message about a task involves another agent than the one that launched the task; else empty. */
function unexpectedAgentText(side: ComparedLog, item: LoggedEvent): string {
  const agent = agentEndpoint(item)
  const id = item.task ?? item.executor
  if (agent === null || id === null) return ''
  const launchAgent = side.components.taskAgents.get(`${item.framework ?? ''}/${id}`)
  return launchAgent === undefined || launchAgent === agent ? '' : `on ${side.names.agent(agent)}`
}

const NAMED_RESOURCES: ReadonlySet<string> = new Set(['RegisterSlaveMessage', 'RunTaskMessage'])

function launchText(side: ComparedLog, { framework, launches }: LoggedEvent): string {
  const texts = launches.map(({ task, resources }) => {
    const taskName = framework === null ? task : side.names.task(framework, task)
    return `${taskName} ${resources}`
  })
  return texts.sort().join(', ')
}

function keyOf(side: ComparedLog, item: LoggedEvent): string {
  const { name, state, reason, source, acknowledges, refuseMs, resources, detail } = item
  const parts = [
    name,
    state,
    reason,
    source,
    acknowledges === null ? null : `of ${acknowledges}`,
    refuseMs === null ? null : `refuse ${refuseMs} ms`,
    NAMED_RESOURCES.has(name) ? resources : null,
    launchText(side, item),
    name === 'LostSlaveMessage' && item.agent !== null ? side.names.agent(item.agent) : null,
    detail,
    unexpectedAgentText(side, item),
  ]
  return parts.filter((part) => part !== null && part !== '').join(' ')
}

function strandItemsOf(side: ComparedLog, item: LoggedEvent): readonly StrandItem[] {
  const strand = `${route(side, item)} about ${topicOf(side, item)}`
  const { name, from, to, state, acknowledges } = item
  const messageKind = [name, from.role, to.role, state ?? '', acknowledges ?? ''].join('|')
  const key = keyOf(side, item)
  if (isOffers(item))
    return item.offers.map((offer) => ({
      item,
      offer,
      strand,
      key: `${key} ${offer.role} ${offer.resources}`,
      messageKind,
    }))
  // A DECLINE of several offers counts as one DECLINE for each.
  const copies = name === 'DECLINE' ? Math.max(1, item.offerIds.length) : 1
  return Array.from({ length: copies }, () => ({ item, offer: null, strand, key, messageKind }))
}

/**
 * Maximum time between messages whose order is random, including a pause of a busy machine: Mesos shuffles the
 * agents for offers, and thus for their answers.
 */
const BURST_MS = 150
const SHUFFLED: ReadonlySet<string> = new Set(['ResourceOffersMessage', 'OFFERS', 'ACCEPT', 'DECLINE'])

function inBurst(before: StrandItem | undefined, next: StrandItem): boolean {
  if (!before || !SHUFFLED.has(before.item.name) || !SHUFFLED.has(next.item.name)) return false
  return next.item.at - before.item.at <= BURST_MS
}

function withSortedBursts(list: readonly StrandItem[]): readonly StrandItem[] {
  const bursts: StrandItem[][] = []
  for (const entry of list) {
    const burst = bursts.at(-1)
    if (burst && inBurst(burst.at(-1), entry)) burst.push(entry)
    else bursts.push([entry])
  }
  return bursts.flatMap((burst) => burst.sort((a, b) => compareText(a.key, b.key)))
}

/** Messages of an event log by strand, each sorted by time of sending. */
export function strandsOf(side: ComparedLog): ReadonlyMap<string, readonly StrandItem[]> {
  const strands = new Map<string, StrandItem[]>()
  for (const item of side.log.items) {
    if (item.kind !== 'message') continue
    for (const entry of strandItemsOf(side, item)) pushTo(strands, entry.strand, entry)
  }
  return new Map([...strands].map(([strand, list]) => [strand, withSortedBursts(list)]))
}

/** Broken links by their two ends. */
export function brokenLinksByEnds(side: ComparedLog): ReadonlyMap<string, readonly LoggedEvent[]> {
  const { components, names } = side
  const linksByEnds = new Map<string, LoggedEvent[]>()
  const idOf = ({ role, id }: Actor, other: Actor): string => {
    if (role === 'agent') return names.agent(id)
    if (role === 'framework') return names.framework(frameworkOf(components, id))
    const executor = executorNamed(side, id, other)
    return role === 'executor' ? executor : role
  }
  for (const item of side.log.items) {
    if (item.kind !== 'broken') continue
    const ends = `${idOf(item.from, item.to)} → ${idOf(item.to, item.from)}`
    pushTo(linksByEnds, ends, item)
  }
  return linksByEnds
}

function frameworkOf({ instances }: Components, process: string): string {
  return [...instances].find(([, list]) => list.includes(process))?.[0] ?? process
}

function executorNamed({ components, names }: ComparedLog, id: string, other: Actor): string {
  const key = `${id}@${other.id}`
  const owner = components.executorFrameworks.get(key)
  if (owner === undefined) return `executor ${id}`
  const isTask = components.tasks.get(owner)?.includes(id) ?? false
  return isTask ? `executor ${names.task(owner, id)}` : `executor ${names.framework(owner)}`
}
