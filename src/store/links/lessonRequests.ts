/**
 * Redacts a lesson's requests to Marathon. Their path, query and body are redacted as those of the action `request`.
 * Their replies need no redaction, because the recipient gets them from the redacted run.
 */
import { sameJson } from '#base/json.ts'
import { redactAction } from '#content/scenarios/redaction.ts'
import type { Lesson, LessonAction, LessonRequest, Question } from '#model/lesson/document.ts'
import { isReplyField } from '#model/secrets/kept/replies.ts'
import { type Leaf, UNKNOWN } from './lessonPatterns.ts'

/** A copy of the lesson with each of its requests changed. */
export function mapRequests(lesson: Lesson, change: (request: LessonRequest) => LessonRequest): Lesson {
  const inQuestion = (question: Question): Question => {
    const answers = question.answers?.map((one) => (one.request ? { ...one, request: change(one.request) } : one))
    return answers ? { ...question, answers } : question
  }
  const parts = lesson.parts.map((part) => ({
    ...part,
    ...(part.requests && { requests: part.requests.map(change) }),
    ...(part.question && { question: inQuestion(part.question) }),
  }))
  const review = lesson.review?.map(inQuestion)
  const runbook = lesson.runbook?.map((entry) => ({ ...entry, request: change(entry.request) }))
  return { ...lesson, parts, ...(review && { review }), ...(runbook && { runbook }) }
}

/** The action has no GET, and its method does not affect the redaction. */
export function actionOfRequest({ path, query, body }: LessonRequest): LessonAction {
  return { do: 'request', framework: 'marathon', method: 'PUT', path, ...(query && { query }), ...(body && { body }) }
}

/** `app.env.PIN` becomes `app.env.redacted-1` if a document has that variable, and else `app.env.redacted-0`. */
function redactField(field: string, leaves: readonly Leaf[]): string {
  const path = field.split('.')
  const redactKey = (key: string, n: number): string => {
    const leaf = leaves.find(({ keys }) => keys.at(-1) === key && keys.at(-2) === path[n - 1])
    return leaf?.redactedKeys.at(-1) ?? (isReplyField(key) ? key : UNKNOWN)
  }
  return path.map(redactKey).join('.')
}

/** `redacted`: the request's action after redaction. `unknownPaths` lists the replaced fields that no document has. */
export function redactRequest(request: LessonRequest, redacted: LessonAction, leaves: readonly Leaf[]) {
  const { path, query, body } = redacted as LessonRequest
  const fields = request.fields?.map((field) => redactField(field, leaves))
  return {
    request: { ...request, path, ...(query && { query }), ...(body && { body }), ...(fields && { fields }) },
    unknownPaths: (request.fields ?? []).filter((_, n) => fields?.[n]?.includes(UNKNOWN)),
  }
}

export function isChangedBySharing(request: LessonRequest): boolean {
  return !sameJson(redactRequest(request, redactAction(actionOfRequest(request)), []).request, request)
}
