/** Reveals and highlights what a lesson points at (its subjects) in the diagram, timeline, state chart and panels. */
import type { Words } from '#content/locales/words.ts'
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { diagramSubjects, machineOfSubject, type DisplayedRun, timelineTargets } from '#derive/lessons/lessonSubject.ts'
import type { Subject } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { NO_SUBJECTS, diagramSubjectsStore } from '#store/learning/lessonStores.ts'
import { dockStore } from '#store/session/dock.ts'
import { machineChoice, openMachine } from '#store/session/machineChoice.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { pointAtTimeline } from '#store/session/timelineView.ts'
import { panelSelector, stateSelector } from './selectors.ts'
import { markElements } from './markElements.ts'
import './subject.css'

/** The run as the page's diagram shows it now. */
export function displayedRun(session: Session, words: Words): DisplayedRun {
  const { trace, scenario } = currentBranch(session)
  const { view } = session
  const cursor = Math.min(session.cursor.ordinal, trace.count - 1)
  const model = diagramModelOf(trace, scenario, view, words)
  return { trace, scenario, cursor, model, isOverview: view.figure === 'overview' }
}

/** Tells the diagram what to highlight. Returns whether it contains any of the subjects. */
function showInDiagram(shown: DisplayedRun, subjects: readonly Subject[]): boolean {
  const found = diagramSubjects(shown, subjects)
  const last = found.records.at(-1)
  const chapter = last === undefined ? null : shown.model.chapterOf(last, shown.cursor)
  diagramSubjectsStore.setState({ ...found, chapter })
  return Object.values(found).some((list) => list.length > 0)
}

/** Returns a function that puts the right column back as it was. */
function showChart(machine: string): () => void {
  const [panel, choice] = [dockStore.getState(), machineChoice.getState()]
  openMachine(machine)
  return () => {
    dockStore.setState(panel)
    machineChoice.setState(choice)
  }
}

/**
 * Marks the subjects at the cursor. If the page shows none of them, the row of the cursor's record takes their place.
 * Returns a function that removes the marks.
 */
export function markSubjects({ store }: App, words: Words, subjects: readonly Subject[]): () => void {
  const shown = displayedRun(store.getState(), words)
  const targets = timelineTargets(shown, shown.cursor, subjects)
  pointAtTimeline(targets)
  const chart = subjects.find((subject) => subject.kind === 'chart')
  const machine = chart && machineOfSubject(shown.trace, shown.cursor, chart.id)
  const hideChart = machine ? showChart(machine) : null
  const inChart = machine ? [`[data-machine="${CSS.escape(machine)}"] ${stateSelector(chart.state)}`] : []
  const isShownOutsidePanels = showInDiagram(shown, subjects) || targets.length > 0 || inChart.length > 0
  const inPanels = subjects.flatMap((subject) => panelSelector(subject) ?? [])
  const unmark = markElements([...inPanels, ...inChart], (markedCount) => {
    if (!isShownOutsidePanels) showInDiagram(shown, markedCount > 0 ? [] : [{ kind: 'row' }])
  })
  return () => {
    unmark()
    hideChart?.()
    pointAtTimeline([])
    diagramSubjectsStore.setState(NO_SUBJECTS)
  }
}
