/**
 * Executors of several tasks: a framework's own executor, and the default executor of task groups. Source:
 * default_executor.cpp.
 */
import type { TaskExit } from '#model/messages/executorBodies.ts'
import type { Effect, Effects, SimEvent } from '../../kernel/definition.ts'
import { receiver, type Received } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import { type ExecutorApi, type SupervisedTask, defineExecutor } from './data.ts'
import { resumeChecks } from './health.ts'
import { beginNestedLaunch, endNestedLaunch, type NestedLaunch } from './nested.ts'
import { checkHealth } from './verdict.ts'
import { recordCause } from '../causes.ts'
import { beginSupervising, finishIfInstant, forkTask, launch, sendStatus } from './supervise.ts'
import { countAcknowledged, reportEnd, stopDriver, waitToExit } from './exit.ts'
import { kill, killGraceMs, sendSigkill, killOverdue, selfKillGraceMs } from './kill.ts'

const multi = setupMachine<typeof EFFECTS>()

const taskEvents = {
  killGrace: { actions: 'sendSigkill' },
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
        exit: { actions: 'reportEndInGroup' },
        lastEnded: 'leaving', // No task is left, or none can be reached without the agent.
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
function withTask(act: (api: ExecutorApi, task: SupervisedTask, event: SimEvent) => void): Effect<ExecutorApi> {
  return (api, event) => {
    const task = api.data.tasks.get(event['taskId'] as string)
    if (task) act(api, task, event)
  }
}

/**
 * Sends TASK_STARTING for each task, and waits until the agent has launched their containers. A KILL is ignored until
 * then. Source: default_executor.cpp, _launchGroup, kill.
 */
function launchContainers(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { tasks } = event.body.taskGroup
  for (const { taskId } of tasks) sendStatus(api, taskId, 'TASK_STARTING')
  const launches = tasks.map((task) => beginNestedLaunch(api, task))
  const slowestMs = Math.max(...launches.map(({ durationMs }) => durationMs))
  api.data.launching += tasks.length
  api.startTimer(`containerLaunch ${tasks[0]?.taskId}`, slowestMs, { type: 'containerLaunch', launches })
}

/**
 * Called when all containers of a group are launched: runs its tasks, or kills them if a launch failed. If the agent is
 * down, the containers cannot be launched, and the executor ends. Simplified: nested containers are forks. Source:
 * default_executor.cpp, __launchGroup.
 */
function startGroupTasks(api: ExecutorApi, event: SimEvent): void {
  const launches = event['launches'] as readonly NestedLaunch[]
  const taskIds = launches.map(({ task }) => task.taskId)
  for (const taskId of taskIds) endNestedLaunch(api, taskId)
  if (!api.isUp(api.data.input.agent)) return void api.sendEvent(api.id, { type: 'lastEnded' })
  api.data.launching -= launches.length
  const started = launches.filter(({ error }) => error === null).map(({ task }) => forkTask(api, task, taskIds))
  for (const task of started) beginSupervising(api, task)
  if (started.length === launches.length) return
  for (const { task, error } of launches)
    if (error !== null) sendStatus(api, task.taskId, 'TASK_FAILED', { message: error })
  for (const task of started) killSibling(api, task)
  exitIfNoTasks(api)
}

function exitIfNoTasks(api: ExecutorApi): void {
  if (api.data.tasks.size + api.data.launching === 0) api.sendEvent(api.id, { type: 'lastEnded' })
}

/**
 * Handles the end of a task. With `endsGroup`, if it failed or was killed with any exit status, the other tasks of its
 * group are killed too. Source: default_executor.cpp, waited.
 */
function onTaskExit(api: ExecutorApi, end: TaskExit, { endsGroup }: { readonly endsGroup: boolean }): void {
  const task = api.data.tasks.get(end.taskId)
  if (!task) return
  const state = reportEnd(api, task, end)
  const siblings = (task.group ?? []).flatMap((taskId) => api.data.tasks.get(taskId) ?? [])
  if (endsGroup && state !== 'TASK_FINISHED') for (const sibling of siblings) killSibling(api, sibling)
  exitIfNoTasks(api)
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
  if (traits.runsTaskGroups && !api.isUp(input.agent)) return void api.sendEvent(api.id, { type: 'lastEnded' })
  for (const task of api.data.tasks.values()) kill(api, task, selfKillGraceMs(api, task))
  exitIfNoTasks(api)
}

const on = receiver<ExecutorApi, 'executor'>()

const EFFECTS = {
  launch: on('launchTask', (api, { body }) => {
    if (!finishIfInstant(api, body.task)) launch(api, body.task)
  }),
  launchContainers: on('launchTaskGroup', launchContainers),
  startGroupTasks,
  /** Returns a framework message to its sender, as Mesos' example executors do. */
  echo: on('frameworkMessage', (api, { body: { data } }) => {
    api.send(api.data.input.driver, 'sendFrameworkMessage', { data })
  }),
  kill: on('killTask', (api, { body }) => {
    const task = api.data.tasks.get(body.taskId)
    if (task) kill(api, task, killGraceMs(api, task, body.killPolicy))
  }),
  sendSigkill: withTask(sendSigkill),
  killOverdue: withTask(killOverdue),
  killAll,
  checkHealth: withTask(checkHealth),
  resumeChecks,
  reportEnd: on('exit', (api, { body }) => onTaskExit(api, body, { endsGroup: false })),
  reportEndInGroup: on('exit', (api, { body }) => onTaskExit(api, body, { endsGroup: true })),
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
