/** Finds the imported apps that were valid, but whose requests were refused in the run, as during a deployment. */
import type { Words } from '#content/locales/words.ts'
import { refusalsOf } from '#narration/refusals/actionRefusal.ts'
import { appsInGroup } from '#model/import/apps.ts'
import { appIdOfAction, definitionOfAction } from '#model/marathon/appRequest.ts'
import type { Action } from '#model/scenario/document.ts'
import type { RefusedApp } from '#store/links/importPlan.ts'
import type { Branch } from '#store/session/session.ts'
import { refusalText } from '../../../acting/refusalText.ts'
import { toIndentedJson } from '../../act/submit/indentedJson.ts'

/** An action for each app that the request is about. */
function requestsPerApp(action: Action): readonly object[] {
  return action.do === 'submitGroup' ? appsInGroup(action.group).map((app) => ({ app })) : [action]
}

/** An app's request is its first after `changedAtMs`; of several in one millisecond, the last. */
export function refusalsById(words: Words, branch: Branch, ids: readonly string[], changedAtMs: number) {
  const { trace, document } = branch
  const refusals = refusalsOf(trace, document)
  const sentAtMs = new Map(ids.map((id) => [id, Infinity]))
  const refused = new Map<string, RefusedApp>()
  for (const [index, action] of (document.actions ?? []).entries()) {
    const { atMs = 0 } = action
    const refusal = refusals.get(index)
    for (const request of atMs > changedAtMs ? requestsPerApp(action) : []) {
      const id = appIdOfAction(request) ?? ''
      if (atMs > (sentAtMs.get(id) ?? -1)) continue
      sentAtMs.set(id, atMs)
      refused.delete(id)
      if (!refusal) continue
      const problem = {
        line: 1,
        offset: 0,
        path: '',
        message: refusalText(words, branch, action, refusal),
        advice: null,
      }
      refused.set(id, {
        id,
        name: id,
        text: toIndentedJson(definitionOfAction(request) ?? { id }),
        problems: [problem],
      })
    }
  }
  return refused
}
