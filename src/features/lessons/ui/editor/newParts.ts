/** Creates parts (stops) of a lesson: one at the cursor, or one for each of the twelve numbered steps of a launch. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { stepAt } from '#derive/steps/step.ts'
import {
  momentOfRecord,
  currentMomentAndView,
  pauseAtShownMoment,
} from '#features/lessons/store/authoring/editorRun.ts'
import { changeLesson, lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { insertParts } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Part, Subject } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { launchStepsIn, LAUNCH_STEP_NUMBERS, type LaunchStepNumber } from '#store/playback/launchSteps.ts'
import { momentOf } from '#store/playback/moment.ts'
import type { Session } from '#store/session/session.ts'
import { selectedRowSubject, selectedSubject } from './clickedSubjects.ts'
import { clearSelection } from './useSubjectPicking.ts'

/** One part for each of the twelve steps of a launch: the numbered arrows at the diagram's depth "Messages". */
export function launchStepParts(words: Words, trace: TraceStore): readonly Part[] {
  return LAUNCH_STEP_NUMBERS.map((step) => launchStepsIn(trace).firstOf(step))
    .filter((ordinal) => ordinal >= 0)
    .toSorted((a, b) => a - b)
    .map((ordinal) => ({
      moment: momentOfRecord(trace, ordinal),
      view: { figure: 'sequence', depth: 1 },
      title: words.t(`step.${trace.stepOf(ordinal) as LaunchStepNumber}.headline`),
    }))
}

/** The headline of the result or caption on the screen, or else the name of its row or chapter. */
function shownHeadline(words: Words, session: Session): string {
  const moment = momentOf(session, words)
  const { result, caption, row, chapter } = moment
  const explanation = moment.isSummary ? (result ?? caption) : stepAt(moment, session.view.figure, words)
  return explanation?.headline || row?.label || chapter?.label || words.with('lessonEditor').t('part.atStart')
}

/** Numbers a headline that other parts have already: "/web is running (2)". */
function unusedHeadline(headline: string, used: readonly string[]): string {
  for (let n = 1; ; n += 1) {
    const suffix = n === 1 ? '' : ` (${n})`
    const numbered = headline.slice(0, LESSON_LIMITS.title - suffix.length) + suffix
    if (!used.includes(numbered)) return numbered
  }
}

/** Adds parts after the open one, or at the end, as far as there is room. `opensLast`: show the last one's form. */
export function addParts(app: App, parts: readonly Part[], { opensLast = false } = {}): void {
  const editor = lessonEditorStore(app)
  const { draft, part: openIndex } = editor.getState()
  const count = draft?.lesson.parts.length ?? 0
  const added = parts.slice(0, LESSON_LIMITS.parts - count)
  if (added.length === 0) return
  const at = openIndex === null ? count : openIndex + 1
  changeLesson(app, (lesson) => insertParts(lesson, at, added), { part: opensLast ? at + added.length - 1 : null })
  editor.setState({ isMomentMissing: false })
}

/** Learners see a chart only if the part points at it, so the one that the author has open becomes a subject. */
function subjectsOfNewPart(picked: Subject | null): Pick<Part, 'subject' | 'subjects'> {
  const id = document.querySelector<HTMLElement>('[data-machine]')?.dataset['machine']
  if (id === undefined || picked?.kind === 'chart') return picked ? { subject: picked } : {}
  const chart = { kind: 'chart', id } as const
  return picked ? { subjects: [picked, chart] } : { subject: chart }
}

/** A new part points at what is selected on the page. With null, it points at the row of its moment. */
export function subjectOfNewPart(app: App, words: Words): Subject | null {
  return selectedRowSubject(app.store.getState(), words) ?? selectedSubject(app)
}

/** Adds a part at the moment that the page shows. */
export function addPartHere(app: App, words: Words): void {
  app.intents.setPlaying(false)
  const parts = lessonEditorStore(app).getState().draft?.lesson.parts ?? []
  const usedTitles = parts.map(({ title }) => documentText(title, words.lang))
  const title = unusedHeadline(shownHeadline(words, app.store.getState()), usedTitles)
  const subjects = subjectsOfNewPart(subjectOfNewPart(app, words))
  pauseAtShownMoment(app)
  addParts(app, [{ ...currentMomentAndView(app.store.getState()), ...subjects, title }], { opensLast: true })
  clearSelection(app)
}
