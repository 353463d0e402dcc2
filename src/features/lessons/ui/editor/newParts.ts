/** Creates parts (stops) of a lesson: one for what the page shows, or one for each of the twelve numbered steps of a launch. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { explainFlowRow } from '#views/flow/explain.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { momentAt } from '#views/moment/moment.ts'
import type { Result } from '#narration/result/types.ts'
import { headlineOf } from '#views/steps/step.ts'
import { momentOfRecord, currentMomentAndView } from '#features/lessons/store/authoring/editorRun.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import {
  insertParts,
  partFieldsFor,
  withChangedKeys,
  withMomentAndView,
} from '#features/lessons/store/authoring/lessonEdits.ts'
import { lastSolvedGoal, partAfterResult } from '#features/lessons/store/learning/goalResult.ts'
import type { Part, Subject } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '#store/app.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { launchStepsIn, LAUNCH_STEP_NUMBERS, type LaunchStepNumber } from '#store/playback/launchSteps.ts'
import { momentOf } from '#store/playback/moment.ts'
import { showsFlow } from '#store/session/flow.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { labelOf } from '#ui/flow/labels.ts'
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
      generated: ['title', 'subject'],
    }))
}

/** The headline of Flow's selected row, or else of its newest one. */
function flowHeadline(words: Words, session: Session): string | undefined {
  const sheet = flowSheetOf(currentBranch(session))
  const row = sheet.rows[selectedRowIndex(session)] ?? sheet.rows[sheet.indexAt(session.cursor.ordinal)]
  return row && explainFlowRow(sheet.run, words, row, labelOf(sheet.run, words, row, row.stop)).headline
}

function shownHeadline(words: Words, session: Session): string {
  const isFlowRow = showsFlow(session) && !shownResult(session, words)
  const headline = isFlowRow ? flowHeadline(words, session) : headlineOf(momentOf(session, words), words)
  return headline || words.with('lessonEditor').t('part.atStart')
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

/** The result on the screen, if a learner who is paused at that moment gets it too. */
export function shownResult(session: Session, words: Words): Result | null {
  const { result, isSelected, unselected, now } = momentOf(session, words)
  if (isSelected || !result) return null
  return !unselected || momentAt(now, session.view, words).result?.headline === result.headline ? result : null
}

/** What is selected in the diagram and beside it. A part without subjects points at its moment's row or result. */
export function selectedSubjects(app: App, words: Words): readonly Subject[] {
  const session = app.store.getState()
  const row = selectedRowSubject(session, words)
  return [row && !shownResult(session, words) ? row : null, selectedSubject(app)].filter((subject) => subject !== null)
}

/** Learners see the state machines only if the part points at them, so the author's open panel becomes a subject. */
function openChartSubjects(): readonly Subject[] {
  if (document.querySelector('[data-machines]')) return [{ kind: 'machines', id: '*' }]
  const id = document.querySelector<HTMLElement>('[data-machine]')?.dataset['machine']
  return id === undefined ? [] : [{ kind: 'chart', id }]
}

/** Pauses, and describes the screen as a part. Its headline differs from those of all parts but `replacedIndex`. */
function capturePart(app: App, words: Words, replacedIndex?: number): Part {
  app.intents.setPlaying(false)
  const session = app.store.getState()
  const { draft, part: openIndex } = lessonEditorStore(app).getState()
  const parts = draft?.lesson.parts ?? []
  const usedTitles = parts.flatMap(({ title }, n) => (n === replacedIndex ? [] : documentText(title, words.lang)))
  const subjects = [...selectedSubjects(app, words), ...openChartSubjects()]
  const isPicked = subjects.some(({ kind }) => kind !== 'row')
  clearSelection(app)
  const part = withChangedKeys<Part>(currentMomentAndView(session), {
    ...partFieldsFor(subjects),
    title: unusedHeadline(shownHeadline(words, session), usedTitles),
    showsResult: shownResult(session, words) ? true : undefined,
    showsIncident: (session.view.figure === 'overview' && !showsFlow(session)) || undefined,
    generated: isPicked ? ['title', 'showsResult'] : ['title', 'showsResult', 'subject'],
  })
  const index = replacedIndex ?? (openIndex === null ? parts.length : openIndex + 1)
  // Learners reach a goal in their own ways, so a later part keeps only what fits them all.
  return draft && lastSolvedGoal(draft.lesson, index) >= 0 ? partAfterResult(part, 0) : part
}

/** Adds a part for what the page shows. The cursor and the selected row or chapter stay as they are. */
export function addPartHere(app: App, words: Words): void {
  addParts(app, [capturePart(app, words)], { opensLast: true })
}

export function movePartHere(app: App, words: Words, index: number): void {
  const shown = capturePart(app, words, index)
  changeLesson(app, (lesson) => withMomentAndView(lesson, index, shown))
  lessonEditorStore(app).setState({ isMomentMissing: false })
}
