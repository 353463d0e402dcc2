/**
 * A master with scripted peers: `say(at, who, name, body)` makes a peer send a message. Peers answer pings, but
 * acknowledge nothing by themselves. Bodies may be functions of the data that the peer has received.
 */
import { devolve } from '#model/dialects.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Offer } from '#model/messages/objects.ts'
import { MASTER_ENTRIES } from '#model/messages/master.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { ActionDefinition, Api, ClusterDefinition, Definition, SimEvent } from '../../kernel/definition.ts'
import { Run } from '../../kernel/run.ts'
import { setupMachine, defineComponent } from '../define.ts'
import { MASTER_ACTIONS } from './actions.ts'
import { MASTER_DEFINITIONS, masterProcess } from './master.ts'
import { MASTER_INVARIANTS } from './invariants.ts'

/** Data that a peer has received. */
export interface Heard {
  frameworkId: string
  slaveId: string
  offers: Offer[]
  readonly messages: { readonly name: string; readonly body: unknown }[]
}

const peerMachine = setupMachine<Record<'say' | 'hear' | 'answerPing', unknown>>().createMachine({
  id: 'peer',
  context: {},
  on: {
    say: { actions: 'say' },
    PingSlaveMessage: { actions: 'answerPing' },
    '*': { actions: 'hear' },
  },
})

/** Restores the ids from disk, as agents and schedulers do. */
function remember({ data, disk }: Api<Heard>): void {
  if (data.slaveId === '') data.slaveId = (disk['slaveId'] as string | undefined) ?? ''
  if (data.frameworkId === '') data.frameworkId = (disk['frameworkId'] as string | undefined) ?? ''
}

function hear(api: Api<Heard>, event: SimEvent): void {
  const { data } = api
  const body = event.body as Record<string, unknown>
  data.messages.push({ name: event.type, body })
  if (typeof body?.['frameworkId'] === 'string') data.frameworkId = body['frameworkId']
  if (event.type.startsWith('Slave')) data.slaveId = body['slaveId'] as string
  if (event.type === 'ResourceOffersMessage' || event.type === 'OFFERS')
    data.offers.push(...devolve<{ offers: Offer[] }>(body as { offers: Offer[] }).offers)
  api.disk['slaveId'] = data.slaveId
  api.disk['frameworkId'] = data.frameworkId
}

function say(api: Api<Heard>, event: SimEvent): void {
  remember(api)
  const body = event['says']
  const made: unknown = typeof body === 'function' ? (body as (heard: Heard) => unknown)(api.data) : body
  api.send('master', event['name'] as string, made)
}

const PEER: Definition = defineComponent<Api<Heard>>({
  kind: 'peer',
  machine: peerMachine,
  data: () => ({ frameworkId: '', slaveId: '', offers: [], messages: [] }),
  effects: {
    say,
    hear,
    answerPing: (api, event) => api.send(event.from ?? '', 'PongSlaveMessage', {}),
  },
})

export interface Say {
  readonly at: number
  readonly who: string
  readonly name: string
  readonly body: object | ((heard: Heard) => object)
}

export interface Plan {
  /** Keys of the scenario document; agents and frameworks may be given by id only. */
  readonly agents?: readonly (string | object)[]
  readonly frameworks?: readonly string[]
  readonly roles?: object
  readonly master?: object
  readonly latencyMs?: readonly [number, number]
  readonly seed?: number
  readonly says?: readonly Say[]
  /** Actions of operators, and crashes. */
  readonly actions?: readonly object[]
  /** Processes to end, which simulates a crash of the peer. */
  readonly ends?: readonly { readonly at: number; readonly process: string }[]
  /** Processes to start again. */
  readonly starts?: readonly { readonly at: number; readonly process: string; readonly id?: string }[]
  readonly untilMs: number
}

function scenarioOf(plan: Plan): Scenario {
  const agents = (plan.agents ?? ['a1']).map((agent) =>
    typeof agent === 'string' ? { id: agent, resources: 'cpus:4;mem:4096' } : agent,
  )
  const parsed = parseScenario({
    version: 1,
    seed: plan.seed ?? 1,
    network: { latencyMs: plan.latencyMs ?? [1, 1] },
    agents,
    frameworks: (plan.frameworks ?? ['f']).map((id) => ({ id, kind: 'batch', tasks: [] })),
    ...(plan.roles ? { roles: plan.roles } : {}),
    master: { zkSessionTimeoutMs: 1, ...plan.master },
    ...(plan.actions ? { actions: plan.actions } : {}),
    untilMs: plan.untilMs,
  })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const own = [
    ...(plan.says ?? []).map(({ at, who, name, body }) => ({ atMs: at, do: 'say', who, name, says: body })),
    ...(plan.ends ?? []).map(({ at, process }) => ({ atMs: at, do: 'end', process })),
    ...(plan.starts ?? []).map(({ at, process, id }) => ({ atMs: at, do: 'start', process, id })),
  ] as unknown as Action[]
  const actions = [...parsed.value.actions, ...own].sort((a, b) => a.atMs - b.atMs)
  return { ...parsed.value, actions }
}

