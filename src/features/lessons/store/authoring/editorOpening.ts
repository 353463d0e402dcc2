/**
 * Opens and closes the lesson editor, and previews its draft in the lesson player. A draft is a lesson being written: a
 * scenario, and parts (pages) that each pause its run at one moment. `panels.editor` is the editor's state:
 *
 *     null -- openDraft --> 'writing' -- previewLesson --> 'preview' -- the player closes --> 'writing'
 *
 * Three stores are involved:
 * - `lessonEditorStore` has the draft. While its `run` is 'scenario', the user's changes to the run on the screen are
 *   copied into the draft. While it is 'detached', as in a preview, they are not.
 * - `app.store` has the session: the id of the open scenario (`workspace`) and the run on the screen (`currentBranch`).
 * - `app.panels` has the player's `lesson` and `part`. `beginLesson` sets the lesson, and `endLesson` clears it.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { withScenario } from './withScenario.ts'
import { beginLesson, endLesson, restoreStepNumbers } from '../learning/lessonOpening.ts'
import type { App } from '#store/app.ts'
import { asWritten } from '#store/links/playingLesson.ts'
import { sameDocument } from '#store/links/opening.ts'
import { isLive } from '#store/live/live.ts'
import { randomStorageId, markImported } from '#store/session/branches.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type Draft, listDrafts, loadDraft } from './draftStorage.ts'
import { openPart, openScenario, showRunInEditor } from './editorRun.ts'
import { CLOSED_EDITOR, lessonEditorStore } from './editorState.ts'
import { changeLesson, saveOpenDraft } from './draftChanges.ts'
import { playableLesson } from './lessonEdits.ts'
import { storyboardLesson } from './storyboardLesson.ts'

export function closeEditor(app: App): void {
  lessonEditorStore(app).unsubscribe?.()
  app.panels.setState({ editor: null })
  lessonEditorStore(app).setState(CLOSED_EDITOR)
  if (app.panels.getState().lesson === null) restoreStepNumbers(app)
}

/** Opens a draft in the editor and goes to one of its parts. With null, the playback position stays as it is. */
export async function openDraft(app: App, draft: Draft, partIndex: number | null): Promise<void> {
  closeEditor(app)
  endLesson(app)
  if ((await openScenario(app, draft.lesson.scenario)) === 'superseded') return
  if (draft.isImported) markImported(app.opener.writer) // Keeps an imported scenario out of the page's URL.
  const wasEverSaved = draft.edition > 0 // `edition` counts the saves.
  const saveStatus = wasEverSaved ? 'saved' : 'new'
  lessonEditorStore(app).setState({ ...CLOSED_EDITOR, draft, part: partIndex, saving: saveStatus, run: 'scenario' })
  app.intents.compareWith(null) // Ends a side-by-side comparison of two runs.
  app.panels.setState({ editor: 'writing', dialog: null })
  lessonEditorStore(app).unsubscribe = combineCallbacks(
    app.store.subscribe((session, before) => onSessionChange(app, session, before)),
    app.panels.subscribe((panels, before) => onPanelsChange(app, panels, before)),
  )
  if (partIndex !== null) openPart(app, partIndex)
}

function newDraft({ store }: App, lesson: Lesson, id = randomStorageId()): Draft {
  const isImported = store.getState().isImported === true
  return { id, edition: 0, savedAtMs: 0, lesson, isImported }
}

/** Opens a copy of any lesson. It is stored at its first change. */
export function editLesson(app: App, original: Lesson, options: { part?: number; isImported?: boolean }) {
  const { id: _id, ...lesson } = original
  const draft = newDraft(app, lesson)
  return openDraft(app, { ...draft, isImported: options.isImported ?? draft.isImported }, options.part ?? 0)
}

export function startNewDraft(app: App): Promise<void> {
  const { document: scenario } = currentBranch(app.store.getState())
  return openDraft(app, newDraft(app, { version: 1, kind: 'lesson', title: '', scenario, parts: [] }), null)
}

