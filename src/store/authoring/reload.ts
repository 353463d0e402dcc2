/**
 * Brings the editor, or a lesson that is not in the address, back after a reload. The draft is also written to
 * `sessionStorage` when the page closes, because IndexedDB may not have the last keystrokes yet.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import type { App } from '../app.ts'
import { playHere, readLessonInput } from '../links/lessonLink.ts'
import { loadDraft, parseDraft } from './draftStorage.ts'
import { openDraft } from './editorOpening.ts'
import { saveOpenDraft } from './editorState.ts'

export async function resumeAfterReload(app: App, text: string): Promise<void> {
  const left: unknown = JSON.parse(text)
  if (!isPlainObject(left)) return
  const part = Number.isInteger(left['part']) ? (left['part'] as number) : null
  const draft = parseDraft(left['draft'])
  if (!draft) {
    const lesson = await readLessonInput(left['lesson'])
    await app.page.ready
    if (lesson.ok && left['workspace'] === app.store.getState().workspace) await playHere(app, lesson.value, part ?? 0)
    return
  }
  const found = await loadDraft(await app.opener.persistence.entries(), draft.id).catch(() => null)
  const stored = found === 'deleted' ? null : found
  // One more edition is this tab's own last save; a later one is another tab's.
  const edition = stored && stored.edition <= draft.edition + 1 ? stored.edition : draft.edition
  await openDraft(app, { ...draft, edition }, part)
  if (left['isChanged'] === true && !sameJson(stored?.lesson, draft.lesson)) saveOpenDraft(app)
}
