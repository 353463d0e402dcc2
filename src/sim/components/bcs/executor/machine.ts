/**
 * The states of BCS' process-executor. It has its host's daemon run a single task group, polls the daemon for the
 * status every second, and exits when the group has ended. Events named `…Look` are the ticks of its polling timers.
 * Source: docs/reference/bcs.md#executor-states, #executor.
 */
import { setupMachine } from '../../define.ts'
import type { EXECUTOR_EFFECTS } from './executor.ts'

const REQUESTED_SHUTDOWN = 'shutdown.busy'
const SELF_SHUTDOWN = 'shutdown.free'

/** Polls the daemon for the tasks' status, and sends it heartbeats. */
const inspecting = {
  inspectLook: { actions: 'inspectRound' },
  heartbeat: { actions: 'sendHeartbeats' },
} as const

/** Stops all processes, then waits until the last updates are acknowledged or the timeout `ackWait` fires. */
const shutdownSteps = {
  stopping: { on: { allDown: 'waiting' } },
  waiting: {
    entry: 'awaitAcknowledgements',
    exit: 'cancelAckWait',
    on: { acknowledgedAll: '#processExecutor.finish', ackWait: '#processExecutor.finish' },
  },
} as const

export const executorMachine = setupMachine<typeof EXECUTOR_EFFECTS>().createMachine({
  id: 'processExecutor',
  initial: 'unknown',
  entry: 'storeStartTime',
  on: {
    // How a request to the daemon ends: with a response, with a timeout, or because the daemon has exited.
    200: { actions: 'onDaemonAnswer' },
    httpTimeout: { actions: 'requestTimedOut' },
    exited: { actions: 'daemonGone' },
    acknowledged: { actions: 'forgetUpdate' },
  },
  states: {
    // `unknown` is BCS' name for an executor that has no tasks yet.
    unknown: { on: { launchTaskGroup: 'launching', shutdown: REQUESTED_SHUTDOWN } },
    launching: {
      entry: 'launch',
      on: {
        launched: { target: 'running', actions: 'startInspecting' },
        launchFailed: SELF_SHUTDOWN,
        badTask: 'finish', // A task's data cannot be read.
        shutdown: REQUESTED_SHUTDOWN,
      },
    },
    running: {
      on: {
        ...inspecting,
        taskEnded: SELF_SHUTDOWN,
        // Health checks: a task has begun to run (`checkFrom`), its check is due, the result arrives.
        checkFrom: { actions: 'scheduleHealthCheck' },
        healthCheck: { actions: 'runHealthCheck' },
        checked: { actions: 'onHealthResult' },
        unhealthy: SELF_SHUTDOWN,
        shutdown: REQUESTED_SHUTDOWN,
        frameworkMessage: { actions: 'reloadOrRestart' },
      },
    },
    shutdown: {
      entry: 'armShutdownRound', // Starts the timer `shutdownLook`.
      on: { ...inspecting, shutdownLook: { actions: 'shutdownRound' } },
      states: {
        // A requested shutdown blocks the event loop: acknowledgements arrive but are not read.
        busy: {
          entry: 'markShutdownRequested', // Tasks that end from now on count as finished instead of failed.
          initial: 'stopping',
          on: { acknowledged: {} },
          states: shutdownSteps,
        },
        // After a failure or a task's end, the shutdown runs in parallel with the event loop.
        free: {
          initial: 'stopping',
          on: { shutdown: { actions: 'markShutdownRequested' } },
          states: shutdownSteps,
        },
      },
      initial: 'free',
    },
    finish: { entry: 'exitSoon', on: { exitLook: 'exited' } },
    exited: { type: 'final', entry: 'exit' },
  },
})