/** Edits the newest draft for the open run, or else a new one. */
export async function openLessonEditor(app: App): Promise<void> {
  if (app.panels.getState().editor === 'preview') return endPreview(app)
  await lessonEditorStore(app).allSaved // Waits for pending saves, so that we read the latest drafts.
  const draftStorage = await app.opener.persistence.entries()
  const session = app.store.getState()
  // Earlier releases had no lessons, but stored captioned pictures with a run: its storyboard. If this run has one, we
  // convert it once to a draft, which gets the storyboard's id.
  const storyboard = storyboardLesson(session, app.opener.storage)
  const hasDraft = async (id: string): Promise<boolean> =>
    (await loadDraft(draftStorage, id).catch(() => null)) !== null
  if (storyboard && !(await hasDraft(storyboard.id))) {
    await openDraft(app, newDraft(app, storyboard.lesson, storyboard.id), null)
    return saveOpenDraft(app)
  }
  const drafts = await listDrafts(draftStorage).catch(() => [])
  const { document } = currentBranch(session)
  const existing = drafts.find(({ id, lesson }) => id === storyboard?.id || sameDocument(lesson.scenario, document))
  return existing ? openDraft(app, existing, null) : startNewDraft(app)
}

/** Edits a copy of the lesson that plays; in a preview, the draft itself. */
export async function editPlayingLesson(app: App): Promise<void> {
  const { lesson, part, editor } = app.panels.getState()
  if (editor === 'preview') endPreview(app)
  else if (lesson) await editLesson(app, asWritten(lesson), { part })
}

/** Opens the editor if necessary. Its footer sees `isNewPartRequested` and adds a part at the cursor. */
export async function requestNewPart(app: App): Promise<void> {
  if (app.panels.getState().editor === null) await openLessonEditor(app)
  app.panels.setState({ isNewPartRequested: true, dialog: null })
}

/** Previews the draft for as long as presentation mode (full screen) lasts. The caller has turned that mode on. */
export async function presentDraft(app: App): Promise<void> {
  if (app.panels.getState().editor === null) await openLessonEditor(app)
  const lesson = lessonEditorStore(app).getState().draft?.lesson
  if (!lesson?.parts.length || !app.panels.getState().presenting) return
  previewLesson(app, playableLesson(lesson), 0)
  const unsubscribe = app.panels.subscribe(({ presenting, editor }) => {
    if (presenting) return
    unsubscribe()
    if (editor === 'preview') endPreview(app)
  })
}

/** Plays the draft's `lesson` from a part on. What is done to the run meanwhile does not change the draft. */
export function previewLesson(app: App, lesson: Lesson, partIndex: number): void {
  showRunInEditor(app, lesson.scenario, 'detached')
  app.playback.deselectRow()
  app.panels.setState({ editor: 'preview', dialog: null })
  beginLesson(app, lesson, { part: partIndex, keepWorkspace: true }) // Plays on the open scenario.
}

/** Closes the player, whereupon `onPanelsChange` returns the editor to 'writing'. */
function endPreview(app: App): void {
  endLesson(app)
}

/** What the user does to the lesson's run while writing, such as crashing an agent, becomes part of the draft. */
function onSessionChange(app: App, session: Session, before: Session): void {
  const { draft, run: runMode } = lessonEditorStore(app).getState()
  if (!draft || session.branches === before.branches) return
  const hasParts = draft.lesson.parts.length > 0
  // Parts refer to moments of their scenario, so they would make no sense in another one.
  if (hasParts && session.lifetime !== before.lifetime) return closeEditor(app)
  const { document } = currentBranch(session)
  const isScenarioEdited = runMode === 'scenario' && document !== currentBranch(before).document
  if (!isScenarioEdited) return
  const lesson = withScenario(draft.lesson, document, currentBranch(before).trace)
  // A draft without parts is not worth storing yet, so it changes only in memory.
  if (!hasParts) return lessonEditorStore(app).setState({ draft: { ...draft, lesson } })
  // A live cluster changes its document every second. Naming a `field` merges these changes into one undo step.
  changeLesson(app, () => lesson, isLive(session) ? { field: 'scenario' } : {})
}

/** Returns to writing when the player closes, and closes the editor when the player opens some other lesson. */
function onPanelsChange(app: App, { lesson, editor }: OpenPanels, before: OpenPanels): void {
  if (lesson === before.lesson) return
  if (lesson === null) return resumeWriting(app, before.part)
  if (before.lesson && asWritten(lesson) === asWritten(before.lesson)) return
  const isPreviewStarting = editor === 'preview' && before.lesson === null
  if (!isPreviewStarting) closeEditor(app)
}

/**
 * Continues writing at the part where the preview ended. The player also closes when the user opens another scenario.
 * `onSessionChange` is then about to close the editor, so we wait for a microtask and check that it is still open.
 */
function resumeWriting(app: App, partIndex: number): void {
  queueMicrotask(() => {
    if (app.panels.getState().editor !== 'preview') return
    app.panels.setState({ editor: 'writing' })
    openPart(app, partIndex)
  })
}
