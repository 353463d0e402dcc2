/**
 * The scenario actions (faults, operator requests…) that are loaded on demand. The always loaded ones are in `CORE` and
 * `kernel/networkActions.ts`. Where an action differs by the kind of framework or task, its variant is chosen here.
 */
import '#model/errors/reporting.ts'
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
import { MARATHON_CALLS, onTaskNamed } from '../marathon/actions.ts'
import { MASTER_ACTIONS } from '../master/actions.ts'
import { SCHEDULER_ACTIONS } from '../schedulerActions.ts'

/** An action whose definition is chosen when it is performed. */
function dispatchedAction<A extends ActionName>(
  choose: (api: ActionApi, action: ActionOf<A>) => ActionDefinition<ActionOf<A>>,
): ActionDefinition<ActionOf<A>> {
  return {
    whyNot: (api, action) => choose(api, action).whyNot(api, action),
    perform: (api, action) => choose(api, action).perform(api, action),
  }
}

/** Calls of a scheduler, by the kind of its framework. */
function callsOf({ scenario }: ActionApi, framework: string): typeof BCS_CALLS {
  const kind = scenario.frameworks.find(({ id }) => id === framework)?.kind
  if (kind === 'marathon') return MARATHON_CALLS
  return kind === 'bcs' ? BCS_CALLS : PLAIN_SCHEDULER_CALLS
}

/** A task is BCS's if a BCS process (a state machine) exists for it. */
function taskActionsOf(api: ActionApi, task: string): typeof BCS_TASK_ACTIONS {
  return api.hasMachine(processId(task)) ? BCS_TASK_ACTIONS : MESOS_TASK_ACTIONS
}

export const actions: ActionTable<Exclude<ActionName, NetworkAction | keyof typeof CORE.actions | 'call'>> = {
  ...MASTER_ACTIONS,
  ...AGENT_ACTIONS,
  ...LAUNCH_ACTIONS,
  ...SCHEDULER_ACTIONS,
  ...BATCH_ACTIONS,
  ...BCS_ACTIONS,
  killTask: onTaskNamed(dispatchedAction((api, { framework }) => callsOf(api, framework).killTask)),
  suppress: dispatchedAction((api, { framework }) => callsOf(api, framework).suppress),
  revive: dispatchedAction((api, { framework }) => callsOf(api, framework).revive),
  reconcile: dispatchedAction((api, { framework }) => callsOf(api, framework).reconcile),
  finishTask: onTaskNamed(dispatchedAction((api, { task }) => taskActionsOf(api, task).finishTask)),
  failTask: onTaskNamed(dispatchedAction((api, { task }) => taskActionsOf(api, task).failTask)),
  exceedMemory: onTaskNamed(dispatchedAction((api, { task }) => taskActionsOf(api, task).exceedMemory)),
  setHealth: onTaskNamed(dispatchedAction((api, { task }) => taskActionsOf(api, task).setHealth)),
  restartAgent: {
    ...AGENT_ACTIONS.restartAgent,
    perform: (api, action) => {
      if (action.rebooted === true && usesBcs(api)) rebootBcsHost(api, action.agent)
      AGENT_ACTIONS.restartAgent.perform(api, action)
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
