/**
 * Lets a lesson's author pick subjects by clicking the page. A lesson is a list of parts; each stops the run at one
 * moment and highlights its subjects (a diagram row, an app, an agent…). While the cursor is at the moment of the part
 * being edited, a click sets that part's subject; otherwise it is kept for the next new part.
 */
import { combineCallbacks } from '#base/collections.ts'
import { currentMomentAndView, stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { changeLesson, lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { partFieldsFor, withPart, withMomentAndView } from '#features/lessons/store/authoring/lessonEdits.ts'
import { type Subject, subjectsOf } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { App } from '#store/app.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { currentBranch } from '#store/session/session.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useEffect, useEffectEvent } from 'react'
import { displayedRun } from '../lessons/markSubject.ts'
import { clickedSubject, highlightedSubject, rowSubject, selectedSubject, trackAt } from './clickedSubjects.ts'
import { subjectKey } from './subjects.ts'

/** A press that moves further than this is a drag that zooms the timeline, and not a click. */
const MAX_CLICK_MOVE_PX = 4

/** The latest press of a pointer or key. */
interface Press {
  readonly isInTimeline: boolean
  readonly isShiftClick: boolean
  /** If false, the subject is only kept for the next new part, and the click opens its card as usual. */
  readonly editsOpenPart: boolean
  readonly x: number
}

/** A click replaces the last subject. A Shift-click keeps them all, as far as that leaves room for one more. */
function subjectsToKeep(subjects: readonly Subject[], { isShiftClick }: Press): readonly Subject[] {
  return isShiftClick ? subjects.slice(0, LESSON_LIMITS.subjects - 1) : subjects.slice(0, -1)
}

/**
 * Handles a picked subject; null means that nothing is selected any more. For a diagram row, `rowStop` is the index of
 * the row's last event. The cursor is rewound to it, so that the part does not show the rows that come later.
 */
function pick(app: App, subject: Subject | null, press: Press, rowStop?: number): void {
  const editor = lessonEditorStore(app)
  const { draft, part, run } = editor.getState()
  const isRecordingOrPreviewing = run === 'solution' || run === 'detached'
  if (!draft || isRecordingOrPreviewing) return
  const { cursor } = app.store.getState()
  const { trace } = currentBranch(app.store.getState())
  const rewindTo = rowStop !== undefined && rowStop < cursor.ordinal ? rowStop : null
  const isCursorAtOpenPart = part !== null && stopOfPart(draft.lesson, trace, part)?.ordinal === cursor.ordinal
  if (subject && isCursorAtOpenPart && press.editsOpenPart) {
    const kept = subjectsToKeep(subjectsOf(draft.lesson.parts[part]), press)
    const others = kept.filter((other) => subjectKey(other) !== subjectKey(subject))
    // A part that keeps subjects stays at its moment, because they may not exist earlier.
    setSubjectsOfPart(app, part, [...others, subject], kept.length === 0 ? rewindTo : null)
  } else {
    if (rewindTo !== null) app.playback.jumpToRecord(rewindTo)
    editor.setState({ pickedSubject: subject }) // For the next new part.
  }
}

/** Unless `rewindTo` is null, the cursor and the part's moment also move to the event with that index. */
function setSubjectsOfPart(app: App, part: number, subjects: readonly Subject[], rewindTo: number | null): void {
  if (rewindTo !== null) app.playback.jumpToRecord(rewindTo)
  changeLesson(app, (lesson) => {
    const { store } = app
    const moved = rewindTo === null ? lesson : withMomentAndView(lesson, part, currentMomentAndView(store.getState()))
    return withPart(moved, part, partFieldsFor(subjects))
  })
  // The click has also selected the subject. Undo that, or the inspector panel would cover the cluster.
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
export function useSubjectPicking(editsOpenPart: boolean): void {
  const app = useApp()
  const words = useWords()
  const mayEditPart = useEffectEvent(() => editsOpenPart)
  useEffect(() => {
    const { store, highlight } = app
    const pickedSubject = selectedSubject(store.getState().selection) ?? highlightedSubject(highlight.getState())
    lessonEditorStore(app).setState({ pickedSubject })
    let press: Press = { isInTimeline: false, isShiftClick: false, editsOpenPart: mayEditPart(), x: 0 }
    const rememberPress = (event: Event): void => {
      const isInTimeline = event.target instanceof Element && event.target.closest('[data-timeline]') !== null
      const isPointer = event instanceof PointerEvent
      press = {
        isInTimeline,
        isShiftClick: isPointer && event.shiftKey,
        editsOpenPart: mayEditPart(),
        x: isPointer ? event.clientX : press.x,
      }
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
      if (!press.isInTimeline || !(target instanceof Element)) return
      const isOnControl = target.closest('button, li, [role]:not([data-on-action])') !== null // A head, or the slider.
      const isDrag = Math.abs(clientX - press.x) > MAX_CLICK_MOVE_PX
      const track = isOnControl || isDrag ? null : trackAt(clientY)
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
      const isRow = selection?.kind === 'record' // `pickElement` handles rows.
      if (selection !== before.selection && !isRow) pick(app, selectedSubject(selection), press)
    })
    return combineCallbacks(highlight.subscribe(pickHighlighted), unsubscribe, () => listening.abort())
  }, [app, words])
}
