/**
 * The state machine with which an agent tracks one executor: registering, running, terminating, terminated, as in
 * Mesos. `registering` includes the container's launch: pulling the image, fetching URIs, starting, and waiting for the
 * executor's first message. The actions are in `executorEffects.ts`; those named `note…` store why the container ended.
 * Source: slave.cpp.
 */
import { and, assign, not } from 'xstate'
import type { ContainerStep } from '#model/launchFailures.ts'
import { setupMachine } from '../define.ts'
import type { EXECUTOR_EFFECTS } from './executorEffects.ts'

export interface ExecutorMachineInput {
  readonly frameworkId: string
  readonly executorId: string
  /** Whether the executor was read from disk after a restart of the agent; its process may still run. */
  readonly recovered: boolean
  /** The Docker containerizer fetches uris before it pulls the image; Mesos' own does the reverse. */
  readonly docker: boolean
  /** Null if there is nothing to pull; `fetchMs` is null if there is nothing to fetch. */
  readonly pullMs: number | null
  readonly fetchMs: number | null
  readonly launchMs: number
  /** Steps that fail when the launch reaches them. */
  readonly failing: readonly ContainerStep[]
}

const executor = setupMachine<typeof EXECUTOR_EFFECTS, ExecutorMachineInput>().extend({
  actions: {
    setFailingSteps: assign({ failing: ({ event }) => event['steps'] as readonly ContainerStep[] }),
  },
  guards: {
    isRecovered: ({ context }) => context.recovered,
    isDocker: ({ context }) => context.docker,
    hasImage: ({ context }) => context.pullMs !== null,
    hasUris: ({ context }) => context.fetchMs !== null,
    pullFails: ({ context }) => context.failing.includes('pull'),
    fetchFails: ({ context }) => context.failing.includes('fetch'),
    startFails: ({ context }) => context.failing.includes('start'),
    executorHangs: ({ context }) => context.failing.includes('register'),
    hasWork: ({ event }) => event['hasWork'] === true, // Whether the executor has queued tasks, or was ever sent one.
    usesV1Api: ({ event }) => event['v1'] === true,
  },
  delays: {
    imagePull: ({ context }) => context.pullMs ?? 0,
    fetch: ({ context }) => context.fetchMs ?? 0,
    containerLaunch: ({ context }) => context.launchMs,
  },
})

const RUNNING = '#agentExecutor.running'
const ASKED_TO_SHUT_DOWN = '#agentExecutor.terminating.asked'
const TERMINATED = '#agentExecutor.terminated'
const DESTROYED = '#agentExecutor.terminating.destroyed'

export const executorMachine = executor.createMachine({
  id: 'agentExecutor',
  context: ({ input }) => input,
  initial: 'known',
  on: { exited: { actions: 'startReapTimer' } }, // The timer sends `containerEnded`.
  states: {
    known: { always: [{ guard: 'isRecovered', target: 'registering.returning' }, { target: 'registering.preparing' }] },
    registering: {
      initial: 'preparing',
      entry: 'startRegistrationTimer',
      exit: 'cancelRegistrationTimer',
      on: {
        shutdown: 'terminating.asked',
        containerEnded: 'terminated',
        // Faults that the user injects during the launch.
        launchFailed: { target: 'terminated', actions: 'noteCrashDuringLaunch' },
        stepFailed: { target: 'terminated', actions: 'noteStepFailed' },
        faults: { actions: 'setFailingSteps' }, // Changes which of the later steps will fail.
      },
      states: {
        preparing: {
          always: [
            { guard: and(['isDocker', 'hasUris']), target: 'fetching' },
            { guard: 'hasImage', target: 'pulling' },
            { guard: 'hasUris', target: 'fetching' },
            { target: 'starting' },
          ],
        },
        pulling: {
          on: { executorRegistrationTimeout: { target: DESTROYED, actions: 'notePullTimedOut' } },
          after: {
            imagePull: [
              { guard: 'pullFails', target: TERMINATED, actions: 'notePullFailed' },
              { guard: and([not('isDocker'), 'hasUris']), target: 'fetching' },
              { target: 'starting' },
            ],
          },
        },
        fetching: {
          on: { executorRegistrationTimeout: { target: DESTROYED, actions: 'noteFetchTimedOut' } },
          after: {
            fetch: [
              { guard: 'fetchFails', target: TERMINATED, actions: 'noteFetchFailed' },
              { guard: and(['isDocker', 'hasImage']), target: 'pulling' },
              { target: 'starting' },
            ],
          },
        },
        starting: {
          on: { executorRegistrationTimeout: { target: DESTROYED, actions: 'noteStartTimedOut' } },
          after: {
            containerLaunch: [
              { guard: 'startFails', target: TERMINATED, actions: 'noteStartFailed' },
              { guard: 'executorHangs', target: 'waiting' },
              { target: 'waiting', actions: 'startContainer' },
            ],
          },
        },
        waiting: {
          on: {
            executorRegistrationTimeout: { target: DESTROYED, actions: 'noteRegistrationTimeout' },
            registers: [
              { guard: and(['hasWork', 'usesV1Api']), target: RUNNING, actions: 'confirmSubscription' },
              { guard: 'hasWork', target: RUNNING, actions: 'confirmRegistration' },
              { target: ASKED_TO_SHUT_DOWN },
            ],
          },
        },
        // After a restart of the agent: waits for the executor to re-register.
        returning: {
          on: {
            reregisters: { target: RUNNING, actions: 'confirmReregistration' },
            registers: [
              { guard: 'usesV1Api', target: RUNNING, actions: 'confirmSubscription' },
              { target: ASKED_TO_SHUT_DOWN },
            ],
            notReturned: { target: DESTROYED, actions: 'noteReregistrationTimeout' },
          },
        },
      },
    },
    running: {
      exit: 'cancelRunningTimers',
      on: {
        registers: { guard: 'usesV1Api', actions: 'confirmSubscription' },
        queued: { actions: 'updateContainer' }, // A further task: the container grows before the task is sent.
        containerUpdate: { actions: 'sendQueuedTasks' },
        heartbeat: { actions: 'sendHeartbeat' },
        memoryGrowth: { actions: 'memoryGrown' },
        memoryLimit: { target: 'terminating.destroyed', actions: 'noteMemoryLimit' },
        shutdown: 'terminating.asked',
        containerEnded: 'terminated',
      },
    },
    terminating: {
      initial: 'asked',
      on: { containerEnded: 'terminated' },
      states: {
        asked: { entry: 'askToShutDown', exit: 'cancelGraceTimer', on: { executorShutdownGrace: 'destroyed' } },
        destroyed: { entry: 'destroyContainer' },
      },
    },
    terminated: { entry: 'reportTermination', on: { removed: 'removed' } },
    removed: { type: 'final', entry: 'forgetMachine' },
  },
})
