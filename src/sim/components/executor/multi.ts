/**
 * Executors of several tasks: a framework's own executor, and the default executor of task groups. Source:
 * default_executor.cpp.
 */
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Effect, Effects, SimEvent } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { chartWith } from '../define.ts'
import { type ExecutorApi, type SupervisedTask, defineExecutor } from './data.ts'
import { resumeChecks } from './health.ts'
import { beginNestedLaunch, endNestedLaunch } from './nested.ts'
import * as watch from './supervise.ts'
import { checkHealth } from './verdict.ts'
import { noteCause } from '../causes.ts'

const multi = chartWith<typeof EFFECTS>()

const supervised = {
  killGrace: { actions: 'killHard' },
  healthCheck: { actions: 'checkHealth' },
  maxCompletionTime: { actions: 'killOverdue' },
  killTask: { actions: 'kill' },
} as const

const gone = { type: 'final', entry: 'stopDriver' } as const

/**
 * A framework's own executor: reports TASK_RUNNING and the end of its tasks. In a shutdown it ends its tasks but, like
 * Mesos' example executors, never stops its driver, so it runs until the end of the grace period. Source: exec.cpp,
 * shutdown; executor/executor.cpp, _shutdown.
 */
export const customMachine = multi.createMachine({
  id: 'customExecutor',
  context: {},
  initial: 'starting',
  on: { acknowledged: { actions: 'countAcknowledged' } },
  states: {
    starting: { on: { registered: 'serving', shutdown: 'shuttingDown' } },
    serving: {
      on: {
        ...supervised,
        launchTask: { actions: 'launch' },
        frameworkMessage: { actions: 'echo' },
        exit: { actions: 'sayEnded' },
        shutdown: 'shuttingDown',
      },
    },
    shuttingDown: { entry: 'killAll', on: { ...supervised, exit: { actions: 'sayEnded' } } },
  },
})

