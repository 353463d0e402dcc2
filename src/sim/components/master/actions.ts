/** Users' actions on the master, also through its operator endpoints: when each is possible, and its effect. */
import { errorText } from '#model/errors/text.ts'
import { containsResources, parseResources } from '#model/resources.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { bothSides, type Reservation } from '../operations.ts'
import { agentIds, driverIds } from './addresses.ts'
import type { MasterBooks } from './books.ts'
import { masterProcess } from './definitions.ts'
import type { OPERATOR } from './machines/master.ts'
import { slaveIdBy, tornDown, unusedOf } from './operator.ts'
import { quotaFault } from './quota.ts'
import { staticFault } from './reservations.ts'
import { roleFault } from './roleNames.ts'

type Refusal<A extends ActionName> = (books: MasterBooks, action: ActionOf<A>) => string | null

/** A request to an operator endpoint of the leading master. `refusal` returns the reason for refusing it, or null. */
function operator<A extends (typeof OPERATOR)[number]>(refusal: Refusal<A>): ActionDefinition<ActionOf<A>> {
  return {
    possible: (api, action) => {
      if (!api.processUp('master')) return 'the master is down'
      const state = api.stateOf('master')
      if (state === 'contending') return 'the master does not lead yet: ZooKeeper still knows the one before'
      if (state !== 'leading') return 'the master is still reading its registry'
      return refusal(api.booksOf('master') as MasterBooks, action)
    },
    perform: (api, { atMs: _atMs, do: type, ...keys }) => void api.step('master', { type, ...keys }),
  }
}

function unknownAgent(books: MasterBooks, { agent }: { readonly agent: string }): string | null {
  return slaveIdBy(books, agent) === undefined ? `the master does not know the agent ${agent}` : null
}

/** Possible also while the agent is disconnected: it is deactivated when it returns. */
function deactivationRefusal(books: MasterBooks, action: ActionOf<'deactivateAgent'>): string | null {
  const isOff = books.deactivated.has(slaveIdBy(books, action.agent) ?? '')
  return unknownAgent(books, action) ?? (isOff ? `the agent ${action.agent} is deactivated already` : null)
}

function reactivationRefusal(books: MasterBooks, action: ActionOf<'reactivateAgent'>): string | null {
  const slaveId = slaveIdBy(books, action.agent)
  if (slaveId === undefined) return unknownAgent(books, action)
  if (books.draining.get(slaveId)?.state === 'DRAINING') return `the agent ${action.agent} is draining`
  return books.deactivated.has(slaveId) ? null : `the agent ${action.agent} is not deactivated`
}

function reservationRefusal(books: MasterBooks, action: ActionOf<'reserve' | 'unreserve'>): string | null {
  const agent = books.agentAt.get(action.agent)
  if (!agent) return `the agent ${action.agent} is not registered`
  if (action.role === '*') return "nothing can be reserved for the role '*'"
  const fault = roleFault(action.role)
  if (fault !== null) return fault
  const parsed = parseResources(action.resources)
  if (!parsed.ok) return errorText(parsed.error)
  const type = action.do === 'reserve' ? 'RESERVE' : 'UNRESERVE'
  const operation: Reservation = { type, role: action.role, resources: action.resources }
  if (!containsResources(unusedOf(agent), bothSides(operation).from))
    return `the agent ${action.agent} has not so much that no task uses`
  return staticFault(agent, operation)
}

function teardownRefusal(books: MasterBooks, { framework, frameworkId }: ActionOf<'teardown'>): string | null {
  const isKnown = tornDown(books, { framework, frameworkId }).length > 0
  return isKnown ? null : `the master does not know the framework ${frameworkId ?? framework}`
}

function notScheduled(agent: string): string {
  return `no maintenance of the machine of ${agent} is scheduled`
}

/**
 * State of drivers and agents without a leader. Those in other states keep the old leader until its session expires.
 */
const LEADERLESS = /\.(noMaster|disconnected)$/

/** Starts the master and notifies all components without a leader, unless there is no ZooKeeper. */
function restart(api: ActionApi): void {
  api.startProcess(masterProcess(api.scenario))
  if (api.scenario.master.detector === 'standalone') return
  for (const id of driverIds(api).concat(agentIds(api)))
    if (LEADERLESS.test(api.stateOf(id) ?? '')) api.step(id, { type: 'detected', leader: 'master' })
}

function crash(api: ActionApi): void {
  const { session } = api.booksOf('master') as MasterBooks
  if (api.stateOf('master') !== 'contending') session.diedAt = api.now
  api.endProcess('master')
}

export const MASTER_ACTIONS: ActionTable<(typeof OPERATOR)[number] | 'crashMaster' | 'restartMaster'> = {
  crashMaster: {
    possible: (api) => (api.processUp('master') ? null : 'the master is down'),
    perform: crash,
  },
  restartMaster: {
    possible: (api) => (api.processUp('master') ? 'the master runs already' : null),
    perform: restart,
  },
  teardown: operator(teardownRefusal),
  markAgentGone: operator(unknownAgent),
  deactivateAgent: operator(deactivationRefusal),
  reactivateAgent: operator(reactivationRefusal),
  /** Possible also while the agent is draining: the drain starts again. Source: http.cpp, _drainAgent. */
  drainAgent: operator(unknownAgent),
  scheduleMaintenance: operator(() => null),
  cancelMaintenance: operator(({ machines }, { agent }) => {
    const mode = machines.get(agent)?.mode
    if (mode === undefined) return notScheduled(agent)
    return mode === 'DOWN' ? `the machine of ${agent} is down and cannot be removed from the schedule` : null
  }),
  startMaintenance: operator(({ machines }, { agent }) => {
    const mode = machines.get(agent)?.mode
    return mode === undefined ? notScheduled(agent) : mode === 'DOWN' ? `the machine of ${agent} is down already` : null
  }),
  stopMaintenance: operator(({ machines }, { agent }) =>
    machines.get(agent)?.mode === 'DOWN' ? null : `the machine of ${agent} is not down`,
  ),
  reserve: operator(reservationRefusal),
  unreserve: operator(reservationRefusal),
  setWeight: operator((_, { role, weight }) => roleFault(role) ?? (weight > 0 ? null : 'a weight must be above 0')),
  setQuota: operator(quotaFault),
}
