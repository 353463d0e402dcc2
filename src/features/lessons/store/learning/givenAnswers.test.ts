import { DRAINING } from '#features/lessons/content/lessons/draining.ts'
import { TWO_ACKNOWLEDGEMENTS } from '#features/lessons/content/lessons/two-acknowledgements.ts'
import { scoreOf } from '#features/lessons/facts/questions.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { courseResultText } from './courseResult.ts'
import { ImpatientUser } from './impatience.fixture.ts'
import { learnerProgressStore, NOTHING_LEARNT, parseLearning, printLearning, sanitizeAnswers } from './learning.ts'
import { mergedLearning } from './learningMerge.ts'
import { chooseAnswer } from './lessonAnswer.ts'
import { beginLesson } from './lessonOpening.ts'
import { goToPart, pressBack } from './lessonPlay.ts'
import { progressStateOf } from '#model/lesson/progress.ts'
import { saveProgress } from './saveProgress.ts'

async function learner(lesson = DRAINING) {
  const user = new ImpatientUser(lesson, true)
  await user.watch()
  const { app } = user
  const next = async (times: number) => {
    for (let n = 0; n < times; n += 1) await Promise.all([user.press(), user.watch()])
  }
  return { user, app, next, given: () => app.panels.getState().givenAnswers }
}

it('lets a guess change until the part that judges it, and counts only the first try', { tags: 'long' }, async () => {
  const { user, app, next, given } = await learner()
  await next(1)
  await chooseAnswer(app, 2)
  await chooseAnswer(app, 1)
  await next(1)
  expect(given()[1]).toEqual({ index: 1, isJudged: false })
  await next(2)
  for (const index of [2, 0]) await Promise.all([chooseAnswer(app, index), user.watch()])
  await Promise.all([goToPart(app, 1), user.watch()])
  await chooseAnswer(app, 0)
  expect(scoreOf(DRAINING, given())).toEqual({ total: 2, right: 1, skippedParts: [] })
  beginLesson(app, DRAINING)
  expect(given()).toEqual({})
})

it('reaches the ending by one key, goes back from it, and gives way to the lab when the run is changed there', async () => {
  const { user, app, next, given } = await learner()
  await next(5)
  expect(app.panels.getState()).toMatchObject({ part: 4, isAtEnding: true })
  expect(scoreOf(DRAINING, given()).skippedParts).toEqual([1, 4])
  pressBack(app)
  await user.watch()
  expect(app.panels.getState()).toMatchObject({ part: 4, isAtEnding: false })
  await next(1)
  user.act({ do: 'crashMaster' }, false)
  expect(app.panels.getState().lesson).toBeNull()
})

it('scores no point for an answer that is given after its outcome, also after a reload', async () => {
  const { user, app, next, given } = await learner()
  await next(3)
  app.panels.setState({ givenAnswers: sanitizeAnswers(given()) })
  await Promise.all([goToPart(app, 1), user.watch()])
  await chooseAnswer(app, 1)
  expect(scoreOf(DRAINING, sanitizeAnswers(given()))).toEqual({ total: 2, right: 0, skippedParts: [4] })
})

it('reveals the last answer of a presented lesson before its ending, without scoring it', async () => {
  const { app, next, given } = await learner()
  app.panels.setState({ presenting: true })
  await next(5)
  const { answer, isAtEnding } = app.panels.getState()
  expect([DRAINING.parts[4].question.answers[answer.index].correct, isAtEnding]).toEqual([true, false])
  expect(app.store.getState().cursor).toEqual(answer.stop)
  await next(1)
  expect([app.panels.getState().isAtEnding, scoreOf(DRAINING, given()).right]).toEqual([true, 0])
})

it('lets an answer’s delay pass before its actions', { tags: 'long' }, async () => {
  const { user, app, next } = await learner(TWO_ACKNOWLEDGEMENTS)
  await next(10)
  await Promise.all([chooseAnswer(app, 0), user.watch()])
  const { from, stop } = app.panels.getState().answer
  expect(Math.round((stop.at - from.cursor.at) / 1000)).toBe(60)
})

const ANSWER = { index: 0, isJudged: true }

it('calls a lesson seen at its end, and completed once each question was answered in some pass', async () => {
  const store = learnerProgressStore((await learner()).app)
  const stateAfter = (part: number, answers) => {
    saveProgress(store, DRAINING, part, answers)
    expect(parseLearning(printLearning(store.getState()))).toEqual(store.getState())
    return progressStateOf(DRAINING.parts.length, store.getState().lessons['draining'])
  }
  expect(stateAfter(1, {})).toBe('started')
  expect(stateAfter(4, { 1: { index: null, isJudged: false }, 4: ANSWER })).toBe('seen')
  expect(stateAfter(1, { 1: ANSWER })).toBe('completed')
})

it('keeps the first answers in the course’s result when a lesson is taken again', async () => {
  const store = learnerProgressStore((await learner()).app)
  const result = () => courseResultText(WORDS, [DRAINING], parseLearning(printLearning(store.getState())))
  // As stored by an earlier release.
  const record = { reached: 5, done: true, answered: [1, 4], answers: { 1: ANSWER, 4: ANSWER } }
  store.setState(parseLearning(JSON.stringify({ version: 1, lessons: { draining: record } })))
  const first = result()
  saveProgress(store, DRAINING, 1, { 1: { index: 1, isJudged: true } })
  saveProgress(store, DRAINING, 2, { 1: { index: 1, isJudged: true } })
  expect(result()).toBe(first)
})

it('keeps a lesson completed that an earlier release has ticked', async () => {
  const store = learnerProgressStore((await learner()).app)
  store.setState({ lessons: { draining: { reached: 5, done: true } } })
  saveProgress(store, DRAINING, 0)
  expect(progressStateOf(DRAINING.parts.length, store.getState().lessons['draining'])).toBe('completed')
})

it('does not let an idle tab undo the answers of another', () => {
  const learning = (answers) => ({
    ...NOTHING_LEARNT,
    lessons: { a: { reached: 2, done: false, firstAnswers: answers, answers } },
  })
  const [idle, stored] = [learning({}), learning({ 1: ANSWER })]
  expect(mergedLearning(idle, idle, stored)).toEqual(stored)
})
