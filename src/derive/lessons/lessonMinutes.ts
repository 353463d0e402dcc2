/** Estimates a lesson's duration: reading time, plus time for each part (page) and its exercise (`task`). */
import type { Lesson } from '#model/lesson/document.ts'
import { lessonText } from '#model/lesson/text.ts'

const WORDS_A_MINUTE = 160
/** Time to watch one message. */
const PART_MINUTES = 0.1
/** Time to read a task, find the control and use it. */
const TASK_MINUTES = 0.5

function wordsIn(text: string): number {
  return text.split(/\s+/).filter((word) => word !== '').length
}

/** Whole minutes, at least one. Computed from the English text; the Chinese one is equivalent. */
export function lessonMinutes({ parts }: Lesson): number {
  const minutes = parts.map(({ title, text, task }) => {
    const words = [title, text, task?.text, task?.hint].map((one) => wordsIn(lessonText(one, 'en')))
    return words.reduce((sum, count) => sum + count, 0) / WORDS_A_MINUTE + PART_MINUTES + (task ? TASK_MINUTES : 0)
  })
  return Math.max(1, Math.round(minutes.reduce((sum, one) => sum + one, 0)))
}
