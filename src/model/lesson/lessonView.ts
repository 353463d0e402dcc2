import type { LessonDocument, LessonView } from './document.ts'

/** View settings for one part (page) of a lesson: the lesson's own, overridden by each part up to this one. */
export function viewOfPart({ view, parts }: Pick<LessonDocument, 'view' | 'parts'>, part: number): LessonView {
  return Object.assign({}, view, ...parts.slice(0, part + 1).map((one) => one.view)) as LessonView
}
