/** Scenario actions on the batch and offer-hoarding frameworks. `whyNot` returns why one is impossible now, or null. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { hasTaskId } from '#model/jobTasks.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { currentScheduler, passToScheduler, type OnFramework } from '../schedulerInstances.ts'
import { type BatchData, isPendingBatchOf, liveTasksOf } from './data.ts'
import { refuseNotRunning } from '../parts/notRunning.ts'

export function notRegistered(api: ActionApi, { framework }: OnFramework): ActionRefusal | null {
  const state = api.stateOf(currentScheduler(api, framework))
  if (state === null) return refuseNotRunning(api, framework)
  return state === 'running.registered' || state === 'hoarding' ? null : refuse('notRegistered', { framework })
}

/** Returns the reason why a task cannot be killed: it is not launched. Ids of unknown jobs are allowed. */
function notLaunched(api: ActionApi, { framework, task }: ActionOf<'killTask'>): ActionRefusal | null {
  const { store } = api.dataOf(currentScheduler(api, framework)) as BatchData
  if (store.tasks.has(task)) return null
  const jobs = store.batches.filter(({ spec }) => spec.id === task || spec.id === task.replace(/-\d+$/, ''))
  if (jobs.length === 0) return null
  return refuse(jobs.some(({ spec }) => hasTaskId(spec, task)) ? 'taskNotLaunched' : 'taskNotRunning', { task })
}

const submitTasks: ActionDefinition<ActionOf<'submitTasks'>> = {
  whyNot: (api, { framework }) => {
    const state = api.stateOf(currentScheduler(api, framework))
    if (state === null) return refuseNotRunning(api, framework)
    return state.startsWith('running') ? null : refuse('frameworkLeaving', { framework })
  },
  perform: (api, action) =>
    void api.sendEvent(currentScheduler(api, action.framework), { tasks: submittedTasks(action), type: 'submitTasks' }),
}

function nothingToStop(api: ActionApi, { framework, job }: ActionOf<'stopJob'>): ActionRefusal | null {
  const { store } = api.dataOf(currentScheduler(api, framework)) as BatchData
  const isWaiting = store.batches.some((batch) => isPendingBatchOf(batch, job))
  return isWaiting || liveTasksOf(store, job).length > 0 ? null : refuse('jobHasNoTasks', { job })
}

export const BATCH_ACTIONS: ActionTable<'submitTasks' | 'stopJob'> = {
  submitTasks,
  stopJob: {
    whyNot: (api, action) => notRegistered(api, action) ?? nothingToStop(api, action),
    perform: passToScheduler,
  },
}

/** Actions that only make the scheduler send the Mesos call of that name. */
export const PLAIN_SCHEDULER_CALLS: ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'> = {
  killTask: {
    whyNot: (api, action) => notRegistered(api, action) ?? notLaunched(api, action),
    perform: passToScheduler,
  },
  suppress: { whyNot: notRegistered, perform: passToScheduler },
  revive: { whyNot: notRegistered, perform: passToScheduler },
  reconcile: { whyNot: notRegistered, perform: passToScheduler },
}
