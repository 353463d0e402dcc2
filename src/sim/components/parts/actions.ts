/**
 * The table of the scenario actions (faults, operator requests…) whose code is loaded on demand. An action has two
 * functions: `whyNot` returns the reason why it is impossible now, or null, and `perform` carries it out.
 *
 * Some actions have a variant for each kind of framework, which is chosen here. BCS is Tencent's framework, whose tasks
 * are run by a daemon on each host. `acceptingAppIdAsTask` lets the user give an app's id in place of a task's id.
 */
import type { NetworkAction } from '#model/actions/descriptions.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { AGENT_ACTIONS, MESOS_TASK_ACTIONS } from '../agent/actions.ts'
import { LAUNCH_ACTIONS } from '../agent/launchActions.ts'
import { BATCH_ACTIONS, PLAIN_SCHEDULER_CALLS } from '../batch/actions.ts'
import { BCS_ACTIONS, BCS_CALLS, BCS_TASK_ACTIONS, rebootBcsHost, usesBcs } from '../bcs/actions.ts'
import { processId } from '../bcs/info.ts'
import { daemonProcess } from '../bcs/processes.ts'
import type { CORE } from '../cluster.ts'
import { MARATHON_COMMON_ACTIONS, acceptingAppIdAsTask } from '../marathon/commonActions.ts'
import { MASTER_ACTIONS } from '../master/actions.ts'
import { SCHEDULER_ACTIONS } from '../schedulerActions.ts'

type SchedulerCalls = ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'>
type TaskActions = ActionTable<'finishTask' | 'failTask' | 'exceedMemory' | 'setHealth'>

/** Network and `CORE` actions are always loaded. `call`, a raw call of the scheduler API, is in `external.ts`. */
type DefinedElsewhere = NetworkAction | keyof typeof CORE.actions | 'call'

/** An action that delegates to the variant that `choose` returns. */
function dispatchedAction<A extends ActionName>(
  choose: (api: ActionApi, action: ActionOf<A>) => ActionDefinition<ActionOf<A>>,
): ActionDefinition<ActionOf<A>> {
  return {
    whyNot: (api, action) => choose(api, action).whyNot(api, action),
    perform: (api, action) => choose(api, action).perform(api, action),
  }
}

/** Calls of a scheduler, by the kind of its framework. */
function callsOf({ scenario }: ActionApi, framework: string): SchedulerCalls {
  const kind = scenario.frameworks.find(({ id }) => id === framework)?.kind
  if (kind === 'marathon') return MARATHON_COMMON_ACTIONS
  return kind === 'bcs' ? BCS_CALLS : PLAIN_SCHEDULER_CALLS
}

function taskActionsOf(api: ActionApi, task: string): TaskActions {
  const isBcsTask = api.hasMachine(processId(task))
  return isBcsTask ? BCS_TASK_ACTIONS : MESOS_TASK_ACTIONS
}

export const actions: ActionTable<Exclude<ActionName, DefinedElsewhere>> = {
  ...MASTER_ACTIONS,
  ...AGENT_ACTIONS,
  ...LAUNCH_ACTIONS,
  ...SCHEDULER_ACTIONS,
  ...BATCH_ACTIONS,
  ...BCS_ACTIONS,
  killTask: acceptingAppIdAsTask(dispatchedAction((api, { framework }) => callsOf(api, framework).killTask)),
  suppress: dispatchedAction((api, { framework }) => callsOf(api, framework).suppress),
  revive: dispatchedAction((api, { framework }) => callsOf(api, framework).revive),
  reconcile: dispatchedAction((api, { framework }) => callsOf(api, framework).reconcile),
  finishTask: acceptingAppIdAsTask(dispatchedAction((api, { task }) => taskActionsOf(api, task).finishTask)),
  failTask: acceptingAppIdAsTask(dispatchedAction((api, { task }) => taskActionsOf(api, task).failTask)),
  exceedMemory: acceptingAppIdAsTask(dispatchedAction((api, { task }) => taskActionsOf(api, task).exceedMemory)),
  setHealth: acceptingAppIdAsTask(dispatchedAction((api, { task }) => taskActionsOf(api, task).setHealth)),
  restartAgent: {
    ...AGENT_ACTIONS.restartAgent,
    perform: (api, action) => {
      const rebooted = action.rebooted === true || api.isPoweredOff(action.agent)
      api.powerOn(action.agent)
      if (rebooted && usesBcs(api)) rebootBcsHost(api, action.agent)
      AGENT_ACTIONS.restartAgent.perform(api, { ...action, rebooted })
    },
  },
  addAgent: {
    ...AGENT_ACTIONS.addAgent,
    perform: (api, action) => {
      // With BCS every host has a daemon, so a new one needs one too.
      if (usesBcs(api)) api.startProcess(daemonProcess(action.agent.id))
      AGENT_ACTIONS.addAgent.perform(api, action)
    },
  },
}
