/**
 * Tells frameworks why an executor's container has ended. These are actions of the agent's state machine for one
 * executor, the `currentExecutor`. When something goes wrong, a `note…` action stores the reason. Once the container
 * has ended, `reportTermination` sends a status update with that reason for each remaining task.
 *
 * A container is launched in steps: `pull` the image, `fetch` the URIs, and `start` the executor.
 */
import type { Effects, SimEvent } from '../../kernel/definition.ts'
import { durationText } from '../durationText.ts'
import {
  type AgentApi,
  type ExecutorEntry,
  frameworkOf,
  currentExecutor,
  stateOrLost,
  type Termination,
} from './data.ts'
import { agentDisk } from './disk.ts'
import { interruptedLaunch, destroyedDuring, stepFailure } from './launchFailures.ts'
import { cancelPull } from './launchTimes.ts'
import { memoryLimitation } from './memory.ts'
import { sendExitedExecutor } from './registration.ts'
import { removeExecutorIfDone, removeFrameworkIfIdle } from './removal.ts'
import { makeUpdate, handleStatusUpdate } from './statusUpdates.ts'

export const TERMINATION_EFFECTS = {
  noteMemoryLimit: storeReason((_api, executor) => memoryLimitation(executor)),
  noteReregistrationTimeout: storeReason((api, executor) => ({
    state: stateOrLost(frameworkOf(api, executor).info, 'TASK_GONE'),
    reason: 'REASON_EXECUTOR_REREGISTRATION_TIMEOUT',
    message: timeoutMessage(
      executor,
      'Executor did not reregister within',
      api.data.spec.flags.executorReregistrationTimeoutMs,
    ),
  })),
  noteRegistrationTimeout: storeReason((api, executor) => ({
    state: 'TASK_FAILED',
    reason: 'REASON_EXECUTOR_REGISTRATION_TIMEOUT',
    message: timeoutMessage(
      executor,
      'Executor did not register within',
      api.data.spec.flags.executorRegistrationTimeoutMs,
    ),
  })),
  // The registration timeout has expired during a step of the container's launch.
  notePullTimedOut: storeReason((_api, executor) => interruptedLaunch('pull', executor)),
  noteFetchTimedOut: storeReason((_api, executor) => interruptedLaunch('fetch', executor)),
  noteStartTimedOut: storeReason((_api, executor) => interruptedLaunch('start', executor)),
  // The user has interrupted a launch in progress, by crashing the executor or by making the current step fail now.
  noteCrashDuringLaunch: storeReason((_api, _executor, { during: phase }) => destroyedDuring(phase as string)),
  noteStepFailed: storeReason((api, executor, { step }) => {
    if (step === 'pull') cancelPull(api, executor)
    return stepFailure(api, step as string, executor)
  }),
  // A step that was set up in advance to fail has run for its normal duration.
  notePullFailed: storeReason((api, executor) => stepFailure(api, 'pull', executor)),
  noteFetchFailed: storeReason((api, executor) => stepFailure(api, 'fetch', executor)),
  noteStartFailed: storeReason((api, executor) => stepFailure(api, 'start', executor)),
  reportTermination,
} satisfies Effects<AgentApi>

/** Makes a `note…` action, which stores why the container ends. */
function storeReason(make: (api: AgentApi, executor: ExecutorEntry, event: SimEvent) => Termination) {
  return (api: AgentApi, event: SimEvent): void => {
    const executor = currentExecutor(api)
    executor.termination = make(api, executor, event)
  }
}

/** The agent appends the containerizer's message to its own. Source: slave.cpp, sendExecutorTerminatedStatusUpdate. */
function timeoutMessage({ info }: ExecutorEntry, text: string, timeoutMs: number): string {
  const message = `${text} ${durationText(timeoutMs)}`
  return info.container?.type === 'DOCKER' ? [message, 'Container killed'].join('; ') : message
}

/** Only the Docker containerizer has a message of its own. Source: docker.cpp, ____destroy. */
function generalMessage({ info, pid, destroyed }: ExecutorEntry): string {
  if (info.container?.type !== 'DOCKER' || pid === null) return 'Executor terminated'
  return destroyed ? 'Container killed' : 'Container terminated'
}

/** Source: slave.cpp, executorTerminated, sendExecutorTerminatedStatusUpdate. */
function reportTermination(api: AgentApi): void {
  const executor = currentExecutor(api)
  const framework = frameworkOf(api, executor)
  const { termination, executorId, frameworkId } = executor
  delete agentDisk(api).containers[executor.key]
  // Simplified: the wait status is 9 (SIGKILL) if the container was killed or has live tasks.
  const status = termination?.status ?? (executor.destroyed || executor.launched.size > 0 ? 9 : 0)
  const state = termination?.state ?? 'TASK_FAILED'
  const reason = termination?.reason ?? 'REASON_EXECUTOR_TERMINATED'
  const message = termination?.message ?? generalMessage(executor)
  for (const taskId of [...executor.launched.keys(), ...executor.queued.keys()])
    handleStatusUpdate(api, makeUpdate(api, { frameworkId, taskId, state, reason, message, executorId }))
  if (!executor.isForCommandTask) sendExitedExecutor(api, frameworkId, executorId, status)
  removeExecutorIfDone(api, framework, executor)
  removeFrameworkIfIdle(api, framework)
}
