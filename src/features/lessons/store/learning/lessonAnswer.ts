/**
 * Handles the answer to a multiple-choice question in a lesson. An answer may have actions, such as "crash the master".
 * They run on a new branch (a copy of the run). The answer's `moment` describes the event that shows their outcome. We
 * search the branch for that event, and play up to it. A `Cursor` is such a position in a run; its `at` is the time.
 *
 * An `Answer` is an option in the lesson's document. The learner's choice is a `ChosenAnswer`, which also remembers
 * where in the run it was made (`from`), and where playback stops to show the outcome (`stop`).
 */
import { sameJson } from '#base/json.ts'
import { documentText } from '#content/locales/documentText.ts'
import { giveAnswer } from './givenAnswers.ts'
import { uncoverWhatIsPointedAt } from './uncover.ts'
import { type MomentSearch, searchMoment } from '#views/subjects/momentSearch.ts'
import { findPartPositions, withoutUserActionsAfter } from '#features/lessons/views/lessonProgress.ts'
import { hasRightAnswer, judgingPart } from '#features/lessons/facts/questions.ts'
import type { Answer, Lesson, LessonAction, Question } from '#model/lesson/document.ts'
import { lessonText, type LessonText } from '#model/lesson/text.ts'
import type { Action } from '#model/scenario/document.ts'
import { withoutActionsAfter } from '#model/scenario/edit.ts'
import type { App } from '#store/app.ts'
import type { BranchName } from '#store/session/branchName.ts'
import type { ChosenAnswer, OpenPanels } from '#store/session/openPanels.ts'
import { currentBranch, type Cursor, cursorAtRecord } from '#store/session/session.ts'
import { editInNewBranch, withActionAfter } from '#store/session/userEdits.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'

/** Virtual ms that an answer's run continues after its outcome. */
const AFTER_OUTCOME_MS = 30_000
const AFTER_FIRST_SENTENCE = /(\.\s|。).*/s

export async function chooseAnswer(app: App, index: number): Promise<void> {
  const { lesson, part } = app.panels.getState()
  const isGuess = lesson !== null && judgingPart(lesson, part) !== null
  giveAnswer(app, part, { index, isJudged: !isGuess })
  if (!isGuess) await showAnswer(app, index)
}

/** Whether the current part has an answer that is not shown yet, and that no later part will show. */
export function hasHiddenAnswer({ lesson, part, answer, isAtEnding }: OpenPanels): boolean {
  const question = lesson?.parts[part]?.question
  if (!lesson || !question || answer !== null || isAtEnding || judgingPart(lesson, part) !== null) return false
  return hasRightAnswer(question) || Boolean(question.explanation)
}

/** Shows the right answer with its outcome, or an open question's explanation, without scoring a point. */
export function revealAnswer(app: App): Promise<void> {
  const { lesson, part, givenAnswers } = app.panels.getState()
  const { answers = [] } = lesson?.parts[part]?.question ?? {}
  giveAnswer(app, part, { index: null, isJudged: true })
  return showAnswer(app, givenAnswers[part]?.index ?? answers.findIndex(({ correct }) => correct))
}

/** `index` is -1 to show only the question's explanation. */
async function showAnswer(app: App, index: number): Promise<void> {
  const { panels, store, intents } = app
  const { lesson, part } = panels.getState()
  const question = lesson?.parts[part]?.question
  const answer = question?.answers?.[index]
  undoAnswer(app) // The learner may have tried another answer before.
  const isTextOnly = !answer?.actions && !answer?.moment && !answer?.skipsLaterActions
  if (!lesson || !question || !answer || isTextOnly)
    return panels.setState({ answer: { index, from: null, stop: null } })

  intents.setPlaying(false)
  uncoverWhatIsPointedAt(app, answer) // No panel may hide the agents or tasks that the answer points at.
  const cursor = cursorOfQuestion(app, lesson, part)
  const choice: ChosenAnswer = { index, from: { branch: store.getState().current, cursor }, stop: null }
  panels.setState({ answer: choice })
  app.playback.pauseAt(cursor)
  if (!performAnswerActions(app, lesson, question, answer))
    return panels.setState({ answer: { ...choice, stop: cursor } })
  if (!answer.moment) return intents.setPlaying(true)

  const outcomeCursor = await simulateUntil(app, outcomeSearch(app, answer, cursor), answer.moment)
  const isFound = outcomeCursor !== 'cancelled' && outcomeCursor !== 'missing'
  const isStillChosen = panels.getState().answer === choice
  if (!isStillChosen) return
  // The verdict waits for `stop`, so an outcome that never comes needs one too.
  panels.setState({ answer: { ...choice, stop: isFound ? outcomeCursor : store.getState().cursor } })
  if (isFound) playTo(app, outcomeCursor)
}

