/**
 * Checks the rules of a lesson that its schema cannot express. A lesson is a list of parts. Each stops at a moment of
 * the run, points at subjects on the page, and may have a question, an exercise (`task`) or a goal.
 */
import { coded } from '../errors/coded.ts'
import { ACTION } from '../scenario/action.ts'
import { readScenario } from '../scenario/parse.ts'
import { childPath, type Issues, issueAt, read } from '../scenario/read.ts'
import { choice } from '../scenario/shape.ts'
import { SETTING_IDS } from '../settings/ids.ts'
import type { LessonAction, LessonDocument, LessonRequest, Moment, Part, HasSubjects, Question } from './document.ts'
import { LESSON_LIMITS } from './limits.ts'
import { parseNextSetting } from './nextSetting.ts'

/** The keys that a moment may combine. Its form is the first of these lists whose first key it has. */
const MOMENT_FORMS = [['type', 'where', 'fromMs', 'nth'], ['ordinal', 'atMs', 'name'], ['atMs'], ['afterMs']] as const

function checkMoment(moment: Moment, path: string, issues: Issues): void {
  const form: readonly string[] | undefined = MOMENT_FORMS.find(([key]) => key in moment)
  if (!form || Object.keys(moment).some((key) => !form.includes(key))) issues.push(issueAt(path, coded('badMoment')))
  // `where` maps fields of a trace record to the scalar values that they must have.
  const where: readonly (readonly [string, unknown])[] = Object.entries(('where' in moment && moment.where) || {})
  const max = LESSON_LIMITS.conditions
  if (where.length > max) {
    issues.push(issueAt(`${path}/where`, coded('tooManyEntries', { max, found: where.length })))
    return
  }
  for (const [key, value] of where)
    if (typeof value === 'object' && value !== null)
      issues.push(issueAt(childPath(`${path}/where`, key), coded('notScalar')))
}

/** A lesson's action has no time, so it is validated as a scenario's action with a dummy one. */
function checkAction(action: LessonAction, path: string, issues: Issues): void {
  if ('atMs' in action) issues.push(issueAt(`${path}/atMs`, coded('unknownKey')))
  read(ACTION, { ...action, atMs: 0 }, path, issues)
}

/** A `row` subject selects a trace record either by a pattern (`match`) or by its index (`ordinal`), not by both. */
function checkSubjects({ subject, subjects = [] }: HasSubjects, path: string, issues: Issues): void {
  const byPath = [['subject', subject] as const, ...subjects.map((one, n) => [`subjects/${n}`, one] as const)]
  for (const [key, one] of byPath) {
    if (one?.kind !== 'row' || !one.match) continue
    checkMoment(one.match, `${path}/${key}/match`, issues)
    if (one.ordinal !== undefined) issues.push(issueAt(`${path}/${key}/ordinal`, coded('unknownKey')))
  }
}

function checkRequest({ method = 'GET', body }: LessonRequest, path: string, issues: Issues): void {
  if (method === 'GET' && body) issues.push(issueAt(`${path}/body`, coded('bodyWithoutMethod')))
}

function checkQuestion({ answers = [] }: Question, path: string, issues: Issues): void {
  for (const [n, { moment, actions = [], ...answer }] of answers.entries()) {
    checkSubjects(answer, `${path}/answers/${n}`, issues)
    if (answer.request) checkRequest(answer.request, `${path}/answers/${n}/request`, issues)
    if (moment) checkMoment(moment, `${path}/answers/${n}/moment`, issues)
    for (const [k, action] of actions.entries()) checkAction(action, `${path}/answers/${n}/actions/${k}`, issues)
  }
}

function checkPart({ moment, question, task, goal, ...part }: Part, path: string, issues: Issues): void {
  checkSubjects(part, path, issues)
  if (moment) checkMoment(moment, `${path}/moment`, issues)
  for (const [n, request] of (part.requests ?? []).entries()) checkRequest(request, `${path}/requests/${n}`, issues)
  if (question) checkQuestion(question, `${path}/question`, issues)
  if (!task) return
  if (goal) issues.push(issueAt(`${path}/goal`, coded('taskAndGoal')))
  checkMoment(task.event, `${path}/task/event`, issues)
  checkAction(task.solution, `${path}/task/solution`, issues)
}

/** The keys that name a part by its number. */
function checkPartNumbers({ parts, next }: LessonDocument, issues: Issues): void {
  const checkExists = (part: number, path: string): void => {
    if (part > parts.length) issues.push(issueAt(path, coded('noSuchPart', { part })))
  }
  if (next?.part !== undefined) checkExists(next.part, '/next/part')
  for (const [index, { question }] of parts.entries()) {
    if (question?.judgedAt === undefined) continue
    const path = `/parts/${index}/question/judgedAt`
    if (!question.predicts || question.judgedAt <= index + 1) issues.push(issueAt(path, coded('badJudgedAt')))
    else checkExists(question.judgedAt, path)
  }
}

export function checkLesson(lesson: LessonDocument, issues: Issues): void {
  const { scenario, parts, review = [], runbook = [], next } = lesson
  if (next?.setting !== undefined && !parseNextSetting(next.setting))
    read(choice(...SETTING_IDS), next.setting, '/next/setting', issues)
  checkPartNumbers(lesson, issues)
  for (const [n, part] of parts.entries()) checkPart(part, `/parts/${n}`, issues)
  for (const [n, question] of review.entries()) checkQuestion(question, `/review/${n}`, issues)
  for (const [n, { request }] of runbook.entries()) checkRequest(request, `/runbook/${n}/request`, issues)
  for (const [n, { actions }] of (next?.choices ?? []).entries())
    for (const [k, action] of actions.entries()) checkAction(action, `/next/choices/${n}/actions/${k}`, issues)
  if (typeof scenario === 'string') return // The id of a built-in scenario.
  const parsed = readScenario(scenario)
  if (parsed.ok) return
  for (const { path, message, cause } of parsed.error) {
    const inLesson = `/scenario${path === '/' ? '' : path}`
    issues.push(cause ? issueAt(inLesson, cause) : { path: inLesson, message })
  }
}
