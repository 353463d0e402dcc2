/** How Marathon handles the actions that all schedulers have, such as killing a task. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import type { Action, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import {
  currentScheduler,
  type OnFramework,
  schedulerData,
  passToClient,
  passToScheduler,
} from '../schedulerInstances.ts'
import type { MarathonData } from './data.ts'
import { taskNamed } from './taskNamed.ts'
import { refuseUnlessLeading } from './actions.ts'

function killRefusal(api: ActionApi, { framework, task, scale }: ActionOf<'killTask'>): ActionRefusal | null {
  const idParts = parseTaskId(task) ?? parsePodTaskId(task)
  const instance = idParts && schedulerData<MarathonData>(api, framework)?.store.instances.get(idParts.instance)
  const isPodContainer = instance?.task?.containers?.some(({ id }) => id === task)
  if (isPodContainer) return scale === true ? refuse('killAndScalePod', { task }) : null
  return instance?.task?.id === task ? null : refuse('noTask', { framework, task })
}

const ALWAYS_REFUSED: ActionDefinition<OnFramework> = {
  whyNot: (_, { framework }) => refuse('marathonManagesRoles', { framework }),
  perform: () => undefined,
}

/** Marathon's variants of the actions that other kinds of schedulers have too. */
export const MARATHON_COMMON_ACTIONS: ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'> = {
  killTask: {
    whyNot: (api, action) => refuseUnlessLeading(api, action) ?? killRefusal(api, action),
    perform: passToClient,
  },
  suppress: ALWAYS_REFUSED,
  revive: ALWAYS_REFUSED,
  reconcile: {
    whyNot: (api, action) => {
      const isRegistered = api.stateOf(currentScheduler(api, action.framework)) === 'leading.registered'
      return (
        refuseUnlessLeading(api, action) ??
        (isRegistered ? null : refuse('notRegistered', { framework: action.framework }))
      )
    },
    perform: passToScheduler,
  },
}

/** Wraps an action on a task, so that the user may write an app's id, such as `/web`, for that app's only task. */
export function acceptingAppIdAsTask<A extends Action & { readonly task: string; readonly framework?: unknown }>(
  definition: ActionDefinition<A>,
): ActionDefinition<A> {
  const findTask = (api: ActionApi, { task, framework }: A) =>
    taskNamed(api, task, typeof framework === 'string' ? framework : undefined)
  return {
    whyNot: (api, action) => {
      const found = findTask(api, action)
      return 'task' in found ? definition.whyNot(api, { ...action, task: found.task }) : found.problem
    },
    perform: (api, action) => {
      const found = findTask(api, action)
      if ('task' in found) definition.perform(api, { ...action, task: found.task })
    },
  }
}
