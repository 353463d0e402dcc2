/** A lesson's question. An answer is judged once the run has shown its outcome, or at once if it has none to show. */
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import { type displayedAnswers, hasRightAnswer } from '#features/lessons/facts/questions.ts'
import { chooseAnswer, revealAnswer, undoAnswer } from '#features/lessons/store/learning/lessonAnswer.ts'
import { isGuessPlayedAtOnce, playToNextPart } from '#features/lessons/store/learning/lessonNext.ts'
import type { Question } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '#ui/widgets/context.ts'
import { onSingleClick } from '#ui/widgets/doubleClick.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './question.module.css'
import { usePlayedAnswer } from './useLesson.ts'
import { Verdict } from './Verdict.tsx'

interface QuestionProps {
  readonly question: Question
  readonly choices: ReturnType<typeof displayedAnswers>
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
  // Nothing is pressed if the question was skipped, or its answer revealed.
  if (!guess || guess.index === null) return { index: null, isJudged: isOutcomeShown }
  return isPrediction ? guess : { index: answer?.index ?? null, isJudged: isOutcomeShown }
}

export function QuestionBox(props: QuestionProps): ReactNode {
  const { question, choices, isPrediction, formatText } = props
  const { text, answers = [], explanation } = question
  const app = useApp()
  const { t } = useWords('lessons')
  const { index, isJudged } = useChoice(props)
  const isPlayed = usePlayedAnswer() !== null
  // While an answer plays, a phone's card has room only for the verdict.
  const isScrolledAway = useScreenSize() === 'phone' && isPlayed
  const box = useScrollIntoView<HTMLDivElement>(isJudged, index)
  const choose = async (n: number): Promise<void> => {
    await chooseAnswer(app, n)
    if (isGuessPlayedAtOnce(app)) await playToNextPart(app)
  }
  const markOf = (n: number): 'guess' | 'right' | 'wrong' | undefined => {
    if (!isJudged) return n === index ? 'guess' : undefined
    if (answers[n]?.correct) return 'right'
    return n === index && hasRightAnswer(question) ? 'wrong' : undefined
  }
  return (
    <fieldset className={styles.question} data-question={isPlayed ? 'played' : 'open'}>
      <legend>{formatText(text)}</legend>
      <div className={styles.answers}>
        {choices.map(([n, answer]) => {
          const mark = markOf(n)
          return (
            <Button
              key={n}
              aria-pressed={n === index}
              aria-description={mark && t(`mark.${mark}`)}
              data-mark={mark}
              onClick={onSingleClick(() => choose(n))}
            >
              {formatText(answer.text)}
              {mark === 'guess' ? <small aria-hidden="true">{t('mark.guess')}</small> : null}
              {mark && mark !== 'guess' ? <Icon name={mark === 'right' ? 'check' : 'cross'} /> : null}
            </Button>
          )
        })}
        {answers.length === 0 && !isPrediction && formatText(explanation) !== '' ? (
          <Button aria-expanded={isJudged} onClick={() => void (isJudged ? undoAnswer(app) : revealAnswer(app))}>
            {t('showAnswer')}
          </Button>
        ) : null}
      </div>
      <div ref={box} aria-live="polite">
        {isJudged ? (
          <Verdict question={question} index={index} formatText={formatText} repeatsQuestion={isScrolledAway} />
        ) : null}
      </div>
    </fieldset>
  )
}
