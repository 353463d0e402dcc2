/**
 * Lets a lesson's author pick subjects by clicking the page. A lesson is a list of parts; each stops the run at one
 * moment and highlights its subjects (a diagram row, an app, an agent…). While the cursor is at the moment of the part
 * being edited, a click sets that part's subject; otherwise it is kept for the next new part.
 */
import { combineCallbacks } from '#base/collections.ts'
import { type Subject, subjectsOf } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { App } from '#store/app.ts'
import { currentMomentAndView, stopOfPart } from '#store/authoring/editorRun.ts'
import { changeLesson, lessonEditorStore } from '#store/authoring/editorState.ts'
import { partFieldsFor, withPart, withMomentAndView } from '#store/authoring/lessonEdits.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { displayedRun } from '../lessons/markSubject.ts'
import { clickedSubject, highlightedSubject, rowSubject, selectedSubject, trackAt } from './clickedSubjects.ts'
import { subjectKey } from './subjects.ts'

/** A press that moves further than this is a drag that zooms the timeline, and not a click. */
const MAX_CLICK_MOVE_PX = 4

/** The latest press of a pointer or key. */
interface Press {
  readonly isInTimeline: boolean
  readonly isShiftClick: boolean
  readonly x: number
}

/** A click replaces the last subject. A Shift-click keeps them all, as far as that leaves room for one more. */
function subjectsToKeep(subjects: readonly Subject[], { isShiftClick }: Press): readonly Subject[] {
  return isShiftClick ? subjects.slice(0, LESSON_LIMITS.subjects - 1) : subjects.slice(0, -1)
}

/**
 * Gives the subject to the open part, or keeps it for the next new one. If a row becomes the only subject, the cursor
 * and the part move back to `rowEnd`, the record that completes the row, so that later rows are not shown.
 */
function pick(app: App, subject: Subject | null, press: Press, rowEnd?: number): void {
  const editor = lessonEditorStore(app)
  const { draft, part, run: editorMode } = editor.getState()
  // Picking is off while the author records a solution or previews the lesson.
  if (!draft || editorMode === 'solution' || editorMode === 'detached') return
  const { cursor } = app.store.getState()
  const { trace } = currentBranch(app.store.getState())
  const isCursorPastRow = rowEnd !== undefined && rowEnd < cursor.ordinal
  const isAtPart = part !== null && stopOfPart(draft.lesson, trace, part)?.ordinal === cursor.ordinal
  if (!subject || !isAtPart) {
    if (isCursorPastRow) app.playback.jumpToRecord(rowEnd)
    return editor.setState({ pickedSubject: subject })
  }

  const keptSubjects = subjectsToKeep(subjectsOf(draft.lesson.parts[part]), press)
  const rewindsToRow = isCursorPastRow && keptSubjects.length === 0
  if (rewindsToRow) app.playback.jumpToRecord(rowEnd)
  const subjects = [...keptSubjects.filter((kept) => subjectKey(kept) !== subjectKey(subject)), subject]
  changeLesson(app, (lesson) => {
    const moved = rewindsToRow ? withMomentAndView(lesson, part, currentMomentAndView(app.store.getState())) : lesson
    return withPart(moved, part, partFieldsFor(subjects))
  })
  // Clear the selection: the subject has its own highlight, and the inspector would cover the cluster.
  // The subscriptions below then call `pick` with null, which leaves the part as it is.
  queueMicrotask(() => {
    app.intents.select(null)
    app.highlight.clear()
  })
}

/**
 * Each kind of subject arrives in its own way:
 * - diagram rows, lane heads, DRF shares and chart states by their element (`pickElement`);
 * - timeline tracks by the position of the click (`pickTrack`);
 * - apps, agents and tasks by the page's highlight (`pickHighlighted`);
 * - other components by the page's selection.
 */
export function usePicking(): void {
  const app = useApp()
  const words = useWords()
  useEffect(() => {
    const { store, highlight } = app
    const pickedSubject = selectedSubject(store.getState().selection) ?? highlightedSubject(highlight.getState())
    lessonEditorStore(app).setState({ pickedSubject })
    let press: Press = { isInTimeline: false, isShiftClick: false, x: 0 }
    const rememberPress = (event: Event): void => {
      const isInTimeline = event.target instanceof Element && event.target.closest('[data-timeline]') !== null
      const isPointer = event instanceof PointerEvent
      press = { isInTimeline, isShiftClick: isPointer && event.shiftKey, x: isPointer ? event.clientX : press.x }
    }
    const pickElement = (event: Event): void => {
      if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return
      if (!(event.target instanceof Element)) return
      const subject = clickedSubject(event.target)
      if (subject) return pick(app, subject, press)
      const rowElement = event.target.closest('main [data-chapter] [data-row]')
      const row = rowElement && rowSubject(displayedRun(store.getState(), words), rowElement)
      if (row) pick(app, row.subject, press, row.stop)
    }
    const pickTrack = ({ target, clientX, clientY }: MouseEvent): void => {
      // The ruler is a slider, and the names of the tracks are buttons that unfold them.
      const isPlot = press.isInTimeline && target instanceof Element && !target.closest('button, [role]')
      const track = isPlot && Math.abs(clientX - press.x) <= MAX_CLICK_MOVE_PX && trackAt(clientY)
      if (track) pick(app, track, press)
    }
    const pickHighlighted = (highlighted: Highlight): void => {
      const subject = highlightedSubject(highlighted)
      // The timeline highlights the same tasks as the cluster picture; a click there means the task's bar.
      const isBar = press.isInTimeline && subject?.kind === 'task'
      pick(app, isBar ? { kind: 'bar', id: subject.id } : subject, press)
    }

    const listening = new AbortController()
    const { signal } = listening
    // In the capture phase, so that `press` is set before the other handlers run.
    for (const type of ['pointerdown', 'keydown'])
      document.addEventListener(type, rememberPress, { capture: true, signal })
    for (const type of ['click', 'keydown']) document.addEventListener(type, pickElement, { signal })
    document.addEventListener('click', pickTrack, { signal })
    const unsubscribe = store.subscribe(({ selection }, before) => {
      if (selection !== before.selection && selection?.kind !== 'record') pick(app, selectedSubject(selection), press)
    })
    return combineCallbacks(highlight.subscribe(pickHighlighted), unsubscribe, () => listening.abort())
  }, [app, words])
}
