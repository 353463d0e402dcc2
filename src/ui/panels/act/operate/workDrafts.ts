/** The drafts of a job or process. More… hands the short form's values to the form with all fields. */
import { asList, asObject, asText, parseOrUndefined } from '#base/json.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { App } from '#store/app.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { fieldText } from '../../edit/editor/actionEdits.ts'
import type { WorkKind } from './workForm.ts'

export const shortDraftKey = (kind: WorkKind): string => `work ${kind}`
export const fullDraftKey = (name: ActionName): string => `operate ${name}`
const handedOverKey = (name: ActionName): string => `handed over ${name}`

/** The full form keeps its own edits if the short form is unchanged. A job also keeps its other keys and tasks. */
export function prefillFullForm({ store, intents }: App, action: ActionDraft): void {
  const { drafts } = store.getState()
  const full = drafts[fullDraftKey(action.do)]
  const handedOver = JSON.stringify(action)
  if (full !== undefined && drafts[handedOverKey(action.do)] === handedOver) return
  const texts = { ...asObject(parseOrUndefined(full ?? '')) }
  if ('framework' in action) texts['framework'] = action.framework
  if (action.do === 'submitProcess') texts['process'] = fieldText(action.process, 'json')
  if (action.do === 'submitTasks') {
    const [first, ...others] = asList(parseOrUndefined(asText(texts['tasks']) ?? ''))
    const { count: _count, ...kept } = asObject(first) ?? {}
    texts['tasks'] = fieldText([{ ...kept, ...action.tasks[0] }, ...others], 'json')
  }
  intents.setDraft(fullDraftKey(action.do), JSON.stringify(texts))
  intents.setDraft(handedOverKey(action.do), handedOver)
}

/** After a submission from either form, clears both drafts if they are of the same job or process. */
export function clearHandedOverDrafts({ store, intents }: App, name: ActionName): void {
  if (!(handedOverKey(name) in store.getState().drafts)) return
  const keys = [handedOverKey(name), fullDraftKey(name), shortDraftKey(name === 'submitTasks' ? 'job' : 'process')]
  for (const key of keys) intents.setDraft(key, null)
}
