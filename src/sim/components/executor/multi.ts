/**
 * The two executors that run several tasks: a framework's custom executor, and Mesos' default executor, which runs task
 * groups (pods). Each has a state machine, whose actions are the functions in `EFFECTS` at the end of this file.
 * The event `exit` means that a task's process has ended. Source: default_executor.cpp.
 */
import type { TaskExit } from '#model/messages/executorBodies.ts'
import type { Effect, Effects, SimEvent } from '../../kernel/definition.ts'
import { receiver, type Received } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import { type ExecutorApi, type SupervisedTask, defineExecutor } from './data.ts'
import { resumeChecks } from './health.ts'
import { beginNestedLaunch, endNestedLaunch, type NestedLaunch } from './nested.ts'
import { checkHealth } from './healthReport.ts'
import { recordCause } from '../causes.ts'
import { beginSupervising, finishIfInstant, forkTask, launch, sendStatus } from './supervise.ts'
import { countAcknowledged, reportEnd, stopDriver, waitToExit } from './exit.ts'
import { kill, killGraceMs, sendSigkill, killOverdue, selfKillGraceMs } from './kill.ts'

const multi = setupMachine<typeof EFFECTS>()

/** Three timers of each task, and the scheduler's request to kill it. */
const taskEvents = {
  killGrace: { actions: 'sendSigkill' }, // The grace period after SIGTERM is over.
  healthCheck: { actions: 'checkHealth' },
  maxCompletionTime: { actions: 'killOverdue' },
  killTask: { actions: 'kill' },
} as const

/**
 * A framework's own executor: reports TASK_RUNNING and the end of its tasks. In a shutdown it ends its tasks but, like
 * Mesos' example executors, never stops its driver, so it runs until the end of the grace period. Source: exec.cpp,
 * shutdown; executor/executor.cpp, _shutdown.
 */
export const customMachine = multi.createMachine({
  id: 'customExecutor',
  initial: 'starting',
  on: { acknowledged: { actions: 'countAcknowledged' } },
  states: {
    starting: { on: { registered: 'serving', shutdown: 'shuttingDown' } },
    serving: {
      on: {
        ...taskEvents,
        launchTask: { actions: 'launch' },
        frameworkMessage: { actions: 'echo' },
        exit: { actions: 'reportEnd' },
        shutdown: 'shuttingDown',
      },
    },
    shuttingDown: { entry: 'killAll', on: { ...taskEvents, exit: { actions: 'reportEnd' } } },
  },
})

/** The default executor runs task groups. A failed task ends its group, and the executor ends with its last task. */
export const defaultMachine = multi.createMachine({
  id: 'defaultExecutor',
  initial: 'starting',
  on: { acknowledged: { actions: 'countAcknowledged' } },
  states: {
    starting: { on: { registered: 'serving', shutdown: 'gone' } },
    serving: {
      on: {
        ...taskEvents,
        registered: { actions: 'resumeChecks' },
        launchTaskGroup: { actions: 'launchContainers' },
        containerLaunch: { actions: 'startGroupTasks' },
        exited: { actions: 'abortLaunches' },
        exit: { actions: 'reportEndInGroup' },
        lastEnded: 'leaving', // Sent by `leave`.
        shutdown: 'shuttingDown',
      },
    },
    shuttingDown: {
      entry: 'killAll',
      on: { ...taskEvents, exit: { actions: 'reportEnd' }, lastEnded: 'leaving' },
    },
    // `settled`: all status updates are acknowledged. `selfExit`: the wait has timed out.
    leaving: { entry: 'waitToExit', on: { selfExit: 'gone', settled: 'gone' } },
    gone: { type: 'final', entry: 'stopDriver' },
  },
})

/** Wraps an effect so that it gets the task of the timer event. */
function withTimerTask(act: (api: ExecutorApi, task: SupervisedTask, event: SimEvent) => void): Effect<ExecutorApi> {
  return (api, event) => {
    const task = api.data.tasks.get(event['taskId'] as string)
    if (task) act(api, task, event)
  }
}

/**
 * First half of a group's launch: sends TASK_STARTING, and waits until the agent has launched a nested container for
 * each task. So far the tasks are only listed in `launching`, and a KILL for them is ignored. Source:
 * default_executor.cpp, _launchGroup, kill.
 */
function launchContainers(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { tasks } = event.body.taskGroup
  const { agent } = api.data.input
  for (const { taskId } of tasks) api.data.launching.add(taskId)
  if (!api.isUp(agent)) return abortLaunches(api)
  api.link(agent) // The launch calls have a connection of their own.
  for (const { taskId } of tasks) sendStatus(api, taskId, 'TASK_STARTING')
  const launches = tasks.map((task) => beginNestedLaunch(api, task))
  const slowestMs = Math.max(...launches.map(({ durationMs }) => durationMs))
  api.startTimer(`containerLaunch ${tasks[0]?.taskId}`, slowestMs, { type: 'containerLaunch', launches })
}

/**
 * Second half of a group's launch: starts the tasks' processes. If one container has failed to launch, the rest of the
 * group is killed. Simplified: nested containers are forks. Source: default_executor.cpp, __launchGroup.
 */
