/** The simulated user's HTTP client. It subscribes to each Marathon's event stream and sends the user's requests. */
import { agentWithHostname, hostnamesAt } from '#model/marathon/hostnames.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Api, Definition, Effects, ProcessPlan } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { SECOND_SUFFIX } from '../schedulerInstances.ts'
import { clientMachine, connectionMachine, type ConnectionInput } from './machine.ts'
import { requestFor } from './requests.ts'

const CLIENT = 'client'

/** Time without a response after which the client looks up the scheduler again. The value is ours. */
const RETRY_MS = 1000

interface ClientData {
  /** The scheduler instance that was last found running, by framework. */
  readonly addresses: Map<string, string>
}

type ClientApi = Api<ClientData, SentBy['client']>

function connectionOf(framework: string): string {
  return `${CLIENT}/connection:${framework}`
}

/** Framework of a scheduler instance: `marathon~2`, the second instance after a failover, belongs to `marathon`. */
function frameworkOf(component: string): string {
  return component.endsWith(SECOND_SUFFIX) ? component.slice(0, -SECOND_SUFFIX.length) : component
}

/** The framework's leader, or null if none runs. Source: docs/reference/launch-steps.md#example-resources. */
function leadingInstance(api: ClientApi, framework: string): string | null {
  return [framework + SECOND_SUFFIX, framework].find((component) => api.isUp(component)) ?? null
}

const on = receiver<ClientApi, 'client'>()

export const CLIENT_EFFECTS = {
  spawnConnections: (api) => {
    for (const { id: framework, kind } of api.scenario.frameworks)
      if (kind === 'marathon') api.spawn('client/connection', connectionOf(framework), { framework })
  },
  sendRequest: (api, event) => {
    const framework = event['framework'] as string
    const { name, body } = requestFor(event)
    api.send(api.data.addresses.get(framework) ?? framework, name, body)
  },
  /** Passes the responses to the client's own two requests to their connection. Others are for the user. */
  passToConnection: on('200', (api, event) => {
    const { request } = event.body
    const connection = connectionOf(frameworkOf(event.from ?? ''))
    if (request === 'GET /v2/info') api.sendEvent(connection, { type: 'found' })
    if (request === 'GET /v2/events') api.sendEvent(connection, { type: 'attached' })
  }),
  /** Records a task's state as the client sees it. */
  recordTaskState: on('status_update_event', (api, event) => {
    const { taskId, taskStatus, host } = event.body
    const framework = frameworkOf(event.from ?? '')
    const agent = agentWithHostname(hostnamesAt(api.scenario, api.now), host)
    api.recordTask({ framework, task: taskId, agent, state: taskStatus, seenBy: 'client', reason: null })
  }),
  connectionLost: (api, event) => {
    api.sendEvent(connectionOf(frameworkOf(event.peer ?? '')), { type: 'lost' })
  },
} satisfies Effects<ClientApi>

export const CONNECTION_EFFECTS = {
  requestInfo: (api) => {
    const { framework } = api.context as ConnectionInput
    const address = leadingInstance(api, framework)
    if (address === null) return
    api.data.addresses.set(framework, address)
    api.send(address, 'GET /v2/info', { path: '/v2/info' })
  },
  openStream: (api) => {
    const address = api.data.addresses.get((api.context as ConnectionInput).framework)
    if (address === undefined) return
    api.link(address)
    api.send(address, 'GET /v2/events', { path: '/v2/events' })
  },
  startRetryTimer: (api) => api.startTimer('connectRetry', RETRY_MS, { type: 'connectRetry' }, { isBackground: true }),
  cancelRetryTimer: (api) => api.cancelTimer('connectRetry'),
} satisfies Effects<ClientApi>

export const CLIENT_DEFINITIONS: readonly Definition[] = [
  defineComponent<ClientApi>({
    kind: 'client',
    machine: clientMachine,
    data: () => ({ addresses: new Map() }),
    effects: CLIENT_EFFECTS,
  }),
  defineComponent<ClientApi>({ kind: 'client/connection', machine: connectionMachine, effects: CONNECTION_EFFECTS }),
]

/** The client's process, or null if the scenario has no framework with a client. It starts with the first scheduler. */
export function clientProcess(scenario: Scenario): (ProcessPlan & { readonly startAtMs: number }) | null {
  const starts = scenario.frameworks.flatMap(({ kind, startAtMs }) =>
    kind === 'marathon' || kind === 'bcs' ? [startAtMs] : [],
  )
  if (starts.length === 0) return null
  const members = [{ kind: 'client', id: CLIENT, input: null }]
  return { process: CLIENT, host: CLIENT, members, startAtMs: Math.min(...starts) }
}