/** The default executor runs task groups. A failed task ends its group, and the executor ends with its last task. */
export const defaultMachine = multi.createMachine({
  id: 'defaultExecutor',
  context: {},
  initial: 'starting',
  on: { acknowledged: { actions: 'countAcknowledged' } },
  states: {
    starting: { on: { registered: 'serving', shutdown: 'gone' } },
    serving: {
      on: {
        ...supervised,
        registered: { actions: 'resumeChecks' },
        launchTaskGroup: { actions: 'launchGroup' },
        containerLaunch: { actions: 'runGroup' },
        exit: { actions: 'sayEndedOfGroup' },
        lastEnded: 'leaving',
        shutdown: 'shuttingDown',
      },
    },
    shuttingDown: {
      entry: 'killAll',
      on: { ...supervised, exit: { actions: 'sayEnded' }, lastEnded: 'leaving' },
    },
    leaving: { entry: 'waitToGo', on: { selfExit: 'gone', settled: 'gone' } },
    gone,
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
function launchGroup(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { tasks } = event.body.taskGroup
  for (const { taskId } of tasks) watch.say(api, taskId, 'TASK_STARTING')
  const launches = tasks.map((task) => beginNestedLaunch(api, task))
  const errors = launches.map(({ error }) => error)
  const slowest = Math.max(...launches.map(({ ms }) => ms))
  api.data.launching += tasks.length
  api.arm(`containerLaunch ${tasks[0]?.taskId}`, slowest, { type: 'containerLaunch', tasks, errors })
}

/**
 * Called when all containers of a group are launched: runs its tasks, or kills them if a launch failed. If the agent is down, the containers cannot be
 * launched, and the executor ends. Simplified: nested containers are forks. Source: default_executor.cpp, __launchGroup.
 */
function runGroup(api: ExecutorApi, event: SimEvent): void {
  const tasks = event['tasks'] as readonly TaskInfo[]
  for (const { taskId } of tasks) endNestedLaunch(api, taskId)
  if (!api.isUp(api.data.input.agent)) return void api.step(api.id, { type: 'lastEnded' })
  api.data.launching -= tasks.length
  const ids = tasks.map(({ taskId }) => taskId)
  const errors = event['errors'] as readonly (string | null)[]
  const started = tasks.flatMap((info, k) => (errors[k] === null ? [watch.start(api, info, ids)] : []))
  for (const task of started) watch.sayRunning(api, task)
  if (started.length === tasks.length) return
  for (const [k, message] of errors.entries())
    if (message !== null) watch.say(api, ids[k] ?? '', 'TASK_FAILED', { message })
  for (const task of started) killSibling(api, task)
  goWithLast(api)
}

function goWithLast(api: ExecutorApi): void {
  if (api.data.tasks.size + api.data.launching === 0) api.step(api.id, { type: 'lastEnded' })
}

function sayEnded(api: ExecutorApi, { body }: Received<'executor', 'exit'>): void {
  const task = api.data.tasks.get(body.taskId)
  if (!task) return
  watch.sayEnded(api, task, body)
  goWithLast(api)
}

/**
 * Handles the end of a task. If it failed or was killed, with any exit status, the other tasks of its group are killed
 * too. Source: default_executor.cpp, waited.
 */
function sayEndedOfGroup(api: ExecutorApi, { body }: Received<'executor', 'exit'>): void {
  const task = api.data.tasks.get(body.taskId)
  if (!task) return
  const state = watch.sayEnded(api, task, body)
  if (state !== 'TASK_FINISHED') {
    for (const taskId of task.group ?? []) {
      const other = api.data.tasks.get(taskId)
      if (other) killSibling(api, other)
    }
  }
  goWithLast(api)
}

function killSibling(api: ExecutorApi, task: SupervisedTask): void {
  // A task that is being killed already ends for that reason.
  if (task.killed) return
  noteCause(api, { note: 'kill', framework: api.data.input.framework, task: task.info.taskId, reason: 'sibling' })
  watch.kill(api, task, watch.ownGrace(api, task))
}

function launch(api: ExecutorApi, { body }: Received<'executor', 'launchTask'>): void {
  if (!watch.finishAtOnce(api, body.task)) watch.launch(api, body.task)
}

function kill(api: ExecutorApi, { body }: Received<'executor', 'killTask'>): void {
  const task = api.data.tasks.get(body.taskId)
  if (task) watch.kill(api, task, watch.graceOf(api, task, body.killPolicy))
}

/** Returns a framework message to its sender, as Mesos' example executors do. */
function echo(api: ExecutorApi, event: Received<'executor', 'frameworkMessage'>): void {
  const { data } = event.body
  api.send(api.data.input.driver, 'sendFrameworkMessage', { data })
}

/**
 * Kills all tasks. The default executor can signal its nested containers only through the agent. Without the agent it
 * ends itself and reports no task as killed; the containers end with it. Source: default_executor.cpp, shutdown.
 */
function killAll(api: ExecutorApi): void {
  const { traits, input } = api.data
  if (traits.groups && !api.isUp(input.agent)) return void api.step(api.id, { type: 'lastEnded' })
  for (const task of api.data.tasks.values()) watch.kill(api, task, watch.ownGrace(api, task))
  goWithLast(api)
}

const EFFECTS = {
  launch: on('launchTask', launch),
  launchGroup: on('launchTaskGroup', launchGroup),
  runGroup,
  echo: on('frameworkMessage', echo),
  kill: on('killTask', kill),
  killHard: withTask(watch.killHard),
  killOverdue: withTask(watch.killOverdue),
  killAll,
  checkHealth: withTask(checkHealth),
  resumeChecks,
  sayEnded: on('exit', sayEnded),
  sayEndedOfGroup: on('exit', sayEndedOfGroup),
  waitToGo: watch.waitToGo,
  countAcknowledged: watch.countAcknowledged,
  stopDriver: watch.stopDriver,
} satisfies Effects<ExecutorApi>

export const CUSTOM_EXECUTOR = defineExecutor('custom-executor', customMachine, EFFECTS, {
  starting: false,
  many: true,
})
export const DEFAULT_EXECUTOR = defineExecutor('default-executor', defaultMachine, EFFECTS, {
  groups: true,
  many: true,
})
