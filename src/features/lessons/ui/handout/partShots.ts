/**
 * Simulates a lesson for its printed handout, and describes the picture to draw (a `Shot`) for each of its parts.
 *
 * A part is one page of a lesson. It pauses the run at one event, its `stop`, and points at some things, its
 * `subjects`. The picture shows the sequence diagram up to that event, and the views in which the subjects appear.
 */
import type { Words } from '#content/locales/words.ts'
import { linesOfSubjects, machineOfSubject, timelineTargets } from '#views/subjects/lessonSubject.ts'
import type { Figure } from '#facts/settings/view.ts'
import { earlierStopOrdinal, findPartPositions } from '#features/lessons/views/lessonProgress.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { onSolvedRun } from '#features/lessons/store/learning/goalResult.ts'
import { simulateLesson, type RunScenario } from '#features/lessons/store/learning/lessonRun.ts'
import { highlightedSubjectsOf, type Lesson, type Subject } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { App } from '#store/app.ts'
import { sameDocument } from '#store/links/opening.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import type { Shot } from '#ui/pictures/shot.ts'
import { flowSelectors, lineSelector, panelSelector, stateSelector } from '../lessons/selectors.ts'

export type SimulatedLesson = Pick<Branch, 'trace' | 'scenario' | 'document'>

/**
 * Reuses the run that is open in the page if it reaches every part, and else simulates the lesson with its exercises
 * solved. If that fails, an incomplete open run is better than none.
 */
async function simulateLessonForPrint(
  lesson: Lesson,
  session: Session,
  run: RunScenario,
): Promise<SimulatedLesson | null> {
  const branch = currentBranch(session)
  const isOpen = sameDocument(branch.document, lesson.scenario)
  const reachesAllParts = isOpen && findPartPositions(lesson, branch.trace).every(({ stop }) => stop)
  if (reachesAllParts) return branch
  const simulated = await simulateLesson(lesson, run)
  const parsed = simulated && parseScenario(simulated.document)
  if (simulated && parsed?.ok) return { trace: simulated.trace, scenario: parsed.value, document: simulated.document }
  return isOpen ? branch : null
}

/** The run of each part, and the lesson as it is printed. After a goal, both follow its recorded solution. */
export async function simulateParts(app: App, original: Lesson, run: RunScenario) {
  let [lesson, scenario] = [original, original.scenario]
  const runs: (SimulatedLesson | null)[] = []
  for (const n of original.parts.keys()) {
    const isLast = n === original.parts.length - 1
    const solved = isLast ? null : await onSolvedRun(app, original, n, run)
    if (!solved && !isLast) continue
    const section = { ...lesson, scenario, parts: lesson.parts.slice(0, n + 1) }
    const simulated = await simulateLessonForPrint(section, app.store.getState(), run)
    while (runs.length <= n) runs.push(simulated)
    if (solved) [lesson, scenario] = [{ ...lesson, parts: solved.parts }, solved.scenario]
  }
  return { lesson, runs }
}

/** The panel beside the diagram: the DRF order for a framework's share, the cluster for an app, agent or task. */
function sidePanelFor(subjects: readonly Subject[]): Pick<Shot, 'panel'> {
  if (subjects.some(({ kind }) => kind === 'share')) return { panel: 'order' }
  return subjects.some(({ kind }) => ['app', 'agent', 'task'].includes(kind)) ? { panel: 'cluster' } : {}
}

function flowOfPart(lesson: Lesson, part: number, { trace }: SimulatedLesson, words: Words): Shot['flow'] {
  const format = partTextFormatter(words, lesson, trace, part)
  const { callouts = [] } = lesson.parts[part] ?? {}
  return {
    earlierUntil: earlierStopOrdinal(findPartPositions(lesson, trace), part),
    callouts: callouts.map(({ lane, title, text }) => ({ lane, title: format(title), text: format(text) })),
  }
}

/** Null if there is nothing to show. `defaultFigure` is the kind of diagram to draw unless the lesson chooses one. */
export function shotOfPart(
  lesson: Lesson,
  part: number,
  run: SimulatedLesson,
  defaultFigure: Figure,
  words: Words,
): Shot | null {
  const { trace, scenario } = run
  const ordinal = stopOfPart(lesson, trace, part)?.ordinal ?? -1 // Index of the last event to show; -1 for none.
  const subjects = highlightedSubjectsOf(lesson.parts[part] ?? {})
  const targetsInTimeline = timelineTargets(run, ordinal, subjects)
  const showsTimeline = targetsInTimeline.length > 0
  const lines = linesOfSubjects(trace, ordinal, subjects)
  // A `chart` subject is a state in the chart of a state machine, which it names by a pattern such as `master/task:*`.
  const chartSubject = lines ? undefined : subjects.find((subject) => subject.kind === 'chart')
  const machineId = chartSubject && machineOfSubject(trace, ordinal, chartSubject.id)
  // If the only subject is in the timeline or in a state chart, that view is the whole picture.
  const omitsDiagram = lines
    ? subjects.every(({ kind }) => kind === 'machines' || kind === 'state')
    : subjects.length === 1 && (showsTimeline || Boolean(machineId))
  if (ordinal < 0 && !omitsDiagram) return null

  const view = { figure: defaultFigure, ...viewOfPart(lesson, part) }
  const flow = view.isFlow && !omitsDiagram ? flowOfPart(lesson, part, run, words) : undefined
  const selectorsToOutline = flow
    ? flowSelectors(trace, subjects, [])
    : subjects.flatMap((subject) => panelSelector(subject) ?? [])
  if (lines) selectorsToOutline.push(...lines.map(lineSelector))
  if (machineId) selectorsToOutline.push(stateSelector(chartSubject.state))
  return {
    trace,
    scenario,
    ordinal,
    view,
    ...(flow ? { flow } : {}),
    lessonPart: { lesson, part },
    // The renderer adds the diagram to a timeline or chart only if it gets `subjects` to highlight in the diagram.
    ...(omitsDiagram ? {} : { subjects }),
    ...(showsTimeline ? { timelineTargets: targetsInTimeline } : {}),
    ...(machineId ? { machine: machineId } : {}),
    ...(lines ? { lines } : {}),
    ...sidePanelFor(subjects),
    framed: selectorsToOutline,
  }
}
