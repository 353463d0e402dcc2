/**
 * Detects a learner who cheats in a challenge by removing or shrinking the work that does not fit. `run` is the
 * learner's attempt. `original` is the run of the unedited lesson; `given` is an item of it.
 */
import type { Finding } from '#model/lesson/goal.ts'
import type { FrameworkSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import { finalApps, type JudgedRun, batchTaskSpecs } from './judgedRun.ts'
import { addedActions } from './rules.ts'

/** Finds the first framework, task or app that the learner removed or shrank. */
export function findRemovedWork(run: JudgedRun, original: JudgedRun): Finding | null {
  for (const framework of original.scenario.frameworks) {
    if (isStopped(framework, run.scenario, original.scenario)) return { is: 'removed', name: framework.id }
    const tasks = batchTaskSpecs(run.scenario, framework.id)
    const reduced = batchTaskSpecs(original.scenario, framework.id).find(
      (given) => !tasks.some((task) => isAsLarge(task, given)),
    )
    if (reduced) return { is: 'changed', name: reduced.id }
  }
  for (const action of addedActions(run.scenario, original.scenario)) {
    if (action.do !== 'stopJob') continue
    const isGiven = batchTaskSpecs(original.scenario, action.framework).some(({ id }) => id === action.job)
    if (isGiven) return { is: 'removed', name: action.job }
  }
  const apps = finalApps(run)
  for (const [name, { wanted }] of finalApps(original)) {
    const app = apps.get(name)
    if (!app || app.wanted < wanted) return { is: app ? 'shrunk' : 'removed', name }
  }
  return null
}

function isAsLarge(task: TaskSpec, given: TaskSpec): boolean {
  const isSame = task.id === given.id && task.runMs === given.runMs && task.atMs === given.atMs
  return isSame && (task.count ?? 1) >= (given.count ?? 1) && task.cpus >= given.cpus && task.mem >= given.mem
}

/** Whether the learner removed or stopped a framework. A crash that is followed by a restart does not count. */
function isStopped({ id, stopAtMs }: FrameworkSpec, scenario: Scenario, original: Scenario): boolean {
  const added = addedActions(scenario, original).filter((action) => action['framework'] === id)
  const lastCrashOrRestart = scenario.actions.findLast(
    (action) => action['framework'] === id && (action.do === 'crashScheduler' || action.do === 'restartScheduler'),
  )
  const isLeftDown = lastCrashOrRestart?.do === 'crashScheduler' && added.includes(lastCrashOrRestart)
  const edited = scenario.frameworks.find((framework) => framework.id === id)
  return !edited || edited.stopAtMs !== stopAtMs || isLeftDown || added.some((action) => action.do === 'teardown')
}
