/**
 * BCS' process-daemon starts and watches users' processes for the executors on its host. It is always running and has
 * no connection to Mesos. Source: docs/reference/bcs.md#components, #daemon.
 */
import { nextInt } from '#base/rng.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Effects } from '../../../kernel/definition.ts'
import { on, type Received } from '../../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../../define.ts'
import { ANSWER_EFFECTS } from './answers.ts'
import { processMachineId, store, storedProcesses, type DaemonApi, type DaemonData } from './data.ts'
import { armCheck, CHECK_INTERVAL_MS, checkAll } from './checks.ts'
import * as packages from './packages.ts'
import { processMachine, START_SCRIPT_ENDED, STOP_SCRIPT_ENDED } from './processMachine.ts'
import { RUNNING_EFFECTS } from './running.ts'

export interface DaemonInput {
  readonly agent: string
}

export const daemonMachine = setupMachine<typeof DAEMON_EFFECTS>().createMachine({
  id: 'daemon',
  initial: 'serving',
  states: {
    serving: {
      entry: 'restoreProcesses',
      on: {
        checkInterval: { actions: 'checkAll' },
        'POST /process': { actions: 'createProcess' },
        'GET /process/{id}/status': { actions: 'inspectProcess' },
        'PUT /process/{id}/stop/{timeout}': { actions: 'stopProcess' },
        'DELETE /process/{id}': { actions: 'deleteProcess' },
        'POST /heartbeat': { actions: 'heartBeat' },
        'PUT /process/{id}/reload': { actions: 'reloadProcess' },
        'PUT /process/{id}/restart': { actions: 'restartProcess' },
        200: { actions: 'onRegistryResponse' },
        // A message: one of a process's scripts, or the process itself, reports its result.
        exit: { actions: 'forwardExit' },
        // A broken link: a process that the daemon is stopping no longer exists.
        exited: { actions: 'endStopScript' },
      },
    },
  },
})

/** Restores an earlier daemon's processes and arms the periodic check. New daemons stagger their first checks. */
function restoreProcesses(api: DaemonApi): void {
  const processes = storedProcesses(api)
  const { data } = api
  const hasNoProcesses = Object.keys(processes).length === 0
  for (const [id, { status, ...stored }] of Object.entries(processes)) {
    data.processes.set(id, { ...stored, stopRequest: null, restartRequest: null, reloadRequest: null })
    api.spawn('daemon/process', processMachineId(api, id), { id })
    // An event such as `was running` takes the new state machine to the stored status.
    api.sendEvent(processMachineId(api, id), { type: `was ${status}` })
  }
  const firstCheckMs = data.checkPhaseMs ?? nextInt(api.rng, 1, CHECK_INTERVAL_MS)
  armCheck(api, hasNoProcesses ? firstCheckMs : CHECK_INTERVAL_MS)
}

/** The event of a process's state machine, by what has finished. */
const EVENT_AFTER = {
  StartCmd: START_SCRIPT_ENDED,
  StopCmd: STOP_SCRIPT_ENDED,
  ReloadCmd: 'reloaded',
  SIGKILL: 'killed',
  process: 'processExit',
} as const

/** Passes a result to the state machine of its process. `gone`: whether the user's process has ended too. */
function forwardExit(api: DaemonApi, { body }: Received<'daemon', 'exit'>): void {
  const { id, of: finished, exitCode, gone } = body
  api.sendEvent(processMachineId(api, id), { type: EVENT_AFTER[finished], exitCode, gone })
}

const DAEMON_EFFECTS = {
  restoreProcesses,
  checkAll,
  ...ANSWER_EFFECTS,
  onRegistryResponse: on('200', packages.onRegistryResponse),
  forwardExit: on('exit', forwardExit),
  /** Ends a stop script whose process has ended. The peer's name is `process:ID`. */
  endStopScript: (api, event) => {
    const id = (event.peer ?? '').slice('process:'.length)
    api.sendEvent(processMachineId(api, id), { type: STOP_SCRIPT_ENDED })
  },
} satisfies Effects<DaemonApi>

export const DAEMON = defineComponent<DaemonApi>({
  kind: 'process-daemon',
  machine: daemonMachine,
  data: (input, scenario) => daemonData((input as DaemonInput).agent, scenario),
  effects: DAEMON_EFFECTS,
})

export const PROCESS_EFFECTS = {
  takePackageLock: packages.takePackageLock,
  requestMetadata: packages.requestMetadata,
  requestPackage: packages.requestPackage,
  notePackage: packages.notePackage,
  // Linking the unpacked package into the work directory is not simulated; only its lock is released.
  releasePackageLock: packages.releasePackageLock,
  ...RUNNING_EFFECTS,
  cancelGraceTimer: (api) => api.cancelTimer('startGracePeriod'),
  store,
} satisfies Effects<DaemonApi>

export const DAEMON_PROCESS = defineComponent<DaemonApi>({
  kind: 'daemon/process',
  machine: processMachine,
  effects: PROCESS_EFFECTS,
})

/** All schedulers share the daemons, so a daemon follows BCS' code instead of its design if any scheduler does. */
function daemonData(agent: string, scenario: Scenario): DaemonData {
  const schedulers = scenario.frameworks.filter((spec) => spec.kind === 'bcs')
  return {
    agent,
    asImplemented: schedulers.some(({ asImplemented }) => asImplemented),
    processes: new Map(),
    locks: new Map(),
    checkPhaseMs: schedulers[0]?.flags.daemonCheckPhaseMs ?? null,
  }
}
