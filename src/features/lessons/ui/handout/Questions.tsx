/** Prints a lesson's questions on its handout, and the sheet of answers. */
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import { solvedScenario } from '#features/lessons/store/learning/sampleSolution.ts'
import type { Lesson, Question } from '#model/lesson/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { useWords } from '#ui/widgets/context.ts'
import type { ReactNode } from 'react'
import { commandOf } from '../requests/curl.ts'
import { changeTexts } from '#ui/changes/changeText.ts'
import styles from './handout.module.css'

/** Ruled lines for handwriting. */
export function Lines({ count }: { readonly count: number }): ReactNode {
  return (
    <div className={styles.lines} aria-hidden="true">
      {Array.from({ length: count }, (_, n) => (
        <i key={n} />
      ))}
    </div>
  )
}

type QuestionProps = Readonly<{ question: Question; format: LessonTextFormatter }>

export function PrintedQuestion({ question: { text, answers = [] }, format }: QuestionProps): ReactNode {
  return (
    <>
      <p className={styles.written}>{format(text)}</p>
      {answers.length === 0 ? (
        <Lines count={2} />
      ) : (
        <ol className={styles.options}>
          {answers.map((answer, k) => (
            <li key={k}>{format(answer.text)}</li>
          ))}
        </ol>
      )}
    </>
  )
}

/** The correct answers by their letters, with explanations. If none is marked correct, all explained ones. */
function solutionOf({ answers = [], explanation }: Question, format: LessonTextFormatter): readonly string[] {
  const hasCorrect = answers.some(({ correct }) => correct)
  const lines = answers.flatMap((answer, index) => {
    const isListed = hasCorrect ? answer.correct : answer.explanation
    const letter = String.fromCodePoint('A'.charCodeAt(0) + index)
    const command = answer.request ? commandOf(answer.request) : ''
    return isListed ? [`${letter}. ${format(answer.text)}`, command, format(answer.explanation)] : []
  })
  return [...lines, format(explanation)]
}

interface AnswersProps {
  readonly lesson: Lesson
  readonly headings: readonly string[]
  /** Returns the function that translates a part's texts and fills in their placeholders. */
  readonly formatOf: (part: number) => LessonTextFormatter
  readonly runOf: (part: number) => { readonly trace: TraceStore }
}

export function Answers({ lesson, headings, formatOf, runOf }: AnswersProps): ReactNode {
  const words = useWords('handout')
  const ofParts = lesson.parts.map(({ question, goal }, n) => {
    const format = formatOf(n)
    const lines = [...(question ? solutionOf(question, format) : []), format(goal?.cause), format(goal?.solution?.text)]
    const solved = goal?.solution && solvedScenario(lesson.scenario, goal.solution)
    const changes = solved ? changeTexts(words, lesson.scenario, solved, runOf(n).trace) : []
    return { label: headings[n], lines: [...lines, ...changes] }
  })
  const ofReview = (lesson.review ?? []).map((question, n) => ({
    label: words.t('question', { n: n + 1 }),
    lines: solutionOf(question, formatOf(0)),
  }))
  return (
    <section className={styles.answers}>
      <h2>{words.t('answersTitle')}</h2>
      {[...ofParts, ...ofReview].map(({ label, lines }, n) =>
        lines.some(Boolean) ? (
          <p key={n} className={styles.written}>
            <strong>{label}</strong>
            {`\n${lines.filter(Boolean).join('\n')}`}
          </p>
        ) : null,
      )}
    </section>
  )
}
