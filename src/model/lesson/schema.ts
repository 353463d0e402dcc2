/** JSON Schema of a lesson, published as docs/lesson.schema.json. */
import { documentSchema, type JsonSchema } from '../scenario/schema.ts'
import type { Spec } from '../scenario/shape.ts'
import { LESSON, SHARED_SHAPES } from './shape.ts'

/**
 * Accepts every document that `parseLesson` accepts. It does not look into the scenario and the actions.
 * @internal
 */
export function lessonSchema(): JsonSchema {
  const shared = new Map<Spec, string>(Object.entries(SHARED_SHAPES).map(([name, shape]) => [shape, name]))
  return documentSchema('Mesoscope lesson', LESSON, shared, 'lesson')
}
