/** The learner's answers in all lessons of the course, as text, from the stored progress. */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import type { BuiltInLesson } from '#features/lessons/content/lessons/index.ts'
import { resultText } from '#features/lessons/derive/results.ts'
import type { LessonText } from '#model/lesson/text.ts'
import type { Learning } from './learning.ts'

/** The runs of earlier lessons are not open, so the course's questions must not have placeholders. */
export function courseResultText(words: Words, course: readonly BuiltInLesson[], { lessons }: Learning): string {
  const { t, lang, colon } = words.with('lessons')
  const format = (text: LessonText | undefined): string => documentText(text, lang)
  const sections = course.map((lesson) => {
    const record = lessons[lesson.id]
    const title = format(lesson.title)
    if (lesson.difficulty) return t(record?.done ? 'result.solved' : 'result.unsolved', { title })
    return record
      ? resultText(words, lesson, record.answers ?? {}, () => format, record.answered)
      : title + colon + t('result.notStarted')
  })
  return [t('result.course'), ...sections].join('\n\n')
}
