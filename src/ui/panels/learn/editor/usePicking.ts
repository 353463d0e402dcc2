/**
 * Lets a lesson's author pick subjects by clicking the page. A lesson is a list of parts; each stops the run at one
 * moment and highlights its subjects (a diagram row, an app, an agent…). While the cursor is at the moment of the part
 * being edited, a click sets that part's subject; otherwise it is kept for the next new part.
 */
import { combineCallbacks } from '#base/collections.ts'
import type { DisplayedRun } from '#derive/lessons/lessonSubject.ts'
import { type Subject, subjectsOf } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { App } from '#store/app.ts'
import { currentMomentAndView, stopOfPart } from '#store/authoring/editorRun.ts'
import { changeLesson, lessonEditorStore } from '#store/authoring/editorState.ts'
import { subjectKeysFor, withPart, withMomentAndView } from '#store/authoring/lessonEdits.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { currentBranch, type Selection } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { displayedRun } from '../lessons/markSubject.ts'
import { subjectKey } from './subjects.ts'

function highlightedSubject({ task, agent, owner }: Highlight): Subject | null {
  if (task !== null) return { kind: 'task', id: task }
  if (agent !== null) return { kind: 'agent', id: agent }
  return owner && (owner.app === null ? { kind: 'share', id: owner.framework } : { kind: 'app', id: owner.app })
}

/** A press that moves further than this is a drag that zooms the timeline, and not a click. */
const MAX_CLICK_MOVE_PX = 4

/** The timeline highlights the same tasks as the cluster picture; a click there means the task's bar. */
function asTimelineSubject(subject: Subject | null): Subject | null {
  return subject?.kind === 'task' ? { kind: 'bar', id: subject.id } : subject
}

/** The track at a viewport y. Found by position, because an overlay receives the timeline's pointer events. */
function trackAt(y: number): Subject | null {
  const row = [...document.querySelectorAll<SVGElement>('[data-timeline] [data-track]')].find((one) => {
    const { top, bottom } = one.getBoundingClientRect()
    return top <= y && y <= bottom
  })
  const { track, kind = '' } = row?.dataset ?? {}
  const isPickable = !['instance', 'rest', 'side'].includes(kind)
  return track && isPickable ? { kind: 'track', id: track } : null
}

/** The subject for a click on a share, a lane's head, or a state in a chart. */
function clickedSubject(target: Element): Subject | null {
  const valueOf = (name: string): string | undefined => target.closest(`[${name}]`)?.getAttribute(name) ?? undefined
  const [share, machine, state] = ['data-share', 'data-machine', 'data-chart-state'].map(valueOf)
  if (share) return { kind: 'share', id: share }
  const lane = valueOf('data-lane')
  if (lane && !target.closest('button')) return { kind: 'lane', id: lane }
  // A group of states is a button: clicking it expands the group and picks nothing.
  return machine && state && !target.closest('button') ? { kind: 'chart', id: machine, state } : null
}

function selectedSubject(selection: Selection | null): Subject | null {
  return (
    selection &&
    (selection.kind === 'record' ? { kind: 'row', ordinal: selection.ordinal } : { kind: 'lane', id: selection.id })
  )
}

/**
 * Replaces the open part's last subject, or appends one on a Shift-click. If a row becomes the only subject, the part
 * moves back to `stop`, the record that completes the row, so that later rows are not shown.
 */
