/** What a lesson's part says and asks: verdicts on earlier guesses, its text, the result, its question and its task. */
import type { LessonProgress } from '#features/lessons/derive/lessonProgress.ts'
import { resultAt } from '#derive/result/result.ts'
import type { Cursor } from '#derive/view.ts'
import { displayedAnswers, judgingPart, predictionsJudgedAt } from '#features/lessons/derive/questions.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { type ReactNode, useMemo } from 'react'
import { ResultView } from '#ui/caption/ResultView.tsx'
import { useBranch, useWords } from '#ui/widgets/context.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import styles from './lesson.module.css'
import { QuestionBox } from './QuestionBox.tsx'
import { TaskBox } from './TaskBox.tsx'
import type { TaskRoute } from './taskRoute.ts'
import { usePartTexts, usePlayedAnswer } from './useLesson.ts'
import { GuessVerdict } from './Verdict.tsx'

function PartResult({ stop }: { readonly stop: Cursor }): ReactNode {
  const words = useWords()
  const trace = useBranch((branch) => branch.trace)
  const scenario = useBranch((branch) => branch.scenario)
  const isBrief = useScreenSize() !== 'desktop'
  const result = useMemo(() => resultAt({ trace, scenario, ...stop }, words), [trace, scenario, stop, words])
  if (!result) return null
  // The part's own text says what happened and why, so the result keeps its figures only.
  return (
    <div className={styles.result}>
      <ResultView result={{ ...result, after: '', detail: '', notes: [] }} isBrief={isBrief} earlier={null} />
    </div>
  )
}

interface PartContentProps {
  readonly lesson: Lesson
  readonly progress: LessonProgress
  /** Whether the task waits for the answer to the part's prediction. */
  readonly isTaskHidden: boolean
  readonly route: TaskRoute | null
  readonly isPlayBlocked: boolean
}

export function PartContent({ lesson, progress, isTaskHidden, route, isPlayBlocked }: PartContentProps): ReactNode {
  const { part, partPositions, task: state } = progress
  const { title, text, task, question, showsResult } = lesson.parts[part] as Part
  const formatText = usePartTexts(lesson, part)
  const stop = partPositions[part]?.stop
  // Once an answer has moved the run on, the part's text no longer describes the picture, and is hidden.
  const isAnswerPlayed = usePlayedAnswer() !== null
  const followsGuess = question?.predicts === true
  const isPrediction = judgingPart(lesson, part) !== null
  const taskBox = task && !isTaskHidden && (
    <TaskBox {...{ task, route, state, followsGuess, isPlayBlocked, formatText }} />
  )
  return (
    <>
      {isAnswerPlayed ? null : (
        <>
          {predictionsJudgedAt(lesson, part).map((askedAt) => (
            <GuessVerdict key={askedAt} lesson={lesson} askedAt={askedAt} repeatsQuestion={askedAt < part - 1} />
          ))}
          {formatText(title) === '' ? null : <h3 className={styles.headline}>{formatText(title)}</h3>}
          {formatText(text) === '' ? null : <p className={styles.text}>{formatText(text)}</p>}
          {showsResult && stop ? <PartResult stop={stop} /> : null}
        </>
      )}
      {followsGuess ? null : taskBox}
      {question ? (
        <QuestionBox choices={displayedAnswers(lesson, part)} {...{ question, isPrediction, formatText }} />
      ) : null}
      {followsGuess ? taskBox : null}
    </>
  )
}
