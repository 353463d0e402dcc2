import type { Lesson } from '#model/lesson/document.ts'
import { useWords } from '#ui/widgets/context.ts'
import type { ReactNode } from 'react'
import { useLessonFailure } from './useLessonFailure.ts'

/** Warns if nobody can finish a playing lesson once its values are replaced. */
export function RedactedLessonProblem({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t } = useWords('lessonEditor')
  const failure = useLessonFailure(lesson, /* includesSecrets */ false)
  return failure ? <p role="alert">{t(`problem.${failure.problem}`, { n: failure.part + 1 })}</p> : null
}
