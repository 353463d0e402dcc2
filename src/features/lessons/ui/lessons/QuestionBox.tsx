/** A lesson's question. An answer is judged once the run has shown its outcome, or at once if it has none to show. */
import type { LessonTextFormatter } from '#features/lessons/derive/placeholders.ts'
import { hasRightAnswer } from '#features/lessons/derive/questions.ts'
import { chooseAnswer } from '#features/lessons/store/learning/lessonAnswer.ts'
import type { Question } from '#model/lesson/document.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './question.module.css'
import { usePlayedAnswer } from './useLesson.ts'
import { Verdict } from './Verdict.tsx'

interface QuestionProps {
  readonly question: Question
  /** Whether a later part judges it. */
  readonly isPrediction: boolean
  readonly formatText: LessonTextFormatter
}

/** The answer that is pressed, and whether its verdict is due. */
function useChoice({ question, isPrediction }: QuestionProps) {
  const guess = useOpenPanels(({ givenAnswers, part }) => givenAnswers[part])
  const answer = useOpenPanels((panels) => panels.answer)
  const isOutcomeShown = useSession(({ playing, cursor }) => {
    if (!answer) return false
    if (!question.answers?.[answer.index]?.moment) return true
    return answer.stop !== null && (!playing || cursor.ordinal >= answer.stop.ordinal)
  })
  if (isPrediction) return guess ?? { index: null, isJudged: false }
  return { index: answer?.index ?? null, isJudged: isOutcomeShown }
}

export function QuestionBox(props: QuestionProps): ReactNode {
  const { question, isPrediction, formatText } = props
  const { text, answers = [], explanation } = question
  const app = useApp()
  const { t } = useWords('lessons')
  const { index, isJudged } = useChoice(props)
  const isPlayed = usePlayedAnswer() !== null
  const [isRevealed, setRevealed] = useState(false)
  const box = useScrollIntoView<HTMLDivElement>(isJudged || isRevealed, index)
  const markOf = (n: number): 'guess' | 'right' | 'wrong' | undefined => {
    if (!isJudged) return n === index ? 'guess' : undefined
    if (answers[n]?.correct) return 'right'
    return n === index && hasRightAnswer(question) ? 'wrong' : undefined
  }
  return (
    <fieldset className={styles.question} data-question={isPlayed ? 'played' : 'open'}>
      <legend>{formatText(text)}</legend>
      <div className={styles.answers}>
        {answers.map((answer, n) => {
          const mark = markOf(n)
          return (
            <Button
              // oxlint-disable-next-line react/no-array-index-key -- answers have no ids, and their texts may repeat
              key={n}
              aria-pressed={n === index}
              aria-description={mark && t(`mark.${mark}`)}
              data-mark={mark}
              onClick={() => void chooseAnswer(app, n)}
            >
              {formatText(answer.text)}
              {mark === 'guess' ? <small aria-hidden="true">{t('mark.guess')}</small> : null}
              {mark && mark !== 'guess' ? <Icon name={mark === 'right' ? 'check' : 'cross'} /> : null}
            </Button>
          )
        })}
        {answers.length === 0 && !isPrediction && formatText(explanation) !== '' ? (
          <Button aria-expanded={isRevealed} onClick={() => setRevealed(!isRevealed)}>
            {t('showAnswer')}
          </Button>
        ) : null}
      </div>
      <div ref={box} aria-live="polite">
        {isJudged || isRevealed ? <Verdict question={question} index={index} formatText={formatText} /> : null}
      </div>
    </fieldset>
  )
}
