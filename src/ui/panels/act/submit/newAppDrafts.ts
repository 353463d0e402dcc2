/**
 * The drafts of a new app, which the short form and the full dialog share. More… stores the short form's app as the
 * prefill, with which the full dialog starts. That dialog has a draft of its own only after the user has edited it.
 */
import { sameJson } from '#base/json.ts'
import { isPodDocument } from '#model/marathon/podDocument.ts'
import type { App } from '#store/app.ts'
import type { AppJson } from './appForm.ts'
import { toIndentedJson } from './indentedJson.ts'
import { parseAppJson } from './predictResponse.ts'

export const NEW_APP_DRAFTS = {
  short: 'newApp',
  prefill: 'submitPrefill',
  full: 'submit',
  marathon: 'submitMarathon',
} as const

/** Applies to `draft` the keys that differ between `before` and `after`. */
function withChangedKeys(draft: AppJson, before: AppJson, after: AppJson): AppJson {
  const changedKeys = Object.keys({ ...before, ...after }).filter((key) => !sameJson(before[key], after[key]))
  return { ...draft, ...Object.fromEntries(changedKeys.map((key) => [key, after[key]])) }
}

/** Hands the short form's app to the full dialog. A draft there keeps its edits, and gets the values changed since. */
export function prefillFullDialog({ store, intents }: App, app: AppJson): void {
  const { drafts } = store.getState()
  const draft = parseAppJson(drafts[NEW_APP_DRAFTS.full] ?? '').doc
  const before = parseAppJson(drafts[NEW_APP_DRAFTS.prefill] ?? '').doc ?? (NEW_APP_DRAFTS.short in drafts ? {} : app)
  if (draft && !isPodDocument(draft) && !sameJson(before, app))
    intents.setDraft(NEW_APP_DRAFTS.full, toIndentedJson(withChangedKeys(draft, before, app)))
  intents.setDraft(NEW_APP_DRAFTS.prefill, toIndentedJson(app))
}

/** After a submission, the next app starts afresh. An unrelated draft in the other form stays. */
export function clearSubmittedDrafts({ store, intents }: App, submitted: 'short' | 'full'): void {
  const isSameApp = NEW_APP_DRAFTS.prefill in store.getState().drafts
  for (const form of isSameApp ? Object.values(NEW_APP_DRAFTS) : [NEW_APP_DRAFTS[submitted]])
    intents.setDraft(form, null)
  if (submitted === 'full') intents.setDraft(NEW_APP_DRAFTS.marathon, null)
}

/** Puts a refused import into the full dialog. If that replaces a draft, a notice offers to restore it. */
export function replaceFullDraft({ store, intents }: App, text: string): void {
  const before = store.getState().drafts[NEW_APP_DRAFTS.full]
  intents.setDraft(NEW_APP_DRAFTS.full, text)
  intents.setDraft(NEW_APP_DRAFTS.marathon, null) // An import goes to the first Marathon.
  if (before === undefined || before === text) return
  const button = {
    label: 'notice.import.restoreDraft',
    run: () => intents.setDraft(NEW_APP_DRAFTS.full, before),
  } as const
  intents.notify({ key: 'notice.import.replacedDraft', params: {}, tone: 'warning', button })
}
