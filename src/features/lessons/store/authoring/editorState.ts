/**
 * State of the lesson editor, with undo and redo. A lesson is a scenario and a list of parts (pages), each of which
 * pauses the simulated run at one event (its moment), and may set an exercise. A draft is a lesson being written.
 * Every change is saved in the browser.
 *
 * Two tabs may edit the same draft, so a stored draft has a revision number, its `edition`. If both open edition 3 of
 * draft A, the first to save writes edition 4. The other then finds 4 where it expects 3, and saves under a new id, B.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { App } from '#store/app.ts'
import { failureOf } from '#store/persistence/failure.ts'
import { randomStorageId } from '#store/session/branches.ts'
import { markUnsaved } from '#store/persistence/unsavedWork.ts'
import { type Draft, saveDraft } from './draftStorage.ts'

const MAX_UNDO = 200

interface UndoStep {
  readonly lesson: Lesson
  readonly partIndex: number | null
}

export interface EditorState {
  /** Null while the editor is closed. Saving does not update its `id` and `edition`; see `Editor.lastSaved`. */
  readonly draft: Draft | null
  /** Index of the part whose form is open. */
  readonly part: number | null
  readonly undo: readonly UndoStep[]
  readonly redo: readonly UndoStep[]
  /** The text field that was changed last, as `<index> <name>`. Consecutive edits of one field are one undo step. */
  readonly lastEditedField: string | null
  /**
   * Which run is on the screen. This decides where an action of the author, such as crashing an agent, is kept:
   * - `scenario`: the lesson's own run. The action is added to the lesson's scenario.
   * - `solution`: the author records how to solve the open part's exercise. The action is added to that solution.
   * - `afterTask`: the run as it continues once the exercises of earlier parts are solved. The lesson does not change.
   * - `detached`: a preview plays, or the editor is switching runs. The lesson does not change.
   */
  readonly run: 'scenario' | 'afterTask' | 'solution' | 'detached'
  /** While the author picks by a click what the open part points at: the index of the subject that it replaces. */
  readonly pickingIndex: number | null
  /** Whether the run never reaches the event at which the open part should pause. */
  readonly isMomentMissing: boolean
  /** `new`: no save has been started yet. */
  readonly saving: 'new' | 'pending' | 'saved' | 'failed'
}

export const CLOSED_EDITOR: EditorState = {
  draft: null,
  part: null,
  undo: [],
  redo: [],
  lastEditedField: null,
  run: 'detached',
  pickingIndex: null,
  isMomentMissing: false,
  saving: 'new',
}

interface Editor extends StoreApi<EditorState> {
  /** Resolves when all changes so far are stored. */
  allSaved: Promise<void>
  /** Each draft as it was last saved, by the id under which it was opened. In the example above, A maps to B. */
  readonly lastSaved: Map<string, Draft>
  /** Ends the subscriptions of the draft that was opened last. */
  unsubscribe?: () => void
}

const EDITORS = new WeakMap<App['store'], Editor>()

/** Returns the app's one editor, which is created on first use. */
export function lessonEditorStore({ store }: Pick<App, 'store'>): Editor {
  return getOrAdd(EDITORS, store, () => ({
    ...createStore(() => CLOSED_EDITOR),
    allSaved: Promise.resolve(),
    lastSaved: new Map(),
  }))
}

export function stopPicking(app: App): void {
  lessonEditorStore(app).setState({ pickingIndex: null })
}

/** Gives a draft the id and edition of its last save, so that the next save is not mistaken for a conflict. */
export function withStoredEdition(app: App, draft: Draft): Draft {
  const saved = lessonEditorStore(app).lastSaved.get(draft.id)
  const wasSavedSinceOpening = saved !== undefined && saved.edition > draft.edition
  return wasSavedSinceOpening ? { ...draft, id: saved.id, edition: saved.edition } : draft
}

/** Saves the open draft after all earlier saves. The save is skipped if the draft has changed again by then. */
export function saveOpenDraft(app: App): void {
  const editor = lessonEditorStore(app)
  const { draft } = editor.getState()
  if (!draft) return
  const { entries: openStorage, reportProblem } = app.opener.persistence
  const setSaveStatus = (saving: EditorState['saving']): void => {
    if (editor.getState().draft === draft) editor.setState({ saving })
  }
  const save = async (): Promise<void> => {
    const latest = editor.getState().draft
    const isSuperseded = latest !== draft && latest?.id === draft.id
    if (isSuperseded) return
    const storage = await openStorage()
    const idOnConflict = randomStorageId()
    const saved = await saveDraft(storage, withStoredEdition(app, draft), idOnConflict)
    editor.lastSaved.set(draft.id, saved)
    setSaveStatus('saved')
  }
  setSaveStatus('pending')
  markUnsaved(app.store, draft.id)
  editor.allSaved = editor.allSaved.then(save).catch((error: unknown) => {
    setSaveStatus('failed')
    reportProblem(failureOf(error))
  })
}

interface ChangeOptions {
  /** Name of the text field that is being typed in. */
  readonly field?: string | undefined
  /** Index of the part to open. By default, the open part stays open. */
  readonly part?: number | null
}

export function changeLesson(app: App, change: (lesson: Lesson) => Lesson, options: ChangeOptions = {}): void {
  const editor = lessonEditorStore(app)
  const { draft, part: partIndex, undo, lastEditedField, pickingIndex } = editor.getState()
  if (!draft) return
  const lesson = change(draft.lesson)
  if (lesson === draft.lesson) return
  const editedField = options.field === undefined ? null : `${partIndex} ${options.field}`
  const continuesTyping = editedField !== null && editedField === lastEditedField
  // A scenario imported from the user's cluster is private. The flag keeps a draft that uses one out of the page's URL.
  const isImported = draft.isImported || app.store.getState().isImported === true
  editor.setState({
    draft: { ...draft, lesson, isImported },
    part: options.part === undefined ? partIndex : options.part,
    undo: continuesTyping ? undo : [...undo, { lesson: draft.lesson, partIndex }].slice(-MAX_UNDO),
    redo: [],
    lastEditedField: editedField,
    pickingIndex: lesson.parts === draft.lesson.parts ? pickingIndex : null,
  })
  saveOpenDraft(app)
}

/** Undoes or redoes one change; returns false if there is none. */
export function undoOrRedoLesson(app: App, direction: 'undo' | 'redo'): boolean {
  const editor = lessonEditorStore(app)
  const state = editor.getState()
  const { draft } = state
  const target = state[direction].at(-1)
  if (!draft || !target) return false
  const opposite = direction === 'undo' ? 'redo' : 'undo'
  editor.setState({
    draft: { ...draft, lesson: target.lesson },
    part: target.partIndex,
    lastEditedField: null,
    pickingIndex: null,
    [direction]: state[direction].slice(0, -1),
    [opposite]: [...state[opposite], { lesson: draft.lesson, partIndex: state.part }],
  })
  saveOpenDraft(app)
  return true
}
