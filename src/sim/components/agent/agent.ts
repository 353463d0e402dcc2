/**
 * Defines the simulated Mesos agent. Its state machine (`machine.ts`) names the actions to run for each event, and
 * `AGENT_EFFECTS` maps those names to functions. `on(NAME, fn)` gives `fn` the typed body of the message NAME.
 */
import type { AgentSpec } from '#model/scenario/types.ts'
import type { Definition, Effects, ProcessPlan, Effect } from '../../kernel/definition.ts'
import { on } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { findLeader, masterExited } from '../detector.ts'
import { EXECUTOR_DEFINITIONS } from '../executor/definitions.ts'
import { type AgentApi, AgentData, type AgentInput, type AgentRestart } from './data.ts'
import { AGENT_EXECUTOR } from './executorEffects.ts'
import * as executors from './executorRegistration.ts'
import { KILL_EFFECTS } from './kill.ts'
import * as launch from './launch.ts'
import { agentMachine } from './machine.ts'
import { OPERATION_EFFECTS } from './operations.ts'
import { RECOVERY_EFFECTS } from './recovery.ts'
import { REGISTRATION_EFFECTS } from './registration.ts'
import { RELAY_EFFECTS } from './relay.ts'
import * as reservations from './reservations.ts'
import * as sandboxes from './sandboxes.ts'
import * as status from './statusUpdates.ts'
import { UPDATES, UPDATE_STREAM } from './updates.ts'
import type { UpdatesInput } from './updatesData.ts'

/** The effect that answers the sender with an empty message. */
function replyWith(name: 'PongSlaveMessage' | '202' | '503'): Effect<AgentApi> {
  return (api, { from }) => from !== undefined && api.send(from, name, {})
}

export const AGENT_EFFECTS = {
  watchDisk: sandboxes.watchDisk,
  startGcTimer: sandboxes.startGcTimer,
  removeSandbox: sandboxes.removeSandbox,
  ...RECOVERY_EFFECTS,
  ...REGISTRATION_EFFECTS,
  findLeader,
  masterExited,
  sendPong: replyWith('PongSlaveMessage'),
  runTask: on('RunTaskMessage', launch.runTask),
  runTaskGroup: on('RunTaskGroupMessage', launch.runTaskGroup),
  launchAuthorized: launch.launchAuthorized,
  ...KILL_EFFECTS,
  crash: (api) => api.endProcess(api.id),
  applyOperation: on('ApplyOperationMessage', reservations.applyOperation),
  ...OPERATION_EFFECTS,
  ...RELAY_EFFECTS,
  registerExecutor: on('RegisterExecutorMessage', executors.registerExecutor),
  reregisterExecutor: on('ReregisterExecutorMessage', executors.reregisterExecutor),
  subscribeExecutor: on('SUBSCRIBE', executors.subscribeExecutor),
  refuseExecutor: executors.refuseExecutor,
  // An agent that is still recovering its containers answers 503, so that the executor tries again.
  replyUnavailable: replyWith('503'),
  executorUpdate: on('StatusUpdateMessage', status.executorUpdate),
  executorCallUpdate: on('UPDATE', status.executorCallUpdate),
  // The call was accepted, but not necessarily performed. Source: slave/http.cpp, executor.
  replyAccepted: replyWith('202'),
  forwardUpdateToMaster: on('forward', status.forwardToMaster),
  acknowledgeExecutor: on('updated', status.onUpdateStored),
  onSchedulerAck: on('StatusUpdateAcknowledgementMessage', status.onSchedulerAck),
  onSchedulerAckStored: on('acknowledged', status.onSchedulerAckStored),
} satisfies Effects<AgentApi>

const AGENT: Definition = defineComponent<AgentApi>({
  kind: 'agent',
  machine: agentMachine,
  data: (input) => new AgentData(input as AgentInput),
  effects: AGENT_EFFECTS,
  // The master no longer counts the agent as connected. A ping, or the lack of one, will make it register again.
  awaitsTimer: (data, view) => {
    const { id } = (data as AgentData).spec
    const observer = view.stateOf(`observer:${id}`)
    const isDropped = observer === null || observer === 'disconnected'
    return isDropped && view.stateOf(id) === 'running' && view.areConnected(id, 'master')
  },
})

/**
 * An agent's process: the agent and its status-update manager. The manager starts first, because the agent sends it
 * messages at once.
 */
export function agentProcess(spec: AgentSpec, restart?: AgentRestart): ProcessPlan {
  return {
    process: spec.id,
    host: spec.id,
    members: [
      { kind: 'updates', id: `updates:${spec.id}`, input: { agent: spec.id } satisfies UpdatesInput },
      { kind: 'agent', id: spec.id, input: { ...spec, ...restart } satisfies AgentInput },
    ],
  }
}

/** Definitions of all components on the agents' hosts. */
export const AGENT_DEFINITIONS = [AGENT, AGENT_EXECUTOR, UPDATES, UPDATE_STREAM, ...EXECUTOR_DEFINITIONS]
