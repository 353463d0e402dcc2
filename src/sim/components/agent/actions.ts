/**
 * Implements the scenario actions that a user applies to agents, executors and tasks, such as crashing an agent.
 * `whyNot` returns the reason why an action is impossible right now, or null; `perform` carries it out.
 */
import { refusedAttribute } from '#model/attributes.ts'
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { ActionName, ActionOf, AgentSpec } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable, SimEvent } from '../../kernel/definition.ts'
import { agentProcess } from './agent.ts'
import { orFailLaunch } from './launchActions.ts'
import { findRunningProcess, type NamedTask } from './lookUp.ts'
import { exceedMemory } from './memory.ts'
import { refuseBelowReservations, resourcesChange } from './resourcesFlag.ts'
import { refuseNotRunning } from '../parts/notRunning.ts'

/** Spec of an agent from the scenario, or of one added later. */
function specOf({ scenario }: ActionApi, agent: string): AgentSpec | undefined {
  const added = scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action)] : []))
  return [...scenario.agents, ...added].find(({ id }) => id === agent)
}

function startTimeOf({ scenario }: ActionApi, agent: string): number {
  const addition = scenario.actions.find((action) => action.do === 'addAgent' && action.agent.id === agent)
  return addition?.atMs ?? scenario.agents.find(({ id }) => id === agent)?.startAtMs ?? Infinity
}

const containerOf = (executor: string): string => `container:${executor}`

/** Converts `ID@AGENT` to `AGENT/executor:ID`, the state machine with which the agent tracks that executor. */
function machineOf(executor: string): string {
  const at = executor.lastIndexOf('@')
  return `${executor.slice(at + 1)}/executor:${executor.slice(0, at)}`
}

/** Mesos' names for our states of an executor whose container does not run yet. Source: mesos/containerizer.cpp. */
const LAUNCH_PHASES: Readonly<Record<string, string>> = {
  'registering.pulling': 'provisioning',
  'registering.fetching': 'fetching',
  'registering.starting': 'preparing',
}

/** An agent exits at its start if it cannot parse an attribute. Source: attributes.cpp, parse. */
function refuseAttributes({ id, attributes }: AgentSpec): ActionRefusal | null {
  const entry = refusedAttribute(attributes)
  return entry === null ? null : refuse('attributeRefused', { agent: id, entry })
}

const restartAgent: ActionDefinition<ActionOf<'restartAgent'>> = {
  whyNot: (api, { agent, resources, rebooted, newId }) => {
    const spec = specOf(api, agent)
    if (!spec) return refuse('noAgent', { agent })
    if (api.processUp(agent)) return refuse('alreadyRunning', { id: agent })
    const badAttribute = refuseAttributes(spec)
    if (badAttribute) return badAttribute
    const change = resourcesChange(api, spec, resources)
    if (!change?.needsNewId) return null
    const mayChangeResources = rebooted === true || newId === true || api.isPoweredOff(agent)
    if (!mayChangeResources) return refuse('agentResourcesChanged', { agent })
    return refuseBelowReservations(api, agent, change.resources)
  },
  /** Starts the agent again. Incompatible resources after a reboot make it a new agent. Source: slave.cpp, recover. */
  perform: (api, { agent, resources, rebooted, newId }) => {
    const spec = specOf(api, agent)
    if (!spec) return
    const change = resourcesChange(api, spec, resources)
    const isNew = newId === true || change?.needsNewId === true
    api.startProcess(agentProcess(spec, { rebooted: rebooted === true, isNew, newResources: change?.resources }))
  },
}

const unregisterAgent: ActionDefinition<ActionOf<'unregisterAgent'>> = {
  whyNot: (api, { agent }) => {
    const state = api.stateOf(agent)
    if (state === null) return refuseNotRunning(api, agent)
    if (state.startsWith('recovering')) return refuse('agentRecovering', { agent })
    return state === 'terminating' ? refuse('agentTerminating', { agent }) : null
  },
  perform: (api, { agent }) => void api.sendEvent(agent, { type: 'SIGUSR1' }),
}

/** Kills an executor's process. If its container is not running yet, its launch fails. */
const crashExecutor: ActionDefinition<ActionOf<'crashExecutor'>> = {
  whyNot: (api, { executor }) => {
    const isLaunching = LAUNCH_PHASES[api.stateOf(machineOf(executor)) ?? ''] !== undefined
    return api.processUp(containerOf(executor)) || isLaunching ? null : refuse('executorNotRunning', { executor })
  },
  perform: (api, { executor }) => {
    if (api.processUp(containerOf(executor))) return api.endProcess(containerOf(executor))
    const during = LAUNCH_PHASES[api.stateOf(machineOf(executor)) ?? '']
    api.sendEvent(machineOf(executor), { type: 'launchFailed', during })
  },
}

/** Actions that end the process of a task or set its health. `findProcess` returns its id if it is running. */
export function processActions(
  findProcess: (api: ActionApi, named: NamedTask) => string | undefined,
  refusal: 'taskNotRunning' | 'processNotRunning',
) {
  const sending = <A extends ActionOf<'finishTask' | 'failTask' | 'setHealth'>>(
    eventOf: (action: A) => SimEvent,
  ): ActionDefinition<A> => ({
    whyNot: (api, action) => (findProcess(api, action) ? null : refuse(refusal, { task: action.task })),
    perform: (api, action) => {
      const process = findProcess(api, action)
      if (process) api.sendEvent(process, eventOf(action))
    },
  })
  return {
    finishTask: sending<ActionOf<'finishTask'>>(({ exitCode = 0 }) => ({ type: 'end', exitCode })),
    failTask: sending<ActionOf<'failTask'>>(({ exitCode = 1 }) => ({ type: 'end', exitCode })),
    setHealth: sending<ActionOf<'setHealth'>>(({ healthy }) => ({ type: 'setHealth', healthy })),
  }
}

const PROCESS_ACTIONS = processActions(findRunningProcess, 'taskNotRunning')

/** Actions on tasks that are run by Mesos' own executors. `failTask` also works while the container is launched. */
export const MESOS_TASK_ACTIONS = { ...PROCESS_ACTIONS, failTask: orFailLaunch(PROCESS_ACTIONS.failTask), exceedMemory }

export const AGENT_ACTIONS = {
  addAgent: {
    whyNot: (api, action) => {
      const { id } = action.agent
      return api.processUp(id) ? refuse('agentExists', { agent: id }) : refuseAttributes(addedAgent(action))
    },
    perform: (api, action) => api.startProcess(agentProcess(addedAgent(action))),
  },
  powerOff: {
    whyNot: (api, { agent }) => {
      if (api.isPoweredOff(agent)) return refuse('poweredOff', { agent })
      // The host outlives the agent's process, and may still run its tasks.
      const hasStarted = api.processUp(agent) || startTimeOf(api, agent) < api.now
      return hasStarted ? null : refuse('notStarted', { id: agent })
    },
    perform: (api, { agent }) => api.powerOff(agent),
  },
  crashAgent: {
    whyNot: (api, { agent }) => (api.processUp(agent) ? null : refuseNotRunning(api, agent)),
    perform: (api, { agent }) => api.endProcess(agent),
  },
  restartAgent,
  unregisterAgent,
  crashExecutor,
} satisfies Partial<ActionTable<ActionName>>
