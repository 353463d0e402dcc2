/** The course's result for the opening page, which has neither the lab's store nor its texts. */
import { loadWords } from '#content/locales/index.ts'
import type { Lang } from '#content/locales/words.ts'
import { loadCourse } from '#features/lessons/content/lessons/index.ts'
import { courseResultText } from './courseResult.ts'
import { NOTHING_LEARNT, parseLearning } from './learning.ts'

export async function storedCourseResult(stored: string, lang: Lang): Promise<string> {
  const [words, course] = await Promise.all([loadWords(lang), loadCourse()])
  return courseResultText(words, course, parseLearning(stored) ?? NOTHING_LEARNT)
}
