/**
 * The framework Tencent BCS has a daemon on each host, which starts and watches users' processes. Executors call it
 * over HTTP; it has no connection to Mesos. This file defines two state machines, and binds their actions to functions:
 * - `DAEMON`, one per host, receives all messages and checks the processes periodically.
 * - `DAEMON_PROCESS`, one per user's process, downloads the process's package, and starts and stops the process.
 *
 * Source: docs/reference/bcs.md#components, #daemon.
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
        // The HTTP response of the registry from which packages are downloaded.
        200: { actions: 'onRegistryResponse' },
        // A user's process, or one of its scripts, reports its exit code.
        exit: { actions: 'forwardExit' },
        // While a stop script runs, the daemon watches the process. The simulator sends this if the process disappears.
        exited: { actions: 'endStopScript' },
      },
    },
  },
})

/** Takes over the processes that an earlier daemon has left on the disk, and starts the periodic check. */
function restoreProcesses(api: DaemonApi): void {
  const { data } = api
  for (const [id, { status, ...stored }] of Object.entries(storedProcesses(api))) {
    data.processes.set(id, { ...stored, stopRequest: null, restartRequest: null, reloadRequest: null })
    api.spawn('daemon/process', processMachineId(api, id), { id })
    // An event such as `was running` takes the new state machine to the stored status.
    api.sendEvent(processMachineId(api, id), { type: `was ${status}` })
  }
  // A fresh daemon first checks at a random time, unless the scenario sets one, so that the hosts do not check in step.
  const isFresh = data.processes.size === 0
  const firstCheckMs = data.firstCheckDelayMs ?? nextInt(api.rng, 1, CHECK_INTERVAL_MS)
  armCheck(api, isFresh ? firstCheckMs : CHECK_INTERVAL_MS)
}

/** An `exit` message names what has finished. This maps that name to an event of the process's state machine. */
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
  /** Stops waiting for a stop script, because the watched process (`event.peer`) has disappeared. */
  endStopScript: (api, event) => {
    const id = (event.peer ?? '').slice('process:'.length)
    api.sendEvent(processMachineId(api, id), { type: STOP_SCRIPT_ENDED })
  },
} satisfies Effects<DaemonApi>

/**
 * With `asImplemented`, we simulate BCS' real code where it differs from its design. A scenario sets this for each
 * scheduler, but the daemons are shared, so one such scheduler is enough.
 */
function daemonData(agent: string, scenario: Scenario): DaemonData {
  const schedulers = scenario.frameworks.filter((spec) => spec.kind === 'bcs')
  return {
    agent,
    asImplemented: schedulers.some(({ asImplemented }) => asImplemented),
    processes: new Map(),
    locks: new Map(),
    firstCheckDelayMs: schedulers[0]?.flags.daemonCheckPhaseMs ?? null,
  }
}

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
  releasePackageLock: packages.releasePackageLock,
  ...RUNNING_EFFECTS,
  cancelGraceTimer: (api) => api.cancelTimer('startGracePeriod'),
  store, // Writes the process's status to the disk.
} satisfies Effects<DaemonApi>

export const DAEMON_PROCESS = defineComponent<DaemonApi>({
  kind: 'daemon/process',
  machine: processMachine,
  effects: PROCESS_EFFECTS,
})
