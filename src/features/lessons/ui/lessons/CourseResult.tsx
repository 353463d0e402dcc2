/** What is left of the course, and a button that copies the answers of all its lessons. */
import { loadCourse } from '#features/lessons/content/lessons/index.ts'
import { courseResultText } from '#features/lessons/store/learning/courseResult.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { isFinished, progressStateOf } from '#model/lesson/progress.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useResolved } from '#ui/widgets/useResolved.ts'
import styles from './ending.module.css'

export function CourseResult(): ReactNode {
  const words = useWords('lessons')
  const { t } = words
  const learning = useStore(learnerProgressStore(useApp()))
  const course = useResolved(loadCourse)
  if (!course) return null
  const open = course.filter(({ id, parts }) => !isFinished(progressStateOf(parts.length, learning.lessons[id])))
  const count = open.filter(({ difficulty }) => !difficulty).length
  const whenNoneLeft = t(open.length === 0 ? 'ending.courseEnd' : 'ending.challengeLeft')
  return (
    <div className={styles.line} data-course-result>
      <p>{count > 0 ? t('ending.courseLeft', { count }) : whenNoneLeft}</p>
      <CopyButton label={t('ending.copy')} text={() => courseResultText(words, course, learning)} />
    </div>
  )
}