function pick(app: App, subject: Subject | null, isAdding: boolean, stop = Infinity): void {
  const editor = lessonEditorStore(app)
  const { draft, part, run } = editor.getState()
  // Picking is off while the author records a solution or previews the lesson.
  if (!draft || run === 'solution' || run === 'other') return
  const session = app.store.getState()
  const { cursor } = session
  const isAtPart =
    part !== null && stopOfPart(draft.lesson, currentBranch(session).trace, part)?.ordinal === cursor.ordinal
  const keptSubjects = isAtPart
    ? subjectsOf(draft.lesson.parts[part]).slice(0, isAdding ? LESSON_LIMITS.subjects - 1 : -1)
    : []
  const rewindsToRow = keptSubjects.length === 0 && stop < cursor.ordinal
  if (rewindsToRow) app.playback.jumpToRecord(stop)
  if (!subject || !isAtPart) return editor.setState({ picked: subject })
  const subjects = [...keptSubjects.filter((one) => subjectKey(one) !== subjectKey(subject)), subject]
  changeLesson(app, (lesson) =>
    withPart(
      rewindsToRow ? withMomentAndView(lesson, part, currentMomentAndView(app.store.getState())) : lesson,
      part,
      subjectKeysFor(subjects),
    ),
  )
  // Clear the selection: the subject has its own highlight, and the inspector would cover the cluster.
  queueMicrotask(() => {
    app.intents.select(null)
    app.highlight.clear()
  })
}

/** The subject for a row's element, and the record at which the row is complete. */
function rowSubject(
  { model, cursor }: DisplayedRun,
  element: Element,
): { readonly subject: Subject; readonly stop: number } | null {
  const records = (element.getAttribute('data-records') ?? '').split(' ').filter(Boolean).map(Number)
  const body = model.bodyAt(element.closest('[data-chapter]')?.getAttribute('data-chapter') ?? '', cursor)
  const rowOf = (record: number) => body.slice(body.indexOf(record), body.indexOf(record) + 1)[0]
  const ordinal = records.findLast((record) => rowOf(record)?.id === element.getAttribute('data-row')) ?? records.at(-1)
  return ordinal === undefined ? null : { subject: { kind: 'row', ordinal }, stop: rowOf(ordinal)?.stop ?? Infinity }
}

export function usePicking(): void {
  const app = useApp()
  const words = useWords()
  useEffect(() => {
    const { store, highlight } = app
    lessonEditorStore(app).setState({
      picked: selectedSubject(store.getState().selection) ?? highlightedSubject(highlight.getState()),
    })
    // Facts about the latest press, set by `rememberPress` before the other handlers run.
    let [isInTimeline, pressedX, isAdding] = [false, 0, false]
    // Reads the clicked element, because the store's selection cannot name a DRF share or tell overlapping rows apart.
    const onPress = (event: Event): void => {
      if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return
      if (!(event.target instanceof Element)) return
      const subject = clickedSubject(event.target)
      const row = event.target.closest('main [data-chapter] [data-row]')
      const picked = subject
        ? { subject, stop: Infinity }
        : row && rowSubject(displayedRun(store.getState(), words), row)
      if (picked) pick(app, picked.subject, isAdding, picked.stop)
    }
    const listening = new AbortController()
    const { signal } = listening
    for (const type of ['click', 'keydown']) document.addEventListener(type, onPress, { signal })
    const rememberPress = (event: Event): void => {
      isInTimeline = event.target instanceof Element && event.target.closest('[data-timeline]') !== null
      isAdding = event instanceof PointerEvent && event.shiftKey
      if (event instanceof PointerEvent) pressedX = event.clientX
    }
    for (const type of ['pointerdown', 'keydown'])
      document.addEventListener(type, rememberPress, { capture: true, signal })
    // The ruler is a slider, and the names of the tracks are buttons that unfold them.
    const onTrackClick = ({ target, clientX, clientY }: MouseEvent): void => {
      const isPlot = isInTimeline && target instanceof Element && !target.closest('button, [role]')
      const track = isPlot && Math.abs(clientX - pressedX) <= MAX_CLICK_MOVE_PX && trackAt(clientY)
      if (track) pick(app, track, isAdding)
    }
    document.addEventListener('click', onTrackClick, { signal })
    const stopHighlight = highlight.subscribe((now) =>
      pick(app, isInTimeline ? asTimelineSubject(highlightedSubject(now)) : highlightedSubject(now), isAdding),
    )
    const stopSelection = store.subscribe(({ selection }, before) => {
      if (selection !== before.selection && selection?.kind !== 'record')
        pick(app, selectedSubject(selection), isAdding)
    })
    return combineCallbacks(stopHighlight, stopSelection, () => listening.abort())
  }, [app, words])
}
