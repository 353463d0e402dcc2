/** Finds the actions whose app, pod, job or task has the same id as one of another framework. */
import { getOrAdd } from '#base/collections.ts'
import { listDefinitions } from '#model/import/members.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { ActionDraft } from '#store/session/possible.ts'

function idsIn(draft: ActionDraft): readonly string[] {
  if (draft.do === 'submitGroup') return listDefinitions(draft.group).map(({ id }) => canonicalPath(String(id)))
  if ('tasks' in draft) return draft.tasks.map(({ id }) => id)
  if ('task' in draft) return [draft.task]
  const app = podOfAction(draft) ?? ('app' in draft ? draft.app : undefined)
  return app === undefined ? [] : [canonicalPath(typeof app === 'string' ? app : String(app['id']))]
}

const frameworkOf = (draft: ActionDraft): string | undefined => ('framework' in draft ? draft.framework : undefined)

/** A list shows a label for each action, so the actions are read only once. */
const FRAMEWORKS_BY_ID = new WeakMap<readonly ActionDraft[], ReadonlyMap<string, ReadonlySet<string>>>()

function frameworksById(actions: readonly ActionDraft[]): ReadonlyMap<string, ReadonlySet<string>> {
  const byId = new Map<string, Set<string>>()
  for (const action of actions) {
    const framework = frameworkOf(action)
    if (framework) for (const id of idsIn(action)) getOrAdd(byId, id, () => new Set()).add(framework)
  }
  return byId
}

/** The draft's framework if one of the `actions` names its subject for another framework; otherwise undefined. */
export function distinguishingFramework(draft: ActionDraft, actions: readonly ActionDraft[]): string | undefined {
  const framework = frameworkOf(draft)
  if (framework === undefined || actions.length === 0) return undefined
  const byId = getOrAdd(FRAMEWORKS_BY_ID, actions, () => frameworksById(actions))
  const isShared = (id: string): boolean => [...(byId.get(id) ?? [])].some((other) => other !== framework)
  return idsIn(draft).some(isShared) ? framework : undefined
}
