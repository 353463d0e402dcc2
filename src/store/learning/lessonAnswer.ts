/**
 * Handles the answer to a multiple-choice question in a lesson. An answer may have actions, such as "crash the master".
 * They run on a new branch (a copy of the run), which then plays to the `moment` that shows their outcome.
 */
import { sameJson } from '#base/json.ts'
import { documentText } from '#content/locales/documentText.ts'
import { type MomentSearch, searchMoment } from '#derive/lessons/momentSearch.ts'
import { closePanelsOverSubjects } from './uncover.ts'
import type { Answer, LessonAction, Question } from '#model/lesson/document.ts'
import { lessonText, type LessonText } from '#model/lesson/text.ts'
import type { Action } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import type { BranchName } from '../session/branchName.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import { playTo, simulateUntil } from './lessonSearch.ts'

const AFTER_FIRST_SENTENCE = /(\.\s|。).*/s

/** Returns to the branch and the moment at which the question was asked. */
export function undoAnswer(app: App): void {
  const from = app.panels.getState().answer?.from
  if (from && from.branch in app.store.getState().branches) {
    app.intents.switchBranch(from.branch)
    app.playback.pauseAt(from.cursor)
  }
  app.panels.setState({ answer: null })
}

/** Makes a branch name from a text of the lesson, with the match of `ending` cut off. */
export function branchNameFromText({ store }: App, text: LessonText, ending: RegExp | string = ''): BranchName {
  const { lang } = store.getState()
  const names = { en: lessonText(text, 'en').replace(ending, ''), zh: lessonText(text, 'zh').replace(ending, '') }
  return { text: documentText(text, lang).replace(ending, ''), lang, from: { is: 'sentence', ...names } }
}

/** Performs an action at the cursor. Returns false if it was refused; a notice then shows the reason. */
export function performAction({ intents }: App, action: LessonAction, name: BranchName): boolean {
  const errors = intents.act(action as Omit<Action, 'atMs'>, name)
  if (errors.length > 0) intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details: errors })
  return errors.length === 0
}

/** Returns false if an action was refused. */
function performAnswerActions(app: App, question: Question, { text, actions = [] }: Answer): boolean {
  const { text: prompt, answers = [] } = question
  if (actions.length === 0) return true
  const { intents, store } = app
  // If all answers run the same actions, the learner only predicts the result. Name the branch after the question's
  // first sentence then, because the chosen answer may be wrong.
  const isPrediction = answers.length > 1 && answers.every((other) => sameJson(other.actions, actions))
  const name = isPrediction ? branchNameFromText(app, prompt, AFTER_FIRST_SENTENCE) : branchNameFromText(app, text)
  intents.branchHere(name)
  // Dismiss the notice that offers a way back from the new branch: choosing another answer does that.
  for (const { n, key } of store.getState().notices) if (key === 'notice.branched') intents.dismiss(n)
  return actions.every((action) => performAction(app, action, name))
}

/** Returns a function that looks for the answer's moment in the records simulated so far. */
function outcomeSearch({ store }: App, { moment }: Answer, askedAt: Cursor): () => Cursor | null {
  let search: MomentSearch | undefined
  return () => {
    const { trace, simulatedUntilMs } = currentBranch(store.getState())
    // Until the actions are simulated, the records after the question belong to the former run.
    if (simulatedUntilMs <= askedAt.at) return null
    search ??= searchMoment(trace, moment, askedAt)
    return search()
  }
}

/** Records the answer and where it was given (`from`) at once. Then finds its outcome (`stop`), and plays to there. */
export async function chooseAnswer(app: App, index: number): Promise<void> {
  const { panels, store, intents } = app
  const { lesson, part } = panels.getState()
  const question = lesson?.parts[part]?.question
  const answer = question?.answers?.[index]
  undoAnswer(app)
  const movesRun = question && answer && (answer.actions ?? answer.moment)
  if (!movesRun) return panels.setState({ answer: { index, from: null, stop: null } })

  intents.setPlaying(false)
  closePanelsOverSubjects(app, answer)
  const { current: branch, cursor } = store.getState()
  const chosen = { index, from: { branch, cursor }, stop: null }
  panels.setState({ answer: chosen })
  if (!performAnswerActions(app, question, answer)) return
  if (!answer.moment) return intents.setPlaying(true)

  const stop = await simulateUntil(app, outcomeSearch(app, answer, cursor), answer.moment)
  const isStillChosen = panels.getState().answer === chosen
  if (stop === 'cancelled' || stop === 'missing' || !isStillChosen) return
  panels.setState({ answer: { ...chosen, stop } })
  playTo(app, stop)
}
