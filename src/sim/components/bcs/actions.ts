/** Users' actions on BCS' processes and daemons. `whyNot` returns why an action is impossible now, or null. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { processActions } from '../agent/actions.ts'
import { notRegistered, PLAIN_SCHEDULER_CALLS } from '../batch/actions.ts'
import { runningInstances, schedulerData, passToClient, passToScheduler } from '../schedulerInstances.ts'
import { daemonId, processId } from './info.ts'
import { daemonProcess } from './processes.ts'
import type { BcsData } from './scheduler/data.ts'

export function usesBcs(api: Pick<ActionApi, 'scenario'>): boolean {
  return api.scenario.frameworks.some(({ kind }) => kind === 'bcs')
}

/** The daemon and the users' processes run outside Mesos' containers. A reboot ends them, and starts the daemon again. */
export function rebootBcsHost(api: ActionApi, agent: string): void {
  api.endProcess(daemonId(agent))
  const userProcessPrefix = processId('')
  for (const process of api.processesOn(agent)) if (process.startsWith(userProcessPrefix)) api.endProcess(process)
  api.startProcess(daemonProcess(agent))
}

const ON_PROCESS: ActionDefinition<ActionOf<'stopProcess' | 'reloadProcess' | 'restartProcess'>> = {
  whyNot: (api, action) => {
    const { framework, process } = action
    const app = schedulerData<BcsData>(api, framework)?.store.apps.get(process)
    if (!app) return refuse('noProcess', { framework, process })
    return app.stopping ? refuse('processStopping', { process }) : notRegistered(api, action)
  },
  perform: passToClient,
}

const WITHOUT_BCS = refuse('noBcs')

export const BCS_ACTIONS = {
  submitProcess: {
    whyNot: (api, { framework }) =>
      runningInstances(api, framework).length === 0 ? refuse('schedulerDown', { framework }) : null,
    perform: passToClient,
  },
  stopProcess: ON_PROCESS,
  reloadProcess: ON_PROCESS,
  restartProcess: ON_PROCESS,
  crashDaemon: {
    whyNot: (api, { agent }) => {
      if (!usesBcs(api)) return WITHOUT_BCS
      return api.processUp(daemonId(agent)) ? null : refuse('daemonNotRunning', { agent })
    },
    perform: (api, { agent }) => api.endProcess(daemonId(agent)),
  },
  restartDaemon: {
    whyNot: (api, { agent }) => {
      if (!usesBcs(api)) return WITHOUT_BCS
      return api.processUp(daemonId(agent)) ? refuse('daemonRunning', { agent }) : null
    },
    perform: (api, { agent }) => api.startProcess(daemonProcess(agent)),
  },
} satisfies Partial<ActionTable<ActionName>>

function unknownTask(api: ActionApi, { framework, task }: ActionOf<'killTask'>): ActionRefusal | null {
  const groups = [...(schedulerData<BcsData>(api, framework)?.store.groups.values() ?? [])]
  return groups.some(({ tasks }) => tasks.has(task)) ? null : refuse('noTask', { framework, task })
}

export const BCS_CALLS: ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'> = {
  ...PLAIN_SCHEDULER_CALLS,
  killTask: {
    whyNot: (api, action) => unknownTask(api, action) ?? notRegistered(api, action),
    perform: passToScheduler,
  },
}

function notRunning(api: ActionApi, { task }: { readonly task: string }): ActionRefusal | null {
  const state = api.stateOf(processId(task))
  return state === 'running' || state === 'foreground' ? null : refuse('processNotRunning', { task })
}

/** Actions on tasks whose process is run by the daemon of their agent. */
export const BCS_TASK_ACTIONS: ActionTable<'finishTask' | 'failTask' | 'exceedMemory' | 'setHealth'> = {
  ...processActions(processId, notRunning),
  exceedMemory: {
    whyNot: (_api, { task }) => refuse('noMemoryLimit', { task }),
    perform: () => undefined,
  },
}
