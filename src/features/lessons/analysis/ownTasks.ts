/**
 * Tells the tasks of the lesson's scenario from those that the learner added, so that a goal cannot be met with
 * dummies. Say the lesson gives `batch` the job `a × 2`, and the learner adds the tasks `b` and `a-1`:
 *
 *     id     in the lesson   in the learner's scenario   counts
 *     a-0    once            once                        yes
 *     a-1    once            twice                       no: the task that runs may be the added one
 *     b      never           once                        no
 *
 * A task of an app counts if the lesson's run ends with that app.
 */
import { historyOf } from '#facts/history/history.ts'
import type { Task } from '#facts/history/types.ts'
import { taskIdsOf } from '#facts/why/batchTasks.ts'
import { type JudgedRun, batchTaskSpecs } from './judgedRun.ts'

/** `count`: the number of tasks that the lesson's scenario gives the framework. */
export function lessonOwnTasks(framework: string, learnerRun: JudgedRun, lessonRun: JudgedRun) {
  const ids = batchTaskSpecs(lessonRun.scenario, framework).flatMap(taskIdsOf)
  // By task id: occurrences in the lesson minus those in the learner's scenario. Only a task with 0 counts.
  const balance = new Map<string, number>()
  for (const id of ids) balance.set(id, (balance.get(id) ?? 0) + 1)
  for (const id of batchTaskSpecs(learnerRun.scenario, framework).flatMap(taskIdsOf))
    balance.set(id, (balance.get(id) ?? 0) - 1)
  const apps = historyOf(lessonRun).workloads.filter(
    (app) => app.framework === framework && app.kind !== 'job' && app.counts.at(-1)?.presence !== 'gone',
  )
  return {
    count: ids.length + apps.reduce((sum, { counts }) => sum + (counts.at(-1)?.wanted ?? 0), 0),
    includes: (task: Task) => balance.get(task.id) === 0 || apps.some(({ id }) => id === task.app),
  }
}
