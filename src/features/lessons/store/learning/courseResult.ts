/** The learner's answers in all lessons of the course, as text, from the stored progress. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import type { BuiltInLesson } from '#features/lessons/content/lessons/index.ts'
import { scoreOf } from '#features/lessons/facts/questions.ts'
import { resultText } from '#features/lessons/views/results.ts'
import type { LessonText } from '#model/lesson/text.ts'
import type { Learning } from './learning.ts'

/** Counts all questions of the course, also those that were skipped or not reached. */
function totalText(words: Words, course: readonly BuiltInLesson[], { lessons }: Learning): string {
  const { t } = words.with('lessons')
  const scores = course.map((lesson) => scoreOf(lesson, lessons[lesson.id]?.firstAnswers ?? {}))
  const right = scores.reduce((sum, score) => sum + score.right, 0)
  const count = scores.reduce((sum, score) => sum + score.total, 0)
  const unanswered = scores.reduce((sum, score) => sum + score.skippedParts.length, 0)
  const score = t('ending.score', { right, count })
  return count === 0 ? '' : t(unanswered > 0 ? 'result.partialTotal' : 'result.total', { score, unanswered })
}

/** The runs of earlier lessons are not open, so the course's questions must not have placeholders. */
export function courseResultText(words: Words, course: readonly BuiltInLesson[], learning: Learning): string {
  const { t, lang, colon } = words.with('lessons')
  const format = (text: LessonText | undefined): string => documentText(text, lang)
  const sections = course.map((lesson) => {
    const record = learning.lessons[lesson.id]
    const title = format(lesson.title)
    if (lesson.difficulty) return t(record?.done ? 'result.solved' : 'result.unsolved', { title })
    return record ? resultText(words, lesson, record, () => format) : title + colon + t('result.notStarted')
  })
  const heading = [t('result.course'), totalText(words, course, learning)].filter(Boolean).join('\n')
  return [heading, ...sections].join('\n\n')
}
