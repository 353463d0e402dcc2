/**
 * State of the lesson editor, with undo and redo. A lesson is a scenario and a list of parts (pages), each of which
 * pauses the simulated run at one event. A draft is a lesson being written. Every change is saved in the browser.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Lesson, Subject } from '#model/lesson/document.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { App } from '../app.ts'
import { failureOf } from '../persistence/failure.ts'
import { randomWorkspaceId } from '../session/branches.ts'
import { type Draft, saveDraft } from './draftStorage.ts'

const MAX_UNDO = 200

interface Snapshot {
  readonly lesson: Lesson
  readonly part: number | null
}

export interface EditorState {
  /** Null while the editor is closed. */
  readonly draft: Draft | null
  /** Index of the part whose form is open. */
  readonly part: number | null
  readonly undo: readonly Snapshot[]
  readonly redo: readonly Snapshot[]
  /** The text field that was changed last, as `<part> <name>`. Consecutive edits of one field are one undo step. */
  readonly lastEditedField: string | null
  /**
   * Which run is on the screen. This decides what it means if the author changes the run, say by crashing an agent:
   * - `scenario`: the lesson's own run. The change becomes part of the lesson's scenario.
   * - `solution`: the author is recording a sample solution for the open part. The change belongs to that solution.
   * - `afterTask`: the run after the exercises ("tasks") of earlier parts are solved. The lesson's scenario stays.
   * - `detached`: a preview plays, or the editor is switching runs. The lesson's scenario stays.
   */
  readonly run: 'scenario' | 'afterTask' | 'solution' | 'detached'
  /** Something that the author has clicked, such as a diagram row. The next part that is added will highlight it. */
  readonly pickedSubject: Subject | null
  /** Whether the run never reaches the event at which the open part should pause. */
  readonly isMomentMissing: boolean
  readonly saving: 'new' | 'pending' | 'saved' | 'failed'
}

export const CLOSED_EDITOR: EditorState = {
  draft: null,
  part: null,
  undo: [],
  redo: [],
  lastEditedField: null,
  run: 'detached',
  pickedSubject: null,
  isMomentMissing: false,
  saving: 'new',
}

interface Editor extends StoreApi<EditorState> {
  /** Resolves when all changes so far are stored. */
  allSaved: Promise<void>
  /** What the last save wrote to storage, by `EditorState.draft.id`. See `withStoredEdition`. */
  readonly stored: Map<string, Draft>
  /** Ends the subscriptions of the draft that was opened last. */
  unsubscribe?: () => void
}

const EDITORS = new WeakMap<App['store'], Editor>()

export function lessonEditorStore({ store }: Pick<App, 'store'>): Editor {
  const create = (): Editor => ({ ...createStore(() => CLOSED_EDITOR), allSaved: Promise.resolve(), stored: new Map() })
  return getOrAdd(EDITORS, store, create)
}

/**
 * Each save raises the `edition` of the stored draft. If storage has another edition than we expect, another tab has
 * changed the draft, and ours is saved under a new id. The draft in the editor's state keeps the id and edition with
 * which it was opened, so this function returns a copy with those of the last save.
 */
export function withStoredEdition(app: App, draft: Draft): Draft {
  const saved = lessonEditorStore(app).stored.get(draft.id)
  return saved && saved.edition > draft.edition ? { ...draft, id: saved.id, edition: saved.edition } : draft
}

/** Queues the open draft for storage. A newer change of the same draft replaces a waiting one. */
export function saveOpenDraft(app: App): void {
  const editor = lessonEditorStore(app)
  const { draft } = editor.getState()
  if (!draft) return
  const setSaveStatus = (saving: EditorState['saving']): void => {
    if (editor.getState().draft === draft) editor.setState({ saving })
  }
  const save = async (): Promise<void> => {
    const latest = editor.getState().draft
    const isSuperseded = latest !== draft && latest?.id === draft.id
    if (isSuperseded) return
    const storage = await app.opener.persistence.entries()
    const idOnConflict = randomWorkspaceId()
    editor.stored.set(draft.id, await saveDraft(storage, withStoredEdition(app, draft), idOnConflict))
    setSaveStatus('saved')
  }
  setSaveStatus('pending')
  editor.allSaved = editor.allSaved.then(save).catch((error: unknown) => {
    setSaveStatus('failed')
    app.opener.persistence.reportProblem(failureOf(error))
  })
}

interface ChangeOptions {
  /** Name of the text field that is being typed in. */
  readonly field?: string | undefined
  /** The part that is open afterwards. */
  readonly part?: number | null
}

export function changeLesson(app: App, change: (lesson: Lesson) => Lesson, options: ChangeOptions = {}): void {
  const editor = lessonEditorStore(app)
  const { draft, part, undo, lastEditedField } = editor.getState()
  if (!draft) return
  const lesson = change(draft.lesson)
  if (lesson === draft.lesson) return
  const editedField = options.field === undefined ? null : `${part} ${options.field}`
  const continuesTyping = editedField !== null && editedField === lastEditedField
  editor.setState({
    // Data from the user's own cluster must stay out of the URL, so the draft remembers that it has some.
    draft: { ...draft, lesson, isImported: draft.isImported || app.store.getState().isImported === true },
    part: options.part === undefined ? part : options.part,
    undo: continuesTyping ? undo : [...undo, { lesson: draft.lesson, part }].slice(-MAX_UNDO),
    redo: [],
    lastEditedField: editedField,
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
    part: target.part,
    lastEditedField: null,
    [direction]: state[direction].slice(0, -1),
    [opposite]: [...state[opposite], { lesson: draft.lesson, part: state.part }],
  })
  saveOpenDraft(app)
  return true
}
