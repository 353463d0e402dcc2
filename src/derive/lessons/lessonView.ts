import type { LessonDocument, LessonView } from '#model/lesson/document.ts'

/** The view of a part, with the keys that it inherits. A key that no part has set is absent. */
export function viewOfPart({ view, parts }: Pick<LessonDocument, 'view' | 'parts'>, part: number): LessonView {
  return Object.assign({}, view, ...parts.slice(0, part + 1).map((one) => one.view)) as LessonView
}
