/** The learner's answers in all lessons of the course, as text, from the stored progress. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import type { BuiltInLesson } from '#features/lessons/content/lessons/index.ts'
import { scoreOf } from '#features/lessons/facts/questions.ts'
import { resultText } from '#features/lessons/views/results.ts'
import type { LessonText } from '#model/lesson/text.ts'
import type { Learning, LessonRecord } from './learning.ts'

const firstAnswersIn = (record?: LessonRecord) => ({ ...record?.answers, ...record?.firstAnswers })

/** Counts the questions whose first answer is stored. Empty if there is none. */
function totalText(words: Words, course: readonly BuiltInLesson[], { lessons }: Learning): string {
  const scores = course.map((lesson) => scoreOf(lesson, firstAnswersIn(lessons[lesson.id])))
  const right = scores.reduce((sum, score) => sum + score.right, 0)
  const count = scores.reduce((sum, { total, skippedParts }) => sum + total - skippedParts.length, 0)
  return count === 0 ? '' : words.with('lessons').t('result.total', { right, count })
}

/** The runs of earlier lessons are not open, so the course's questions must not have placeholders. */
export function courseResultText(words: Words, course: readonly BuiltInLesson[], learning: Learning): string {
  const { t, lang, colon } = words.with('lessons')
  const format = (text: LessonText | undefined): string => documentText(text, lang)
  const sections = course.map((lesson) => {
    const record = learning.lessons[lesson.id]
    const title = format(lesson.title)
    if (lesson.difficulty) return t(record?.done ? 'result.solved' : 'result.unsolved', { title })
    return record
      ? resultText(words, lesson, firstAnswersIn(record), () => format, record.answered)
      : title + colon + t('result.notStarted')
  })
  const heading = [t('result.course'), totalText(words, course, learning)].filter(Boolean).join('\n')
  return [heading, ...sections].join('\n\n')
}
