/** Reveals and highlights what a lesson points at (its subjects) in the diagram, timeline, state chart and panels. */
import type { Words } from '#content/locales/words.ts'
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { diagramSubjects, machineOfSubject, type DisplayedRun, timelineTargets } from '#derive/lessons/lessonSubject.ts'
import type { Subject } from '#model/lesson/document.ts'
import { combineCallbacks } from '#base/collections.ts'
import type { App } from '#store/app.ts'
import { NO_SUBJECTS, diagramSubjectsStore } from '#store/learning/lessonStores.ts'
import { dockStore } from '#store/session/dock.ts'
import { machineChoice, openMachine } from '#store/session/machineChoice.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { pointAtTimeline } from '#store/session/timelineView.ts'
import { panelSelector, stateSelector } from './selectors.ts'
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
  diagramSubjectsStore.setState({
    ...found,
    chapter: last === undefined ? null : shown.model.chapterOf(last, shown.cursor),
  })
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

const isVisible = (element: Element): boolean => element.getClientRects().length > 0

/** Keeps `data-subject` on each selector's first visible match and scrolls to it. Reports their number to `onCount`. */
function markElements(selectors: readonly string[], onCount: (count: number) => void): () => void {
  let marked: readonly Element[] | undefined
  const reveal = (): void => {
    for (const element of marked ?? []) {
      const lastArrow = element.closest('[data-chart]')?.querySelector('svg > [data-role=last]')
      for (const one of [lastArrow, element]) one?.scrollIntoView({ block: 'nearest' })
    }
  }
  const unmark = (): void => marked?.forEach((element) => element.removeAttribute('data-subject'))
  const resizeObserver = new ResizeObserver(reveal)
  const update = (): void => {
    const found = selectors.flatMap((selector) => [...document.querySelectorAll(selector)].find(isVisible) ?? [])
    const isSame = found.length === marked?.length && found.every((element, n) => element === marked?.[n])
    if (!isSame) unmark()
    // Set it even on unchanged elements: redrawing an SVG element removes attributes that the renderer did not set.
    for (const element of found) element.toggleAttribute('data-subject', true)
    if (isSame) return
    marked = found
    // A subject moves when a panel of its column grows.
    for (const element of found)
      for (const panel of element.closest('aside')?.querySelectorAll('section') ?? []) resizeObserver.observe(panel)
    reveal()
    onCount(found.length)
  }
  // Panels load on demand, and draw after the cursor has arrived.
  const domObserver = new MutationObserver(update)
  domObserver.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-subject'] })
  update()
  return () => {
    domObserver.disconnect()
    resizeObserver.disconnect()
    unmark()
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
  const hideChart = machine ? showChart(machine) : () => undefined
  const inChart = machine ? [`[data-machine="${CSS.escape(machine)}"] ${stateSelector(chart.state)}`] : []
  const isShownOutsidePanels = showInDiagram(shown, subjects) || targets.length > 0 || inChart.length > 0
  const unmark = markElements([...subjects.flatMap((subject) => panelSelector(subject) ?? []), ...inChart], (count) => {
    if (!isShownOutsidePanels) showInDiagram(shown, count > 0 ? [] : [{ kind: 'row' }])
  })
  return combineCallbacks(
    unmark,
    hideChart,
    () => pointAtTimeline([]),
    () => diagramSubjectsStore.setState(NO_SUBJECTS),
  )
}
