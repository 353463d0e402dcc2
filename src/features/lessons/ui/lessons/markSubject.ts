/** Reveals and highlights what a lesson points at (its subjects) in the diagram, timeline, state chart and panels. */
import type { Words } from '#content/locales/words.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import {
  diagramSubjects,
  linesOfSubjects,
  machineOfSubject,
  type DisplayedRun,
  timelineTargets,
} from '#views/subjects/lessonSubject.ts'
import { taskOfSubjects } from '#features/lessons/views/subjectTask.ts'
import type { Subject } from '#model/lesson/document.ts'
import { dockStore } from '#store/session/dock.ts'
import { showsFlow } from '#store/session/flow.ts'
import { NO_SUBJECTS, diagramSubjectsStore, subjectTaskStore } from '#store/session/lessonStores.ts'
import { machineChoice, openMachines, openStateChart } from '#store/session/machineChoice.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { pointAtTimeline } from '#store/session/timelineView.ts'
import { flowSelectors, lineSelector, panelSelector, stateSelector } from './selectors.ts'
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

/** Opens the state machines or the chart that a subject names. Returns what to mark, and a function to close it. */
function openMachinePanel({ trace, cursor }: DisplayedRun, subjects: readonly Subject[]) {
  const lines = linesOfSubjects(trace, cursor, subjects)
  const subject = lines ? undefined : subjects.find((candidate) => candidate.kind === 'chart')
  const machine = subject && machineOfSubject(trace, cursor, subject.id)
  if (!lines && !machine) return null
  const [panelBefore, choiceBefore] = [dockStore.getState(), machineChoice.getState()]
  machineChoice.setState({ isForLesson: true })
  const close = (): void => {
    dockStore.setState(panelBefore)
    machineChoice.setState(choiceBefore)
  }
  if (machine) {
    openStateChart(machine)
    return { selectors: [`[data-machine="${CSS.escape(machine)}"] ${stateSelector(subject.state)}`], close }
  }
  openMachines({ lines: lines ?? [] })
  return { selectors: lines?.map(lineSelector) ?? [], close }
}

/**
 * Marks the subjects at the cursor. If the page shows none of them, the row of the cursor's record takes their place.
 * Returns a function that removes the marks.
 */
export function markSubjects(session: Session, words: Words, subjects: readonly Subject[]): () => void {
  const shown = displayedRun(session, words)
  const isFlow = showsFlow(session)
  const inTimeline = timelineTargets(shown, shown.cursor, subjects)
  const apps = subjects.flatMap((subject) => (subject.kind === 'app' && !isFlow ? subject.id : []))
  pointAtTimeline(inTimeline, apps)
  subjectTaskStore.setState({ task: taskOfSubjects(shown, subjects) })
  const panel = openMachinePanel(shown, subjects)
  const isInDiagram = showInDiagram(shown, subjects)
  const selectors = isFlow
    ? flowSelectors(shown.trace, subjects, diagramSubjectsStore.getState().records)
    : subjects.flatMap((subject) => panelSelector(subject) ?? [])
  if (panel) selectors.push(...panel.selectors)
  // Panels may render later, so only this callback knows whether the fallback is needed.
  const unmark = markElements(selectors, (markedCount) => {
    if (isInDiagram || inTimeline.length > 0 || panel || subjects.length === 0) return
    showInDiagram(shown, markedCount > 0 ? [] : [{ kind: 'row' }])
  })
  return () => {
    unmark()
    panel?.close()
    pointAtTimeline([])
    subjectTaskStore.setState({ task: null })
    diagramSubjectsStore.setState(NO_SUBJECTS)
  }
}
