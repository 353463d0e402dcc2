/** Says whether an answer was right. After a wrong or skipped one it gives the right answer. */
import { sameJson } from '#base/json.ts'
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import type { Answer, Lesson, Question } from '#model/lesson/document.ts'
import { useOpenPanels, useWords } from '#ui/widgets/context.ts'
import type { ReactNode } from 'react'
import styles from './question.module.css'
import { usePartTexts } from './useLesson.ts'

interface VerdictProps {
  readonly question: Question
  /** Index of the chosen answer; null without one. */
  readonly index: number | null
  readonly formatText: LessonTextFormatter
  /** Whether it stands in a later part than its question. It then quotes the answer. */
  readonly isLater?: boolean
  /** For a verdict whose question is out of view. */
  readonly repeatsQuestion: boolean
}

/** Whether an answer's explanation describes a run that choosing the other answer does not show. */
function hasOwnRun(answer: Answer, other: Answer): boolean {
  if (!answer.actions && !answer.moment) return false
  const runOf = ({ actions = [], delayMs = 0, moment }: Answer) => [actions, delayMs, moment ?? null]
  return !sameJson(runOf(answer), runOf(other))
}

export function Verdict({ question, index, formatText, isLater, repeatsQuestion }: VerdictProps): ReactNode {
  const { t, gap } = useWords('lessons')
  const { answers = [], explanation } = question
  const chosen = answers[index ?? -1]
  const right = chosen?.correct ? chosen : answers.find(({ correct }) => correct)
  const verdict = chosen && right && (chosen === right ? 'right' : 'wrong')
  const missed = chosen === right ? undefined : right
  const missedReason = missed && chosen && hasOwnRun(missed, chosen) ? t('otherRun') : formatText(missed?.explanation)
  const correction = missed ? [t('rightAnswer', { answer: formatText(missed.text) }), missedReason] : []
  const reasons = [formatText(chosen?.explanation), formatText(explanation)]
  const guess = chosen && !missed ? t('guessed', { answer: formatText(chosen.text) }) : ''
  const sentences = (isLater || !chosen ? [guess, ...correction, ...reasons] : [...reasons, ...correction]).filter(
    Boolean,
  )
  return (
    <p className={styles.verdict} data-verdict={verdict}>
      {repeatsQuestion ? <span className={styles.asked}>{`${formatText(question.text)} `}</span> : null}
      {verdict ? <strong>{`${t(verdict)}${gap}`}</strong> : null}
      {sentences.join(gap)}
    </p>
  )
}

interface GuessVerdictProps {
  readonly lesson: Lesson
  readonly askedAt: number
}

/** The verdict on the prediction of an earlier part. There is none in a part that a link has just opened. */
export function GuessVerdict({ lesson, askedAt }: GuessVerdictProps): ReactNode {
  const given = useOpenPanels(({ givenAnswers, isSeekingPart }) => (isSeekingPart ? null : givenAnswers[askedAt]))
  const formatText = usePartTexts(lesson, askedAt)
  const question = lesson.parts[askedAt]?.question
  if (!given || !question) return null
  return (
    <div className={styles.guess}>
      <Verdict question={question} index={given.index} formatText={formatText} isLater repeatsQuestion />
    </div>
  )
}
