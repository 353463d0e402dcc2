/** Users' actions on the scheduler of any framework: crash it, restart it, start a second instance. */
import { cloneData } from '#base/platform.ts'
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionTable } from '../kernel/definition.ts'
import { frameworkProcess } from './frameworkProcess.ts'
import { currentScheduler, otherInstance, restartingInstance, runningInstances } from './schedulerInstances.ts'
import { refuseNotRunning } from './parts/notRunning.ts'

function restartRefusal(api: ActionApi, { framework, takeover }: ActionOf<'restartScheduler'>): ActionRefusal | null {
  const up = runningInstances(api, framework)
  if (takeover !== true) return up.length === 0 ? null : refuse('alreadyRunning', { id: framework })
  if (up.length === 2) return refuse('twoSchedulers', { framework })
  return up.length === 1 ? null : refuse('noSchedulerToReplace', { framework })
}

/**
 * `takeover`: starts a second instance beside the running one, with a copy of its persistent state (`store`).
 * `forgets`: the new process starts without any persistent state.
 */
function restart(api: ActionApi, { framework, takeover, forgets }: ActionOf<'restartScheduler'>): void {
  const spec = api.scenario.frameworks.find(({ id }) => id === framework)
  if (!spec) return
  const current = currentScheduler(api, framework)
  const { store } = (api.dataOf(current) ?? {}) as { readonly store?: object }
  const plan =
    takeover === true
      ? frameworkProcess(spec, otherInstance(framework, current), forgets === true ? {} : { store: cloneData(store) })
      : frameworkProcess(spec, current, forgets === true ? { lostStore: api.diskOf(current)?.['store'] } : {})
  if (plan) api.startProcess(forgets === true ? { ...plan, wiped: true } : plan)
}

export const SCHEDULER_ACTIONS: ActionTable<'crashScheduler' | 'restartScheduler'> = {
  crashScheduler: {
    // A Marathon that has exited and awaits its automatic restart can be crashed too, and then stays down.
    whyNot: (api, { framework }) =>
      runningInstances(api, framework).length > 0 || restartingInstance(api, framework)
        ? null
        : refuseNotRunning(api, framework),
    perform: (api, { framework }) => api.endProcess(currentScheduler(api, framework)),
  },
  restartScheduler: { whyNot: restartRefusal, perform: restart },
}
