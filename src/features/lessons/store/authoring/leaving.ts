/** Saves the open draft or lesson to `sessionStorage` when the page closes, for `reload.ts` to restore. */
import type { App } from '#store/app.ts'
import { lessonForAddressBar } from '#store/links/playingLesson.ts'
import { storedDraft } from './draftStorage.ts'
import { withStoredEdition, lessonEditorStore } from './editorState.ts'
import { workspaceIdInFragment } from '#store/links/workspaceAddress.ts'
import { tryStorage } from '#store/persistence/failure.ts'
import { STORES_WORK } from '#store/standalone.ts'

const KEY = 'mesoscope.lesson'
/** Matches the URL parameters that carry a lesson, which then survives a reload without a snapshot. */
const LESSON_PARAMETER = /[?&](?:l|title|note|ask|to)=/

/** The lesson in the editor, with the revision (edition) under which it was last stored, and its open part (page). */
function draftSnapshot(app: App): object | null {
  const { draft, part, saving } = lessonEditorStore(app).getState()
  return draft && { draft: storedDraft(withStoredEdition(app, draft)), part, isChanged: saving !== 'new' }
}

/** The user-made lesson that is playing, unless the URL is a share link that contains it. */
function playingSnapshot(app: App, { hash }: Location): object | null {
  const playing = lessonForAddressBar(app.panels.getState())
  const isShareLink = workspaceIdInFragment(hash) === null
  // The stored progress restores a built-in lesson.
  if (typeof playing?.source !== 'object' || (isShareLink && LESSON_PARAMETER.test(hash))) return null
  return { lesson: playing.source, part: playing.part, workspace: app.store.getState().workspace }
}

/** Restores the saved draft or lesson if this page load is a reload, and saves it again on `pagehide`. */
export function keepLessonThroughReload(app: App, page: Window): void {
  if (!STORES_WORK) return
  page.addEventListener('pagehide', () => {
    const snapshot = draftSnapshot(app) ?? playingSnapshot(app, page.location)
    // If `sessionStorage` is full, the draft is still in the list of the user's lessons.
    tryStorage(() =>
      snapshot ? page.sessionStorage.setItem(KEY, JSON.stringify(snapshot)) : page.sessionStorage.removeItem(KEY),
    )
  })
  const text = tryStorage(() => page.sessionStorage.getItem(KEY))
  if (!text) return
  const [navigation] = page.performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (navigation?.type === 'reload') void import('./reload.ts').then((it) => it.resumeAfterReload(app, text))
}
