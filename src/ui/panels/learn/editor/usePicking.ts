/** What the user selects on the page becomes the subject of the open part, or away from its moment, of the next part. */
import { allOf } from '#base/collections.ts'
import type { Words } from '#content/locales/words.ts'
import { overviewOf } from '#derive/overview/overview.ts'
import type { Subject } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { stopOfPart } from '#store/authoring/editorRun.ts'
import { changeLesson, editorOf } from '#store/authoring/editorState.ts'
import { withPart } from '#store/authoring/lessonEdits.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { currentBranch, type Selection } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { rowSubject } from './subjects.ts'

function ofHighlight({ task, agent, owner }: Highlight): Subject | null {
  if (task !== null) return { kind: 'task', id: task }
  if (agent !== null) return { kind: 'agent', id: agent }
  return owner && (owner.app === null ? { kind: 'share', id: owner.framework } : { kind: 'app', id: owner.app })
}

/** A press that moves further drags the timeline's zoom. */
const CLICK_PX = 4

/** The timeline highlights the same tasks as the cluster picture; a click there means the task's bar. */
function inTimeline(subject: Subject | null): Subject | null {
  return subject?.kind === 'task' ? { kind: 'bar', id: subject.id } : subject
}

/** The track at a height of the window. The timeline takes the pointer on a layer above its drawing. */
function trackAt(y: number): Subject | null {
  const row = [...document.querySelectorAll<SVGElement>('[data-timeline] [data-track]')].find((one) => {
    const { top, bottom } = one.getBoundingClientRect()
    return top <= y && y <= bottom
  })
  const { track, kind = '' } = row?.dataset ?? {}
  return track && !['instance', 'rest', 'side'].includes(kind) ? { kind: 'track', id: track } : null
}

/** The subject for a click on a share, or on a state in a chart. */
function ofElement(target: Element): Subject | null {
  const valueOf = (name: string): string | undefined => target.closest(`[${name}]`)?.getAttribute(name) ?? undefined
  const [share, machine, state] = ['data-share', 'data-machine', 'data-chart-state'].map(valueOf)
  if (share) return { kind: 'share', id: share }
  // A click on a group opens it.
  return machine && state && !target.closest('button') ? { kind: 'chart', id: machine, state } : null
}

function ofSelection(selection: Selection | null): Subject | null {
  return (
    selection &&
    (selection.kind === 'record' ? { kind: 'row', ordinal: selection.ordinal } : { kind: 'lane', id: selection.id })
  )
}

function pick(app: App, subject: Subject | null): void {
  const editor = editorOf(app)
  const { draft, part, run } = editor.getState()
  if (!draft || run === 'solution' || run === 'other') return
  const session = app.store.getState()
  const stop = part === null ? null : stopOfPart(draft.lesson, currentBranch(session).trace, part)
  if (!subject || part === null || stop?.ordinal !== session.cursor.ordinal) return editor.setState({ picked: subject })
  changeLesson(app, (lesson) => withPart(lesson, part, { subject }))
  // The subject's own frame takes over, and the inspector does not cover the cluster.
  queueMicrotask(() => {
    app.intents.select(null)
    app.highlight.clear()
  })
}

/** The player shows the chapter of its cursor, so a row of another chapter takes the cursor with it. */
function pickRow(app: App, words: Words, element: Element): void {
  const { cursor } = app.store.getState()
  const { trace, scenario } = currentBranch(app.store.getState())
  const overview = overviewOf(trace, scenario, words)
  const chapter = element.closest('[data-chapter]')?.getAttribute('data-chapter') ?? ''
  const row = overview.bodyAt(chapter, cursor.ordinal).rows.find(({ id }) => id === element.getAttribute('data-row'))
  if (!row) return
  const subject = rowSubject(row)
  const { ordinal = 0 } = subject
  if (chapter !== overview.openAt(cursor.ordinal)) app.intents.seek({ ordinal, at: trace.at[ordinal] as number })
  pick(app, subject)
}

export function usePicking(): void {
  const app = useApp()
  const words = useWords()
  useEffect(() => {
    const { store, highlight } = app
    editorOf(app).setState({ picked: ofSelection(store.getState().selection) ?? ofHighlight(highlight.getState()) })
    // The page's own selection has no shares, and does not tell apart rows that have records in common.
    const onPress = (event: Event): void => {
      if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return
      if (!(event.target instanceof Element)) return
      const subject = ofElement(event.target)
      const row = event.target.closest('main [data-chapter] [data-row]')
      if (subject) pick(app, subject)
      else if (row) pickRow(app, words, row)
    }
    const listening = new AbortController()
    const { signal } = listening
    for (const type of ['click', 'keydown']) document.addEventListener(type, onPress, { signal })
    let [isInTimeline, pressedX] = [false, 0]
    const notePlace = (event: Event): void => {
      isInTimeline = event.target instanceof Element && event.target.closest('[data-timeline]') !== null
      if (event instanceof PointerEvent) pressedX = event.clientX
    }
    for (const type of ['pointerdown', 'keydown']) document.addEventListener(type, notePlace, { capture: true, signal })
    // The ruler is a slider, and the names of the tracks are buttons that unfold them.
    const onTracks = ({ target, clientX, clientY }: MouseEvent): void => {
      const isPlot = isInTimeline && target instanceof Element && !target.closest('button, [role]')
      const track = isPlot && Math.abs(clientX - pressedX) <= CLICK_PX && trackAt(clientY)
      if (track) pick(app, track)
    }
    document.addEventListener('click', onTracks, { signal })
    const stopHighlight = highlight.subscribe((now) =>
      pick(app, isInTimeline ? inTimeline(ofHighlight(now)) : ofHighlight(now)),
    )
    const stopSelection = store.subscribe(({ selection, view }, before) => {
      const isRow = view.figure === 'overview' && selection?.kind === 'record'
      if (selection !== before.selection && !isRow) pick(app, ofSelection(selection))
    })
    return allOf(stopHighlight, stopSelection, () => listening.abort())
  }, [app, words])
}
