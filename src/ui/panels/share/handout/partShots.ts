/** Simulates a lesson and says what to draw for each of its parts. */
import { lessonPlaces } from '#derive/lessons/lessonProgress.ts'
import { machineOfSubject, timelineTarget } from '#derive/lessons/lessonSubject.ts'
import { viewOfPart } from '#derive/lessons/lessonView.ts'
import type { Figure } from '#derive/view.ts'
import type { Lesson, Subject } from '#model/lesson/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { stopOfPart } from '#store/authoring/editorRun.ts'
import { lessonRun, type RunScenario } from '#store/learning/lessonRun.ts'
import { sameDocument } from '#store/links/opening.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import type { Shot } from '../../../pictures/shot.ts'
import { attributeSelector, stateSelector } from '../../learn/lessons/selectors.ts'

export type Played = Pick<Branch, 'trace' | 'scenario'>

/** The open run if it has all parts; else a new one, with the tasks done. Null if the lesson cannot be played. */
export async function playedLesson(lesson: Lesson, session: Session, run: RunScenario): Promise<Played | null> {
  const open = currentBranch(session)
  const isOpen = sameDocument(open.document, lesson.scenario)
  if (isOpen && lessonPlaces(lesson, open.trace).every(({ stop }) => stop)) return open
  const played = await lessonRun(lesson, run)
  const parsed = played && parseScenario(played.document)
  return played && parsed?.ok ? { trace: played.trace, scenario: parsed.value } : isOpen ? open : null
}

function pointing(subject: Subject, ordinal: number): Pick<Shot, 'record' | 'panel' | 'framed'> {
  if (subject.kind === 'row') return { record: subject.ordinal ?? ordinal, framed: '[data-row][data-subject]' }
  const { kind } = subject
  if (kind === 'chart' || kind === 'track' || kind === 'bar') return {}
  if (kind === 'app') return { panel: 'cluster' }
  const framed = attributeSelector(kind === 'state' ? 'lane' : kind, subject.id)
  return kind === 'lane' || kind === 'state' ? { framed } : { framed, panel: kind === 'share' ? 'order' : 'cluster' }
}

/** Null for a part before the first record, or one that the run lacks. `figure`: for parts that name none. */
export function shotOf(lesson: Lesson, n: number, { trace, scenario }: Played, figure: Figure): Shot | null {
  const ordinal = stopOfPart(lesson, trace, n)?.ordinal ?? -1
  const { subject = { kind: 'row' } } = lesson.parts[n] ?? {}
  const view = { figure, ...viewOfPart(lesson, n) }
  const shot = { trace, scenario, ordinal, view, of: { lesson, part: n } }
  const timeline = timelineTarget({ trace, scenario }, ordinal, subject)
  if (timeline) return { ...shot, timeline }
  const machine = subject.kind === 'chart' && machineOfSubject(trace, ordinal, subject.id)
  if (machine) return { ...shot, machine, framed: stateSelector(subject.state) }
  return ordinal < 0 ? null : { ...shot, ...pointing(subject, ordinal) }
}
