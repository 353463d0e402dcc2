/**
 * Simulates a lesson for its printed handout, and decides what the picture of each part (step) shows. A part's
 * `subjects` are the things that it points at, such as an app or a state chart. A `Shot` describes a picture to draw.
 */
import { findPartPositions } from '#derive/lessons/lessonProgress.ts'
import { machineOfSubject, timelineTargets } from '#derive/lessons/lessonSubject.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Figure } from '#derive/view.ts'
import { type Lesson, type Subject, subjectsOf } from '#model/lesson/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { stopOfPart } from '#store/authoring/editorRun.ts'
import { simulateLesson, type RunScenario } from '#store/learning/lessonRun.ts'
import { sameDocument } from '#store/links/opening.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import type { Shot } from '../../../pictures/shot.ts'
import { panelSelector, stateSelector } from '../../learn/lessons/selectors.ts'

export type SimulatedLesson = Pick<Branch, 'trace' | 'scenario'>

/** Reuses the open run if it reaches every part; else simulates the lesson with its exercises. Null on failure. */
export async function simulateLessonForPrint(
  lesson: Lesson,
  session: Session,
  run: RunScenario,
): Promise<SimulatedLesson | null> {
  const branch = currentBranch(session)
  const isOpen = sameDocument(branch.document, lesson.scenario)
  if (isOpen && findPartPositions(lesson, branch.trace).every(({ stop }) => stop)) return branch
  const played = await simulateLesson(lesson, run)
  const parsed = played && parseScenario(played.document)
  if (played && parsed?.ok) return { trace: played.trace, scenario: parsed.value }
  return isOpen ? branch : null
}

/** The panel to draw beside the diagram: the DRF order for a share, the cluster for an app, agent or task. */
function sidePanelFor(subjects: readonly Subject[]): Pick<Shot, 'panel'> {
  if (subjects.some(({ kind }) => kind === 'share')) return { panel: 'order' }
  return subjects.some(({ kind }) => ['app', 'agent', 'task'].includes(kind)) ? { panel: 'cluster' } : {}
}

/** The picture of part `n`, with the panels that it highlights; null if there is none. `figure`: the default view. */
export function pictureSpecOfPart(
  lesson: Lesson,
  n: number,
  { trace, scenario }: SimulatedLesson,
  figure: Figure,
): Shot | null {
  const ordinal = stopOfPart(lesson, trace, n)?.ordinal ?? -1 // The last event to show; -1 for none.
  const subjects = subjectsOf(lesson.parts[n])
  const timeline = timelineTargets({ trace, scenario }, ordinal, subjects)
  const chart = subjects.find((subject) => subject.kind === 'chart')
  const machine = chart && machineOfSubject(trace, ordinal, chart.id)
  // If the only subject is in the timeline or a state chart, that is the whole picture: a shot without `subjects`.
  const omitsDiagram = subjects.length === 1 && (timeline.length > 0 || Boolean(machine))
  if (ordinal < 0 && !omitsDiagram) return null
  const panelSelectors = subjects.flatMap((subject) => panelSelector(subject) ?? [])
  return {
    trace,
    scenario,
    ordinal,
    view: { figure, ...viewOfPart(lesson, n) },
    lessonPart: { lesson, part: n },
    ...(omitsDiagram ? {} : { subjects }),
    ...(timeline.length > 0 ? { timelineTargets: timeline } : {}),
    ...(machine ? { machine } : {}),
    ...sidePanelFor(subjects),
    framed: machine ? [...panelSelectors, stateSelector(chart.state)] : panelSelectors, // These elements get a border.
  }
}
