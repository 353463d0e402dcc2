/** Changes the draft in the lesson editor, undoes and redoes changes, and saves the draft after each. */
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { failureOf } from '#store/persistence/failure.ts'
import { randomStorageId } from '#store/session/branches.ts'
import { markUnsaved } from '#store/persistence/unsavedWork.ts'
import { saveDraft } from './draftStorage.ts'
import { type EditorState, lessonEditorStore, withStoredEdition } from './editorState.ts'

const MAX_UNDO = 200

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
