/**
 * Reopens the lesson editor, or a lesson that is not in the URL, after a reload. `leaving.ts` saved a JSON snapshot,
 * `{ draft, part, isChanged }` or `{ lesson, part, workspace }`. Its draft may be newer than the one in IndexedDB.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import type { App } from '#store/app.ts'
import { playLessonOnOpenRun, readLessonInput } from '../lessonLink.ts'
import { loadDraft, parseDraft } from './draftStorage.ts'
import { openDraft } from './editorOpening.ts'
import { saveOpenDraft } from './draftChanges.ts'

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
  // `edition` counts saves. One ahead in storage is this tab's own last save; further ahead, another tab's.
  const edition = stored && stored.edition <= draft.edition + 1 ? stored.edition : draft.edition
  await openDraft(app, { ...draft, edition }, part)
  if (snapshot['isChanged'] === true && !sameJson(stored?.lesson, draft.lesson)) saveOpenDraft(app)
}
