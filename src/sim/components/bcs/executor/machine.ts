/**
 * The process-executor: runs a single task group, requests its status from the daemon every second, and exits when the
 * group has ended. Events named `…Look` are the ticks of its polling timers. Source:
 * docs/reference/bcs.md#executor-states, #executor.
 */
import { setupMachine } from '../../define.ts'
import type { EXECUTOR_EFFECTS } from './executor.ts'

const inspecting = {
  inspectLook: { actions: 'inspectRound' },
  heartbeat: { actions: 'beat' },
} as const

const stopping = {
  stopping: { on: { allDown: 'waiting' } },
  waiting: {
    entry: 'awaitAcknowledgements',
    exit: 'stopWaiting',
    on: { acknowledgedAll: '#processExecutor.finish', ackWait: '#processExecutor.finish' },
  },
} as const

export const executorMachine = setupMachine<typeof EXECUTOR_EFFECTS>().createMachine({
  id: 'processExecutor',
  context: {},
  initial: 'unknown',
  entry: 'noteStart',
  on: {
    200: { actions: 'answered' },
    httpTimeout: { actions: 'requestTimedOut' },
    exited: { actions: 'daemonGone' },
    acknowledged: { actions: 'forgetUpdate' },
  },
  states: {
    unknown: { on: { launchTaskGroup: 'launching', shutdown: 'shutdown.busy' } },
    // Runs inside the event loop: later events are handled after it.
    launching: {
      entry: 'launch',
      on: {
        launched: { target: 'running', actions: 'startInspecting' },
        launchFailed: 'shutdown.free',
        badTask: 'finish',
        shutdown: 'shutdown.busy',
      },
    },
    running: {
      on: {
        ...inspecting,
        taskEnded: 'shutdown.free',
        checkFrom: { actions: 'waitToCheck' },
        healthCheck: { actions: 'check' },
        checked: { actions: 'checked' },
        unhealthy: 'shutdown.free',
        shutdown: 'shutdown.busy',
        frameworkMessage: { actions: 'command' },
      },
    },
    shutdown: {
      entry: 'waitToLook',
      on: { ...inspecting, shutdownLook: { actions: 'shutdownRound' } },
      states: {
        // A requested shutdown blocks the event loop: acknowledgements arrive but are not read.
        busy: {
          entry: 'noteAsked',
          initial: 'stopping',
          on: { acknowledged: {} },
          states: stopping,
        },
        // After a failure the shutdown runs in parallel with the event loop.
        free: {
          initial: 'stopping',
          on: { shutdown: { actions: 'noteAsked' } },
          states: stopping,
        },
      },
      initial: 'free',
    },
    finish: { entry: 'exitSoon', on: { exitLook: 'exited' } },
    exited: { type: 'final', entry: 'exit' },
  },
})
