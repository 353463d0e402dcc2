/**
 * The states of BCS' process-executor. It has its host's daemon run a single task group, polls the daemon for the
 * status every second, and exits when the group has ended. Events named `…Look` are the ticks of its polling timers.
 * Source: docs/reference/bcs.md#executor-states, #executor.
 */
import { setupMachine } from '../../define.ts'
import type { EXECUTOR_EFFECTS } from './executor.ts'

const REQUESTED_SHUTDOWN = 'shutdown.busy'
const SHUTDOWN_AFTER_FAILURE = 'shutdown.free' // Also after a task has ended by itself.

/** Polls the daemon for the tasks' status, and sends it heartbeats. */
const inspecting = {
  inspectLook: { actions: 'inspectRound' },
  heartbeat: { actions: 'beat' },
} as const

/** Stops all processes, then waits until the last updates are acknowledged or the timeout `ackWait` fires. */
const shutdownSteps = {
  stopping: { on: { allDown: 'waiting' } },
  waiting: {
    entry: 'awaitAcknowledgements',
    exit: 'stopWaiting',
    on: { acknowledgedAll: '#processExecutor.finish', ackWait: '#processExecutor.finish' },
  },
} as const

export const executorMachine = setupMachine<typeof EXECUTOR_EFFECTS>().createMachine({
  id: 'processExecutor',
  initial: 'unknown',
  entry: 'noteStart',
  on: {
    // How a request to the daemon ends: with a response, with a timeout, or because the daemon has exited.
    200: { actions: 'answered' },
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
        launchFailed: SHUTDOWN_AFTER_FAILURE,
        badTask: 'finish', // A task's data cannot be read.
        shutdown: REQUESTED_SHUTDOWN,
      },
    },
    running: {
      on: {
        ...inspecting,
        taskEnded: SHUTDOWN_AFTER_FAILURE,
        // Health checks: a task has begun to run (`checkFrom`), its check is due, the result arrives.
        checkFrom: { actions: 'waitToCheck' },
        healthCheck: { actions: 'check' },
        checked: { actions: 'checked' },
        unhealthy: SHUTDOWN_AFTER_FAILURE,
        shutdown: REQUESTED_SHUTDOWN,
        frameworkMessage: { actions: 'command' }, // RELOAD or RESTART
      },
    },
    shutdown: {
      entry: 'waitToLook', // Starts the timer `shutdownLook`.
      on: { ...inspecting, shutdownLook: { actions: 'shutdownRound' } },
      states: {
        // A requested shutdown blocks the event loop: acknowledgements arrive but are not read.
        busy: {
          entry: 'noteAsked', // Tasks that end from now on count as finished instead of failed.
          initial: 'stopping',
          on: { acknowledged: {} },
          states: shutdownSteps,
        },
        // After a failure the shutdown runs in parallel with the event loop.
        free: {
          initial: 'stopping',
          on: { shutdown: { actions: 'noteAsked' } },
          states: shutdownSteps,
        },
      },
      initial: 'free',
    },
    finish: { entry: 'exitSoon', on: { exitLook: 'exited' } },
    exited: { type: 'final', entry: 'exit' },
  },
})
