/** An ending's list of questions, each with the learner's first answer, and a button that copies it. */
import { COURSE } from '#features/lessons/content/lessons/index.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { scoreOf } from '#features/lessons/facts/questions.ts'
import { goalResults, questionResults, resultText, scoreText } from '#features/lessons/views/results.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { recordKeyOf } from '#features/lessons/store/learning/saveProgress.ts'
import { goToPart } from '#features/lessons/store/learning/lessonPlay.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { countedAnswers } from '#model/lesson/givenAnswers.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button } from '#ui/widgets/Button.tsx'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useGrowingBranch, useOpenPanels, useWords } from '#ui/widgets/context.ts'
import { CourseResult } from './CourseResult.tsx'
import styles from './ending.module.css'

const ICONS = { right: 'check', wrong: 'cross', late: 'more', given: 'more', skipped: 'more', earlier: 'more' } as const

/** The stored result with the answers on the screen. The editor's preview stores nothing. */
function useResult(lesson: Lesson) {
  const isPreview = useOpenPanels(({ editor }) => editor !== null)
  const onScreen = useOpenPanels(({ givenAnswers }) => givenAnswers)
  const key = recordKeyOf(lesson)
  const stored = useStore(learnerProgressStore(useApp()), ({ lessons }) => (isPreview ? undefined : lessons[key]))
  return { ...stored, firstAnswers: countedAnswers(stored?.firstAnswers, onScreen) }
}

export function Answers({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const words = useWords('lessons')
  const { t } = words
  const result = useResult(lesson)
  const given = result.firstAnswers
  const { trace } = useGrowingBranch()
  const formatterOf = (part: number) => partTextFormatter(words, lesson, trace, part)
  const results = questionResults(lesson, given)
  const goals = goalResults(words, lesson, result, formatterOf)
  if (results.length + goals.length === 0) return null
  const { total, skippedParts } = scoreOf(lesson, given)
  const score = skippedParts.length < total ? scoreText(words, lesson, given) : ''
  const endsCourse = lesson.id === COURSE.at(-2) // Only the challenge follows.
  return (
    <section className={styles.answers} aria-label={t('ending.answers')}>
      <div className={styles.line}>
        <h4>{score || t('ending.answers')}</h4>
        {endsCourse ? null : (
          <CopyButton label={t('ending.copy')} text={() => resultText(words, lesson, result, formatterOf)} />
        )}
      </div>
      <ol>
        {results.map(({ part, question, answer, mark }) => (
          <li key={part} data-mark={mark}>
            <Icon name={ICONS[mark]} />
            <p>
              {formatterOf(part)(question.text)} {answer ? <b>{formatterOf(part)(answer.text)}</b> : null}
              {mark === 'earlier' ? t('result.earlier') : null}
              {mark === 'skipped' ? (
                <Button variant="link" onClick={() => void goToPart(app, part)}>
                  {t('ending.skipped')}
                </Button>
              ) : null}
              {mark === 'right' || mark === 'wrong' ? (
                <span className="unseen">{` (${t(`mark.${mark}`)})`}</span>
              ) : null}
              {mark === 'late' ? ` ${t('ending.late')}` : null}
            </p>
          </li>
        ))}
        {goals.map(({ part, isSolved, text }) => (
          <li key={`goal ${part}`} data-goal-result data-mark={isSolved ? 'right' : 'skipped'}>
            <Icon name={isSolved ? 'check' : 'more'} />
            <p>{text}</p>
          </li>
        ))}
      </ol>
      {endsCourse ? <CourseResult /> : null}
    </section>
  )
}