function peers(id: string, process: string) {
  return { process, host: process, members: [{ kind: 'peer', id, input: null }] }
}

const entries = new Map(MASTER_ENTRIES.map((entry) => [`${entry.name}|${entry.from}|${entry.to}`, entry]))

type PeerAction = Readonly<Record<'who' | 'name' | 'says' | 'process', string>> & { readonly id?: string }

/** Actions that make the peers follow the plan. */
const PEER_ACTIONS: Readonly<Record<string, ActionDefinition<PeerAction>>> = {
  say: {
    whyNot: () => null,
    perform: (api, { who, name, says }) => void api.sendEvent(who, { type: 'say', name, says }),
  },
  end: { whyNot: () => null, perform: (api, { process }) => api.endProcess(process) },
  start: { whyNot: () => null, perform: (api, { process, id }) => api.startProcess(peers(id ?? process, process)) },
}

const CLUSTER: ClusterDefinition = {
  definitions: new Map([...MASTER_DEFINITIONS, PEER].map((definition) => [definition.kind, definition])),
  entry: (name, from, to) => entries.get(`${name}|${from}|${to}`),
  boot: (scenario) => [
    { ...masterProcess(scenario), startAtMs: 0 },
    ...scenario.agents.map(({ id }) => ({ ...peers(id, id), startAtMs: 0 })),
    ...scenario.frameworks.map(({ id }) => ({ ...peers(`driver:${id}`, id), startAtMs: 0 })),
  ],
  actions: { ...MASTER_ACTIONS, ...PEER_ACTIONS },
  invariants: MASTER_INVARIANTS,
}

export interface Played {
  readonly records: readonly TraceRecord[]
  /** One line per message between processes: `at from > to NAME detail`. */
  readonly lines: readonly string[]
  readonly trace: TraceStore
}

/** Runs the plan, checks the invariants after every event, and throws if one is broken. */
export function play(plan: Plan): Played {
  const run = Run.start(scenarioOf(plan), CLUSTER, { checkEvery: 1 })
  run.advance({ untilMs: plan.untilMs })
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  const broken = records.filter((record) => record.type === 'broken')
  if (broken.length > 0) throw new Error(JSON.stringify(broken))
  return { records, lines: records.flatMap(lineOf), trace }
}

function lineOf(record: TraceRecord): string[] {
  if (record.type !== 'sent' || record.to === 'allocator' || record.from === 'allocator') return []
  return [`${record.at} ${record.from} > ${record.to} ${record.name}${detail(record.body)}`]
}

/** Details that distinguish messages of one name. */
function detail(body: unknown): string {
  const { offers, update, status, message, offerId, taskId, task } = body as Record<string, unknown>
  if (Array.isArray(offers))
    return ` ${(offers as Offer[]).map(({ id, hostname, resources }) => `${id.slice(id.lastIndexOf('-') + 1)} ${hostname} ${resources}`).join(' | ')}`
  const reported = (update as { status: MessageBodies['UPDATE']['status'] } | undefined)?.status ?? status
  if (typeof reported === 'object' && reported !== null) {
    const { taskId: id, state, reason, uuid } = reported as MessageBodies['UPDATE']['status']
    return ` ${id} ${state}${reason === undefined ? '' : ` ${reason}`}${uuid === undefined ? '' : ' uuid'}`
  }
  if (typeof offerId === 'string') return ` ${offerId.slice(offerId.lastIndexOf('-') + 1)}`
  if (typeof message === 'string') return ` ${message}`
  const id = taskId ?? (task as { taskId?: string } | undefined)?.taskId
  return typeof id === 'string' ? ` ${id}` : ''
}

const AGENT_CAPABILITIES = ['MULTI_ROLE', 'HIERARCHICAL_ROLE', 'RESERVATION_REFINEMENT']

export function agentInfo(
  id: string,
  slaveId?: string,
  resources = 'cpus:4;mem:4096',
): MessageBodies['RegisterSlaveMessage']['slave'] {
  const info = { hostname: id, port: 5051, resources, attributes: {}, checkpoint: true }
  return slaveId === undefined ? info : { ...info, id: slaveId }
}

export function registerAgent(at: number, id = 'a1', resources?: string): Say {
  const body: MessageBodies['RegisterSlaveMessage'] = {
    slave: agentInfo(id, undefined, resources),
    version: '1.12.0',
    agentCapabilities: AGENT_CAPABILITIES,
  }
  return { at, who: id, name: 'RegisterSlaveMessage', body }
}