function startGroupTasks(api: ExecutorApi, event: SimEvent): void {
  const launches = event['launches'] as readonly NestedLaunch[]
  const taskIds = launches.map(({ task }) => task.taskId)
  const { input, launching } = api.data
  if (!api.isUp(input.agent)) return abortLaunches(api)
  for (const taskId of taskIds) {
    endNestedLaunch(api, taskId)
    launching.delete(taskId)
  }
  if (launching.size === 0) api.unlink(input.agent)
  const started = launches.filter(({ error }) => error === null).map(({ task }) => forkTask(api, task, taskIds))
  for (const task of started) beginSupervising(api, task)
  if (started.length === launches.length) return

  for (const { task, error } of launches)
    if (error !== null) sendStatus(api, task.taskId, 'TASK_FAILED', { message: error })
  for (const task of started) killSibling(api, task)
  leaveIfIdle(api)
}

/** The agent does the downloads, so they end with it, and the executor gives up. Source: default_executor.cpp, __launchGroup. */
function abortLaunches(api: ExecutorApi): void {
  const { input, launching } = api.data
  for (const taskId of launching) {
    recordCause(api, { note: 'launchAborted', framework: input.framework, task: taskId })
    endNestedLaunch(api, taskId)
  }
  leave(api)
}

/** Makes the default executor exit. The custom executor ignores this event, because it stays to wait for more tasks. */
function leave(api: ExecutorApi): void {
  api.sendEvent(api.id, { type: 'lastEnded' })
}

function leaveIfIdle(api: ExecutorApi): void {
  if (api.data.tasks.size === 0 && api.data.launching.size === 0) leave(api)
}

/**
 * Reports a task's final state. With `failureKillsGroup`, any state but TASK_FINISHED also kills the other tasks of its
 * group. Source: default_executor.cpp, waited.
 */
function onTaskExit(api: ExecutorApi, end: TaskExit, { failureKillsGroup = false } = {}): void {
  const task = api.data.tasks.get(end.taskId)
  if (!task) return
  const finalState = reportEnd(api, task, end) // This also removes the task from `tasks`.
  if (failureKillsGroup && finalState !== 'TASK_FINISHED') {
    const siblings = (task.group ?? []).flatMap((taskId) => api.data.tasks.get(taskId) ?? [])
    for (const sibling of siblings) killSibling(api, sibling)
  }
  leaveIfIdle(api)
}

function killSibling(api: ExecutorApi, task: SupervisedTask): void {
  // A task that is already being killed keeps the first kill as its recorded cause.
  if (task.killed) return
  recordCause(api, { note: 'kill', framework: api.data.input.framework, task: task.info.taskId, reason: 'sibling' })
  kill(api, task, selfKillGraceMs(api, task))
}

/**
 * Kills all tasks. The default executor can signal its nested containers only through the agent. Without the agent it
 * ends itself and reports no task as killed; the containers end with it. Source: default_executor.cpp, shutdown.
 */
function killAll(api: ExecutorApi): void {
  const { traits, input } = api.data
  if (traits.runsTaskGroups && !api.isUp(input.agent)) return leave(api)
  for (const task of api.data.tasks.values()) kill(api, task, selfKillGraceMs(api, task))
  leaveIfIdle(api)
}

/** `on(NAME, fn)` gives `fn` the typed body of the message NAME. */
const on = receiver<ExecutorApi, 'executor'>()

const EFFECTS = {
  launch: on('launchTask', (api, { body }) => {
    const hasFinished = finishIfInstant(api, body.task) // A command that takes 0 ms needs no process.
    if (!hasFinished) launch(api, body.task)
  }),
  launchContainers: on('launchTaskGroup', launchContainers),
  startGroupTasks,
  abortLaunches,
  /** Returns a framework message to its sender, as Mesos' example executors do. */
  echo: on('frameworkMessage', (api, { body: { data } }) => {
    api.send(api.data.input.driver, 'sendFrameworkMessage', { data })
  }),
  kill: on('killTask', (api, { body }) => {
    const task = api.data.tasks.get(body.taskId)
    if (task) kill(api, task, killGraceMs(api, task, body.killPolicy))
  }),
  sendSigkill: withTimerTask(sendSigkill),
  killOverdue: withTimerTask(killOverdue),
  killAll,
  checkHealth: withTimerTask(checkHealth),
  resumeChecks,
  reportEnd: on('exit', (api, { body }) => onTaskExit(api, body)),
  reportEndInGroup: on('exit', (api, { body }) => onTaskExit(api, body, { failureKillsGroup: true })),
  waitToExit,
  countAcknowledged,
  stopDriver,
} satisfies Effects<ExecutorApi>

export const CUSTOM_EXECUTOR = defineExecutor('custom-executor', customMachine, EFFECTS, {
  sendsTaskStarting: false,
  runsManyTasks: true,
})
export const DEFAULT_EXECUTOR = defineExecutor('default-executor', defaultMachine, EFFECTS, {
  runsTaskGroups: true,
  runsManyTasks: true,
})
