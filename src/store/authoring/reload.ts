/**
 * Brings the editor, or a lesson that is not in the address, back after a reload. The draft is also written to
 * `sessionStorage` when the page closes, because IndexedDB may not have the last keystrokes yet.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import type { App } from '../app.ts'
import { playLessonOnOpenRun, readLessonInput } from '../links/lessonLink.ts'
import { loadDraft, parseDraft } from './draftStorage.ts'
import { openDraft } from './editorOpening.ts'
import { saveOpenDraft } from './editorState.ts'

export async function resumeAfterReload(app: App, text: string): Promise<void> {
  const snapshot: unknown = JSON.parse(text)
  if (!isPlainObject(snapshot)) return
  const part = Number.isInteger(snapshot['part']) ? (snapshot['part'] as number) : null
  const draft = parseDraft(snapshot['draft'])
  if (!draft) {
    const lesson = await readLessonInput(snapshot['lesson'])
    await app.page.ready
    if (lesson.ok && snapshot['workspace'] === app.store.getState().workspace)
      await playLessonOnOpenRun(app, lesson.value, part ?? 0)
    return
  }
  const found = await loadDraft(await app.opener.persistence.entries(), draft.id).catch(() => null)
  const stored = found === 'deleted' ? null : found
  // If the stored edition is one ahead, it is this tab's own last save; if further ahead, another tab wrote it.
  const edition = stored && stored.edition <= draft.edition + 1 ? stored.edition : draft.edition
  await openDraft(app, { ...draft, edition }, part)
  if (snapshot['isChanged'] === true && !sameJson(stored?.lesson, draft.lesson)) saveOpenDraft(app)
}