/** An answer runs from its part's stop or solved task, wherever the cursor is. With a goal, the learner picks the time. */
function cursorOfQuestion({ store }: App, lesson: Lesson, part: number): Cursor {
  const session = store.getState()
  const { trace } = currentBranch(session)
  const { stop, done = null } = findPartPositions(lesson, trace)[part] ?? {}
  if (!stop || lesson.parts[part]?.goal) return session.cursor
  return done === null ? stop : cursorAtRecord(trace, done)
}

/** Returns to the branch and the position at which the question was asked. */
export function undoAnswer(app: App): void {
  const asked = app.panels.getState().answer?.from
  if (asked && asked.branch in app.store.getState().branches) {
    app.intents.switchBranch(asked.branch)
    app.playback.pauseAt(asked.cursor)
  }
  app.panels.setState({ answer: null })
}

/**
 * Makes a branch name from a text of the lesson, without the part that matches `omit`. Besides the name in the page's
 * language, it keeps the lesson's English and Chinese originals, so that it can follow a change of language.
 */
export function branchNameFromText({ store }: App, text: LessonText, omit?: RegExp): BranchName {
  const { lang } = store.getState()
  const shorten = (name: string): string => (omit ? name.replace(omit, '') : name)
  const inPageLanguage = shorten(documentText(text, lang))
  const originals = {
    is: 'sentence',
    en: shorten(lessonText(text, 'en')),
    zh: shorten(lessonText(text, 'zh')),
  } as const
  return { text: inPageLanguage, lang, from: originals }
}

/**
 * Performs an action `delayMs` after the cursor. If that would overwrite what the user has watched, it goes into a new branch called
 * `name`. Returns false if the action was refused; a notice then shows the reason.
 */
export function performAction({ intents, store }: App, action: LessonAction, name: BranchName, delayMs = 0): boolean {
  const session = store.getState()
  const draft = action as Omit<Action, 'atMs'>
  return delayMs === 0
    ? intents.act(draft, name)
    : intents.edit(withActionAfter(currentBranch(session).document, draft, session.cursor.at + delayMs), name)
}

/** Performs the answer's actions on a new branch, without the learner's later ones. Returns false if one was refused. */
function performAnswerActions(app: App, lesson: Lesson, question: Question, answer: Answer): boolean {
  const { text, actions = [], delayMs, moment, skipsLaterActions } = answer
  const { text: prompt, answers = [] } = question
  if (actions.length === 0 && !skipsLaterActions) return true
  const { intents, store } = app
  // If all answers run the same actions, the learner only predicts the result. Name the branch after the question's
  // first sentence then, because the chosen answer may be wrong.
  const isPrediction = answers.length > 1 && answers.every((other) => sameJson(other.actions, actions))
  const name = isPrediction ? branchNameFromText(app, prompt, AFTER_FIRST_SENTENCE) : branchNameFromText(app, text)
  const asked = store.getState()
  const askedIn = currentBranch(asked).document
  const document = skipsLaterActions
    ? withoutActionsAfter(askedIn, asked.cursor.at)
    : withoutUserActionsAfter(lesson, askedIn, asked.cursor.at)
  editInNewBranch(app.opener.writer, document, name)
  // A new branch comes with a notice that offers to go back. It is needless here, because `undoAnswer` goes back.
  for (const { n: id, key } of store.getState().notices) if (key === 'notice.branched') intents.dismiss(id)
  // A run without an end time stops once it is quiet, which would cut short a wait in which nothing is meant to happen.
  const { current, cursor } = store.getState()
  if (moment && 'afterMs' in moment && typeof document.untilMs !== 'number')
    intents.edit({ ...document, untilMs: Math.floor(cursor.at) + moment.afterMs + AFTER_OUTCOME_MS }, name, current)
  // `every` stops at the first action that is refused.
  return actions.every((action) => performAction(app, action, name, delayMs))
}

/** Returns a function that looks for the answer's moment in the records simulated so far. */
function outcomeSearch({ store }: App, { moment }: Answer, askedAt: Cursor): () => Cursor | null {
  let search: MomentSearch | undefined
  return () => {
    const { trace, simulatedUntilMs } = currentBranch(store.getState())
    // Until the simulation has passed the question, the later records still show the run without the answer's actions.
    if (simulatedUntilMs <= askedAt.at) return null
    search ??= searchMoment(trace, moment, askedAt)
    return search()
  }
}