export function reregisterAgent(
  at: number,
  id: string,
  report: (heard: Heard) => Partial<MessageBodies['ReregisterSlaveMessage']> = () => ({}),
): Say {
  return {
    at,
    who: id,
    name: 'ReregisterSlaveMessage',
    body: (heard) => ({
      slave: agentInfo(id, heard.slaveId),
      tasks: [],
      executorInfos: [],
      frameworks: [],
      completedFrameworks: [],
      version: '1.12.0',
      agentCapabilities: AGENT_CAPABILITIES,
      ...report(heard),
    }),
  }
}

export function frameworkInfo(name: string, more: object = {}): MessageBodies['SUBSCRIBE']['frameworkInfo'] {
  return {
    user: 'root',
    name,
    failoverTimeout: 0,
    checkpoint: true,
    roles: ['*'],
    hostname: name,
    capabilities: ['MULTI_ROLE'],
    ...more,
  }
}

export function subscribe(at: number, name = 'f', more: object = {}, force: boolean | null = false): Say {
  const body = { frameworkInfo: frameworkInfo(name, more), suppressedRoles: [] }
  return { at, who: `driver:${name}`, name: 'SUBSCRIBE', body: force === null ? body : { ...body, force } }
}

export function accept(at: number, name: string, tasks: readonly { id: string; resources: string }[], refuse = 5): Say {
  return {
    at,
    who: `driver:${name}`,
    name: 'ACCEPT',
    body: ({ frameworkId, offers }) => {
      const offer = offers.at(-1)
      const taskInfos = tasks.map(({ id, resources }) => ({
        name: id,
        taskId: id,
        slaveId: offer?.slaveId,
        resources,
        command: { shell: true, value: 'sleep 1' },
      }))
      const operations = [{ type: 'LAUNCH', taskInfos }]
      return { frameworkId, offerIds: [offer?.id], operations, filters: { refuseSeconds: refuse } }
    },
  }
}

export function decline(at: number, name = 'f', refuseSeconds = 5): Say {
  return {
    at,
    who: `driver:${name}`,
    name: 'DECLINE',
    body: ({ frameworkId, offers }) => ({ frameworkId, offerIds: [offers.at(-1)?.id], filters: { refuseSeconds } }),
  }
}

/** A status update as the agent forwards it. */
export function update(at: number, agent: string, task: string, state: string, uuid: string, latest = state): Say {
  return {
    at,
    who: agent,
    name: 'StatusUpdateMessage',
    body: ({ slaveId, messages }) => {
      const frameworkId = frameworkOf(messages, task)
      const status = { taskId: task, state, source: 'SOURCE_EXECUTOR', slaveId, timestamp: 0, uuid }
      return { update: { frameworkId, slaveId, status, timestamp: 0, uuid, latestState: latest }, pid: agent }
    },
  }
}

/** Framework id in the message that launched a task on the agent. */
function frameworkOf(messages: Heard['messages'], task: string): string {
  for (const { name, body } of messages) {
    if (name === 'RunTaskMessage' && (body as MessageBodies['RunTaskMessage']).task.taskId === task)
      return (body as MessageBodies['RunTaskMessage']).frameworkId
  }
  return ''
}

export function acknowledge(at: number, name: string, task: string, uuid: string): Say {
  return {
    at,
    who: `driver:${name}`,
    name: 'ACKNOWLEDGE',
    body: ({ frameworkId, offers }) => ({ frameworkId, agentId: offers.at(-1)?.slaveId, taskId: task, uuid }),
  }
}

/** A call with the framework's id and the given properties. */
export function calls(at: number, name: string, call: string, more: object = {}): Say {
  return { at, who: `driver:${name}`, name: call, body: ({ frameworkId }) => ({ frameworkId, ...more }) }
}

/** A report of all tasks launched on the agent, in a given state. */
export const reports =
  (state = 'TASK_RUNNING', more: object = {}) =>
  ({ messages, slaveId }: Heard) => {
    const run = messages.flatMap(({ name, body }) => (name === 'RunTaskMessage' ? [body] : [])) as {
      framework: { id: string }
      task: { taskId: string; name: string }
    }[]
    return {
      frameworks: run.map(({ framework }) => framework as never),
      tasks: run.map(({ framework, task: { taskId, name } }) => {
        const ids = { name, taskId, frameworkId: framework.id, slaveId }
        return { ...ids, state, resources: 'cpus:1;mem:64', ...more }
      }),
    }
  }

/** The message that an agent sends after each registration. */
export const updateSlave = (at: number, who = 'a1'): Say => ({
  at,
  who,
  name: 'UpdateSlaveMessage',
  body: ({ slaveId }) => ({ slaveId, updateOversubscribedResources: false }),
})

/** SUBSCRIBE with the framework id that was received before. */
export function subscribeAgain(at: number, name = 'f', more: object = {}, force = false): Say {
  const { who, body } = subscribe(at, name, more, force)
  const { frameworkInfo: info, ...rest } = body as { frameworkInfo: object }
  return {
    at,
    who,
    name: 'SUBSCRIBE',
    body: ({ frameworkId }) => ({ ...rest, frameworkInfo: { ...info, id: frameworkId } }),
  }
}
