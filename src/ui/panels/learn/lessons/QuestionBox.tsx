/** A lesson's quiz question. A chosen answer is judged at once, unless the question marks no answer as correct. */
import type { Question } from '#model/lesson/document.ts'
import type { LessonTextFormatter } from '#derive/lessons/placeholders.ts'
import { chooseAnswer } from '#store/learning/lessonAnswer.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { useScrollIntoView } from '../../../widgets/useScrollIntoView.ts'
import styles from './lesson.module.css'
import { usePlayedAnswer } from './useLesson.ts'

interface QuestionProps {
  readonly question: Question
  readonly formatText: LessonTextFormatter
}

export function QuestionBox({ question: { text, answers = [], explanation }, formatText }: QuestionProps): ReactNode {
  const app = useApp()
  const { t, gap } = useWords('lessons')
  const chosenIndex = useOpenPanels(({ answer }) => answer?.index ?? -1)
  const isPlayed = usePlayedAnswer() !== null
  const [isRevealed, setRevealed] = useState(false)
  const chosen = answers[chosenIndex]
  const isJudged = chosen !== undefined && answers.some(({ correct }) => correct)
  const verdict = isJudged ? (chosen.correct ? 'right' : 'wrong') : undefined
  const general = chosen || isRevealed ? formatText(explanation) : ''
  const reasons = [formatText(chosen?.explanation), general].filter(Boolean).join(gap)
  const box = useScrollIntoView<HTMLParagraphElement>(chosenIndex >= 0 || isRevealed, chosenIndex)
  return (
    <fieldset className={styles.question} data-question={isPlayed ? 'played' : 'open'}>
      <legend>{formatText(text)}</legend>
      <div className={styles.answers}>
        {answers.map((answer, n) => (
          // oxlint-disable-next-line react/no-array-index-key -- answers have no ids, and their texts may repeat
          <Button key={n} aria-pressed={n === chosenIndex} onClick={() => void chooseAnswer(app, n)}>
            {formatText(answer.text)}
          </Button>
        ))}
        {answers.length === 0 && formatText(explanation) !== '' ? (
          <Button aria-expanded={isRevealed} onClick={() => setRevealed(!isRevealed)}>
            {t('showAnswer')}
          </Button>
        ) : null}
      </div>
      <p ref={box} className={styles.verdict} data-verdict={verdict} aria-live="polite">
        {verdict ? <strong>{`${t(verdict)}${gap}`}</strong> : null}
        {reasons}
      </p>
    </fieldset>
  )
}
