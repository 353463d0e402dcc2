/**
 * The docker executor. Its child process is `docker run`; it detects the running container with `docker inspect` and
 * stops it with `docker stop`. The agent has pulled the image already. Source: docker/executor.cpp.
 */
import type { Effects } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import { type ExecutorApi, onlyTask, type SupervisedTask, withTask, defineExecutor } from './data.ts'
import { checkHealth } from './healthReport.ts'
import { armMaxCompletionTime, forkTask, reportRunningAndStartChecks, sendStatus } from './supervise.ts'
import { kill, killGraceMs, sendSigkill, killOverdue, onKill, shortenGrace, truncateToSeconds } from './kill.ts'
import { onExit, stopDriver } from './exit.ts'

/**
 * DOCKER_INSPECT_DELAY: the first `docker inspect` runs before the container exists, the second one finds it. Source:
 * docker/executor.cpp, launchTask.
 */
const INSPECT_MS = 500
/**
 * Part of the shutdown grace period that is reserved for reaping the process and sending the last update. Source:
 * docker/executor.cpp, shutdown.
 */
const SHUTDOWN_MARGIN_MS = 2000
/** Longest wait for the acknowledgement of the last update before exiting. Source: docker/executor.cpp, _reaped. */
const FAIL_SAFE_MS = 60_000
/**
 * KILL_RETRY_INTERVAL: interval in which the executor stops an unhealthy container again. Source: docker/executor.cpp,
 * _killTask.
 */
const KILL_RETRY_MS = 5000

export const dockerMachine = setupMachine<typeof EFFECTS>().createMachine({
  id: 'dockerExecutor',
  initial: 'starting',
  states: {
    // The driver passes a kill on even before it is registered. Source: exec/exec.cpp, killTask.
    starting: { on: { registered: 'idle', killTask: 'gone', shutdown: 'gone' } },
    // A kill that arrives before its task ends the executor. Source: docker/executor.cpp, killTask.
    idle: { on: { launchTask: { target: 'inspecting', actions: 'dockerRun' }, killTask: 'gone', shutdown: 'gone' } },
    // Kills and the container's end are handled after the inspection.
    inspecting: {
      on: {
        dockerInspect: { target: 'running', actions: 'reportRunning' },
        killTask: { actions: 'postpone' },
        shutdown: { actions: 'postpone' },
        maxCompletionTime: { actions: ['noteOverdue', 'postpone'] },
        exit: { actions: 'postponeExit' },
      },
    },
    running: {
      on: {
        killTask: { target: 'stopping', actions: 'dockerStop' },
        shutdown: { target: 'stopping', actions: 'stopInShutdown' },
        maxCompletionTime: { target: 'stopping', actions: 'stopOverdue' },
        healthCheck: { actions: 'checkHealth' },
        unhealthy: { target: 'stopping', actions: 'scheduleStopRetry' }, // `checkHealth` has sent the first stop.
        exit: { target: 'ended', actions: 'reportEnd' },
      },
    },
    stopping: {
      on: {
        killTask: { actions: 'stopAgain' },
        shutdown: { actions: 'stopAgainInShutdown' },
        killRetry: { actions: 'retryStop' },
        killGrace: { actions: ['sendSigkill', 'cancelStopRetry'] },
        exit: { target: 'ended', actions: 'reportEnd' },
      },
      exit: 'cancelStopRetry',
    },
    // The agent's acknowledgement of the last update stops the driver, and with it the process (`driver.ts`).
    ended: { entry: 'startFailSafeTimer', on: { selfExit: 'gone' } },
    gone: { type: 'final', entry: 'stopDriver' },
  },
})

function dockerRun(api: ExecutorApi, { body }: Received<'executor', 'launchTask'>): void {
  sendStatus(api, body.task.taskId, 'TASK_STARTING')
  armMaxCompletionTime(api, forkTask(api, body.task))
  api.startTimer('dockerInspect', INSPECT_MS)
}

function taskShutdownGraceMs({ data }: ExecutorApi): number {
  return Math.max(0, truncateToSeconds(data.input.shutdownGraceMs - SHUTDOWN_MARGIN_MS))
}

/** Sends SIGTERM again with another `docker stop`. The earlier one continues in the Docker daemon. */
function stopAgain(api: ExecutorApi, task: SupervisedTask, graceMs: number): void {
  api.send(task.process, 'SIGTERM', {})
  shortenGrace(api, task, graceMs)
  if (task.unhealthy) scheduleStopRetry(api)
}

function scheduleStopRetry(api: ExecutorApi): void {
  api.startTimer('killRetry', KILL_RETRY_MS)
}

const EFFECTS = {
  dockerRun: on('launchTask', dockerRun),
  postpone: (api, event) => void api.data.postponed.push(event),
  /**
   * Called when the container ends during the inspection. Postponed kills are discarded, because they would find no
   * task. Source: docker/executor.cpp, reaped, _killTask.
   */
  postponeExit: ({ data }, event) => {
    data.postponed = [event]
  },
  noteOverdue: withTask(({ data }, task) => {
    const hasExited = data.postponed.some(({ type }) => type === 'exit')
    task.exceededMaxTime = !hasExited // A task that has exited already did not exceed its `max_completion_time`.
  }),
  /**
   * Sends TASK_RUNNING, unless the task has exceeded its `max_completion_time`, then handles the events that arrived
   * during `docker inspect`. Source: launchTask.
   */
  reportRunning: (api) => {
    const task = onlyTask(api)
    if (task && !task.exceededMaxTime) reportRunningAndStartChecks(api, task)
    for (const event of api.data.postponed.splice(0)) api.sendEvent(api.id, event)
  },
  dockerStop: onKill(kill),
  stopInShutdown: withTask((api, task) => kill(api, task, taskShutdownGraceMs(api))),
  stopOverdue: withTask(killOverdue),
  stopAgain: onKill(stopAgain),
  stopAgainInShutdown: withTask((api, task) => stopAgain(api, task, taskShutdownGraceMs(api))),
  scheduleStopRetry,
  retryStop: withTask((api, task) => stopAgain(api, task, killGraceMs(api, task))),
  cancelStopRetry: (api) => api.cancelTimer('killRetry'),
  sendSigkill: withTask(sendSigkill),
  checkHealth: withTask(checkHealth),
  reportEnd: onExit,
  startFailSafeTimer: (api) => api.startTimer('selfExit', FAIL_SAFE_MS),
  stopDriver,
} satisfies Effects<ExecutorApi>

export const DOCKER_EXECUTOR = defineExecutor('docker-executor', dockerMachine, EFFECTS, { docker: true })
