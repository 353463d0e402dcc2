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
import type { Draft } from './draftStorage.ts'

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
   * - `afterTask`: the run as it continues once the tasks and goals of earlier parts are solved. The lesson does not change.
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
