/** State of the lesson editor: the draft, its open part (page), undo and redo. Every change is stored at once. */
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
  readonly field: string | null
  /**
   * What the run on the screen is. `scenario`: the lesson's own, so changes to it change the lesson. `afterTask`: it
   * includes the solutions of earlier exercises. `solution`: changes are recorded for the open part's goal. `detached`:
   * the editor is switching runs, or a preview plays.
   */
  readonly run: 'scenario' | 'afterTask' | 'solution' | 'detached'
  /** What the next new part will highlight: what the user clicked at a time other than that of the open part. */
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
  field: null,
  run: 'detached',
  pickedSubject: null,
  isMomentMissing: false,
  saving: 'new',
}

interface Editor extends StoreApi<EditorState> {
  /** Resolves when all changes so far are stored. */
  allSaved: Promise<void>
  /** The result of each draft's last save, by the id that the draft has in the editor. */
  readonly stored: Map<string, Draft>
  /** Ends the subscriptions of the draft that was opened last. */
  stopWatching?: () => void
}

const EDITORS = new WeakMap<App['store'], Editor>()

export function lessonEditorStore({ store }: Pick<App, 'store'>): Editor {
  const create = (): Editor => ({ ...createStore(() => CLOSED_EDITOR), allSaved: Promise.resolve(), stored: new Map() })
  return getOrAdd(EDITORS, store, create)
}

/**
 * Adds what saving has changed, which the open draft does not show: each save raises the `edition` (a counter that
 * detects other tabs' changes), and a conflict with another tab gives the stored draft a new id.
 */
export function withStoredEdition(app: App, draft: Draft): Draft {
  const last = lessonEditorStore(app).stored.get(draft.id)
  return last && last.edition > draft.edition ? { ...draft, id: last.id, edition: last.edition } : draft
}

/** Queues the open draft for storage. A newer change of the same draft replaces a waiting one. */
export function saveOpenDraft(app: App): void {
  const editor = lessonEditorStore(app)
  const { draft } = editor.getState()
  if (!draft) return
  const report = (saving: EditorState['saving']): void => {
    if (editor.getState().draft === draft) editor.setState({ saving })
  }
  const save = async (): Promise<void> => {
    const latest = editor.getState().draft
    const isSuperseded = latest !== draft && latest?.id === draft.id
    if (isSuperseded) return
    const storage = await app.opener.persistence.entries()
    const idOnConflict = randomWorkspaceId()
    editor.stored.set(draft.id, await saveDraft(storage, withStoredEdition(app, draft), idOnConflict))
    report('saved')
  }
  report('pending')
  editor.allSaved = editor.allSaved.then(save).catch((error: unknown) => {
    report('failed')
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
  const { draft, part, undo, field: lastField } = editor.getState()
  if (!draft) return
  const lesson = change(draft.lesson)
  if (lesson === draft.lesson) return
  const field = options.field === undefined ? null : `${part} ${options.field}`
  const continuesTyping = field !== null && field === lastField
  editor.setState({
    // Imported data must stay out of the URL, also when the draft is opened again later.
    draft: { ...draft, lesson, isImported: draft.isImported || app.store.getState().isImported === true },
    part: options.part === undefined ? part : options.part,
    undo: continuesTyping ? undo : [...undo, { lesson: draft.lesson, part }].slice(-MAX_UNDO),
    redo: [],
    field,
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
  const other = direction === 'undo' ? 'redo' : 'undo'
  editor.setState({
    draft: { ...draft, lesson: target.lesson },
    part: target.part,
    field: null,
    [direction]: state[direction].slice(0, -1),
    [other]: [...state[other], { lesson: draft.lesson, part: state.part }],
  })
  saveOpenDraft(app)
  return true
}
