/** Estimates a lesson's duration: reading time, plus time for each part (page) and its exercise (`task`). */
import type { Lesson } from '#model/lesson/document.ts'
import { textOfPart } from './lessonTerms.ts'

const WORDS_A_MINUTE = 160
/** Time to watch one message. */
const PART_MINUTES = 0.1
/** Time to think about a question, or to find a task's control and use it. */
const TASK_MINUTES = 0.5

/** Whole minutes, at least one. Computed from the English text; the Chinese one is equivalent. */
export function lessonMinutes({ parts }: Lesson): number {
  const words = parts.flatMap((part) => textOfPart(part, 'en').match(/\S+/g) ?? []).length
  const tasks = parts.flatMap(({ task, question }) => [task, question]).filter(Boolean).length
  return Math.max(1, Math.round(words / WORDS_A_MINUTE + parts.length * PART_MINUTES + tasks * TASK_MINUTES))
}
