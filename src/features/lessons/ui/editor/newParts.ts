/** Creates parts (stops) of a lesson: one at the cursor, or one for each of the twelve numbered steps of a launch. */
import type { Words } from '#content/locales/words.ts'
import { stepAt } from '#derive/steps/step.ts'
import { momentOfRecord, currentMomentAndView } from '#features/lessons/store/authoring/editorRun.ts'
import { changeLesson, lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { insertParts } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Part, Subject } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { launchStepsIn, LAUNCH_STEP_NUMBERS, type LaunchStepNumber } from '#store/playback/launchSteps.ts'
import { momentOf } from '#store/playback/moment.ts'
import type { Session } from '#store/session/session.ts'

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

/** Default title of a new part: the caption's headline for the picked diagram row, or else at the cursor. */
function defaultTitle(words: Words, session: Session, subject: Subject | null): string {
  const record = subject?.kind === 'row' ? (subject.ordinal ?? null) : null
  const moment = momentOf(session, words, session.cursor, { selection: record === null ? null : { ordinal: record } })
  return (moment.isSummary ? moment.caption : stepAt(moment, session.view.figure, words))?.headline ?? ''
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
  editor.setState({ pickedSubject: null, isMomentMissing: false })
}

/** Learners see a chart only if the part points at it, so the one that the author has open becomes a subject. */
function subjectsOfNewPart(picked: Subject | null): Pick<Part, 'subject' | 'subjects'> {
  const id = document.querySelector<HTMLElement>('[data-machine]')?.dataset['machine']
  if (id === undefined || picked?.kind === 'chart') return picked ? { subject: picked } : {}
  const chart = { kind: 'chart', id } as const
  return picked ? { subjects: [picked, chart] } : { subject: chart }
}

export function addPartHere(app: App, words: Words): void {
  app.intents.setPlaying(false)
  const session = app.store.getState()
  const { pickedSubject: picked, draft } = lessonEditorStore(app).getState()
  const headline = defaultTitle(words, session, picked).slice(0, LESSON_LIMITS.title)
  // Leave the title blank if another part already has this headline.
  const title = draft?.lesson.parts.some((part) => part.title === headline) ? '' : headline
  const newPart = { ...currentMomentAndView(session), ...subjectsOfNewPart(picked), title }
  addParts(app, [newPart], { opensLast: true })
  app.intents.select(null)
  app.highlight.clear()
}
