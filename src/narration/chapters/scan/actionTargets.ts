/** Finds what the action at the trace record `ordinal` is aimed at: tasks, a workload (app or job), or a component. */
import { fieldOf, listOf } from '#base/json.ts'
import { actsOn, targetFrameworkOf } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionBody, Task } from '#facts/history/types.ts'
import { hasEnded } from '../facts.ts'
import { hostOfComponent } from './latestChapters.ts'
import { appOfAction, groupOfAction } from './requests.ts'
import type { Scan } from './scan.ts'
import { tasksOfExecutor } from './tasks.ts'
import type { WorkloadLog } from './types.ts'

/** `addAgent` has a whole definition where other actions have an id. */
export const agentIdOf = ({ agent }: ActionBody): string => String(fieldOf(agent, 'id') ?? agent)

/** The components at the ends of the link or the message that an action names. */
export function endpointsOfAction(action: ActionBody): readonly string[] {
  // The kinds of actions name their two ends differently: `between`, `from` and `to`, or `of` and `peer`.
  const { from, to, of, peer, message } = action
  // A message's id is `SENDER#NUMBER`.
  const sender = typeof message === 'string' ? message.slice(0, message.lastIndexOf('#')) : undefined
  return [...listOf(action, 'between'), from, sender, to, of, peer].filter((end) => typeof end === 'string')
}

/** The live tasks that an action names: by their executor or job, or in `task`, which holds the id of a task or of an app. */
export function tasksNamedBy(scan: Scan, action: ActionBody, ordinal: number): readonly Task[] {
  const { task: taskOrAppId, executor, framework } = action
  if (typeof executor === 'string') return tasksOfExecutor(scan, ordinal, executor)
  if (action.do === 'stopJob') {
    const tasks = scan.history.workload(String(action['job']), String(framework))?.tasks ?? []
    return tasks.filter((task) => task.acceptOrdinal < ordinal && !hasEnded(task, ordinal))
  }
  if (typeof taskOrAppId !== 'string') return []
  let tasks = scan.history.tasksWithId(taskOrAppId, ordinal)
  if (tasks.length === 0)
    tasks = scan.workloads.all().find(({ id }) => id === taskOrAppId || id === canonicalPath(taskOrAppId))?.tasks ?? []
  return tasks.filter((task) => !hasEnded(task, ordinal) && (!framework || task.framework === framework))
}

/** The workload that the action's chapter in the Overview is about; created if new. `task` is a task that it names. */
export function ensureWorkloadOfAction(scan: Scan, action: ActionBody, task: Task | undefined): WorkloadLog | null {
  const framework = targetFrameworkOf(action)
  if (task) {
    // A job does not replace a task, so there is no recovery to tell: the action gets a chapter without a workload.
    const { workload } = scan.taskLog(task)
    return workload.isAppOrBcsProcess ? workload : null
  }
  if (framework === null) return null
  if (action.do === 'submitTasks')
    return scan.workloads.addJob(framework, submittedTasks(action as ActionOf<'submitTasks'>))
  const app = appOfAction(action, scan.scenario)
  return app === null ? null : scan.workloads.ensure(framework, app)
}

/** What an action without a workload is about: `master`, or the id of a framework, a group, an agent or an app. */
export function idOfTarget(scan: Scan, action: ActionBody, task: Task | undefined): string | null {
  const { agent, role, app } = action
  const framework = targetFrameworkOf(action)
  if (task) return task.framework
  if (framework !== null) return groupOfAction(action) ?? framework
  if (agent !== undefined) return agentIdOf(action)
  if (role !== undefined || actsOn(action, 'master')) return 'master' // It keeps the weights and quotas of roles.
  if (typeof app === 'string') return canonicalPath(app)
  const ends = endpointsOfAction(action).map((component) => hostOfComponent(scan, component))
  const end = ends.find(({ kind }) => kind === 'agent') ?? ends.find(({ kind }) => kind === 'framework')
  return end?.id ?? null
}
