/**
 * The user's actions on Tencent BCS, a framework that runs programs without containers: a daemon on each agent starts
 * one OS process per task. BCS also calls a whole app a "process", so `action.process` is the name of an app, whereas
 * `processId(task)` and `api.endProcess` refer to simulated OS processes.
 *
 * Each action has `whyNot`, which returns why it is impossible now (or null), and `perform`.
 */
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

/** `passToClient` has the simulated HTTP client send the action to BCS' API. */
const REQUEST_ABOUT_APP: ActionDefinition<ActionOf<'stopProcess' | 'reloadProcess' | 'restartProcess'>> = {
  whyNot: (api, action) => {
    const { framework, process } = action
    const app = schedulerData<BcsData>(api, framework)?.store.apps.get(process)
    if (!app) return refuse('noProcess', { framework, process })
    return app.stopping ? refuse('processStopping', { process }) : notRegistered(api, action)
  },
  perform: passToClient,
}

/** Actions that exist only for BCS. */
export const BCS_ACTIONS = {
  submitProcess: {
    whyNot: (api, { framework }) =>
      runningInstances(api, framework).length === 0 ? refuse('schedulerDown', { framework }) : null,
    perform: passToClient,
  },
  stopProcess: REQUEST_ABOUT_APP,
  reloadProcess: REQUEST_ABOUT_APP,
  restartProcess: REQUEST_ABOUT_APP,
  crashDaemon: {
    whyNot: (api, { agent }) => {
      if (!usesBcs(api)) return refuse('noBcs')
      return api.processUp(daemonId(agent)) ? null : refuse('daemonNotRunning', { agent })
    },
    perform: (api, { agent }) => api.endProcess(daemonId(agent)),
  },
  restartDaemon: {
    whyNot: (api, { agent }) => {
      if (!usesBcs(api)) return refuse('noBcs')
      if (api.isPoweredOff(agent)) return refuse('poweredOff', { agent })
      return api.processUp(daemonId(agent)) ? refuse('daemonRunning', { agent }) : null
    },
    perform: (api, { agent }) => api.startProcess(daemonProcess(agent)),
  },
} satisfies Partial<ActionTable<ActionName>>

function refuseIfTaskUnknown(api: ActionApi, { framework, task }: ActionOf<'killTask'>): ActionRefusal | null {
  const groups = [...(schedulerData<BcsData>(api, framework)?.store.groups.values() ?? [])]
  return groups.some(({ tasks }) => tasks.has(task)) ? null : refuse('noTask', { framework, task })
}

/** Actions that make a scheduler send a call to Mesos. Each kind of framework has such a table. */
export const BCS_CALLS: ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'> = {
  ...PLAIN_SCHEDULER_CALLS,
  killTask: {
    whyNot: (api, action) => refuseIfTaskUnknown(api, action) ?? notRegistered(api, action),
    perform: passToScheduler,
  },
}

function findRunningProgram(api: ActionApi, { task }: { readonly task: string }): string | undefined {
  const state = api.stateOf(processId(task))
  // In the state `foreground`, the program runs too, but as a start script that has not returned.
  return state === 'running' || state === 'foreground' ? processId(task) : undefined
}

/** Actions on a task's OS process. Without a container it has no memory limit, so `exceedMemory` is always refused. */
export const BCS_TASK_ACTIONS: ActionTable<'finishTask' | 'failTask' | 'exceedMemory' | 'setHealth'> = {
  ...processActions(findRunningProgram, 'processNotRunning'),
  exceedMemory: {
    whyNot: (_api, { task }) => refuse('noMemoryLimit', { task }),
    perform: () => undefined,
  },
}
