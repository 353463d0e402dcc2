/** The titles of a lesson's earlier parts, faded above the current one. */
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { memo, type ReactNode } from 'react'
import { useBranch, useWords } from '#ui/widgets/context.ts'
import styles from './lesson.module.css'

interface TitlesProps {
  readonly lesson: Lesson
  /** How many parts lie behind. */
  readonly count: number
}

export const EarlierTitles = memo(function EarlierTitles({ lesson, count }: TitlesProps): ReactNode {
  const words = useWords()
  const trace = useBranch((branch) => branch.trace)
  return (
    <div className={styles.earlier} aria-hidden="true" data-earlier-titles>
      {lesson.parts.slice(0, count).map(({ title }, part) => (
        <p key={part}>{partTextFormatter(words, lesson, trace, part)(title)}</p>
      ))}
    </div>
  )
})
