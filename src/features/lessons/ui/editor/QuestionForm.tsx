/** Editor form for a quiz question: its text, the answers with the correct one marked, and the explanation. */
import { type Changes, withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Answer, Part, Question } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import type { ReactNode } from 'react'
import { IconButton } from '#ui/widgets/Button.tsx'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { AddButton, Section, TextField } from './fields.tsx'
import styles from './form.module.css'
import { PartSelect } from './PartSelect.tsx'
import { focusAfterRender, type OnChange, type PartChange, useEditorWords } from './useEditor.ts'

export const NEW_QUESTION: Question = { text: '', answers: [{ text: '' }, { text: '' }] }

interface AnswersProps {
  readonly answers: readonly Answer[]
  readonly onChange: OnChange<readonly Answer[]>
}

function AnswerRow({ answers, i, onChange }: AnswersProps & { readonly i: number }): ReactNode {
  const { t } = useEditorWords()
  const answer = answers[i] as Answer
  const n = i + 1
  const change: OnChange<Partial<Answer>> = (edit, field) => onChange(answers.with(i, { ...answer, ...edit }), field)
  const setCorrect = (isCorrect: boolean): void =>
    onChange(answers.with(i, withChangedKeys(answer, { correct: isCorrect || undefined })))
  const remove = (): void => {
    onChange(answers.toSpliced(i, 1))
    focusAfterRender('[name=addAnswer]')
  }
  return (
    <li className={styles.answer}>
      <input
        type="checkbox"
        aria-label={t('answer.correct', { n })}
        data-tip={t('answer.correct', { n })}
        checked={answer.correct === true}
        onChange={({ target }) => setCorrect(target.checked)}
      />
      <TextField of={answer} field="text" onChange={change} name={`answer${i}`} label={t('answer', { n })} isBare />
      <IconButton icon="trash" label={t('answer.remove', { n })} onClick={remove} />
      {answer.explanation === undefined ? null : (
        <TextField
          of={answer}
          field="explanation"
          onChange={change}
          name={`explanation${i}`}
          label={t('answer.explanation', { n })}
          isBare
          isLong
        />
      )}
    </li>
  )
}

interface QuestionFormProps {
  readonly question: Question
  /** The lesson's parts, and the index of the one with this question. */
  readonly parts: readonly Part[]
  readonly index: number
  readonly onChange: PartChange
}

export function QuestionForm({ question, parts, index, onChange }: QuestionFormProps): ReactNode {
  const { t } = useEditorWords()
  const { answers = [] } = question
  const change: OnChange<Changes<Question>> = (edit, field) =>
    onChange({ question: withChangedKeys(question, edit) }, field)
  const add = (): void => {
    change({ answers: [...answers, { text: '' }] })
    focusAfterRender(`[name=answer${answers.length}]`)
  }
  const remove = (): void => {
    onChange({ question: undefined })
    focusAfterRender('[name=addQuestion]')
  }
  return (
    <Section title={t('question')} removeLabel={t('question.remove')} onRemove={remove}>
      <TextField of={question} field="text" onChange={change} name="question" label={t('question')} isBare isLong />
      <p className="muted">{t('question.hint')}</p>
      <ul className={styles.list}>
        {answers.map((_, i) => (
          <AnswerRow key={i} answers={answers} i={i} onChange={(next, field) => change({ answers: next }, field)} />
        ))}
      </ul>
      {answers.length < LESSON_LIMITS.answers ? (
        <AddButton name="addAnswer" label={t('answer.add')} onClick={add} />
      ) : null}
      <CheckField
        label={t('question.predicts')}
        checked={question.predicts === true}
        onChange={(isOn) => change({ predicts: isOn || undefined, judgedAt: undefined })}
      />
      {question.predicts ? (
        <PartSelect
          label={t('question.judgedAt')}
          parts={parts}
          first={index + 2}
          defaultName={t('question.nextPart')}
          value={question.judgedAt}
          onChange={(judgedAt) => change({ judgedAt })}
        />
      ) : null}
      <TextField
        of={question}
        field="explanation"
        onChange={change}
        label={t(question.predicts ? 'question.laterExplanation' : 'question.explanation')}
        isLong
      />
    </Section>
  )
}
