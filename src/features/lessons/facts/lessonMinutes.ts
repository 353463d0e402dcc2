/** Estimates a lesson's duration: reading time, plus time for each part (page) and its exercise (`task`). */
import type { Lesson } from '#model/lesson/document.ts'
import { type Bilingual, lessonText } from '#model/lesson/text.ts'
import { textOfPart } from './lessonTerms.ts'

const WORDS_A_MINUTE = 160
/** Time to watch one message. */
const PART_MINUTES = 0.1
/** Time to think about a question, or to find a task's control and use it. */
const TASK_MINUTES = 0.5

/** Time to look at the picture before reading, real ms. */
const LOOK_MS = 2500

/** Real ms to read a part, or the ending. */
export function readingMs({ parts, takeaways = [] }: Lesson, page: number | 'ending', lang: keyof Bilingual): number {
  const { title, text, callouts = [], question, task } = page === 'ending' ? {} : (parts[page] ?? {})
  const labelled = [...callouts, ...(question?.answers ?? []), question, task].map((one) => one?.text)
  const texts = page === 'ending' ? takeaways : [title, text, ...callouts.map((one) => one.title), ...labelled]
  const segments = new Intl.Segmenter(lang, { granularity: 'word' }).segment(
    texts.map((one) => lessonText(one, lang)).join(' '),
  )
  const words = [...segments].filter(({ isWordLike }) => isWordLike).length
  return LOOK_MS + (words / WORDS_A_MINUTE) * 60_000
}

/** Whole minutes, at least one. Computed from the English text; the Chinese one is equivalent. */
export function lessonMinutes({ parts }: Lesson): number {
  const words = parts.flatMap((part) => textOfPart(part, 'en').match(/\S+/g) ?? []).length
  const tasks = parts.flatMap(({ task, question }) => [task, question]).filter(Boolean).length
  return Math.max(1, Math.round(words / WORDS_A_MINUTE + parts.length * PART_MINUTES + tasks * TASK_MINUTES))
}

/** Time to find and try a fix for an easy challenge. */
const CHALLENGE_MINUTES = 5

/** Rounded to five minutes. */
export function courseMinutes(course: readonly Lesson[]): number {
  const minutes = course.map((lesson) => (lesson.difficulty ? CHALLENGE_MINUTES : lessonMinutes(lesson)))
  return 5 * Math.round(minutes.reduce((total, one) => total + one, 0) / 5)
}
