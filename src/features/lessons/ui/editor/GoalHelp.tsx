/** Editor form for a challenge's help: hints, the root cause, and a solution that the author records. */
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Goal } from '#model/lesson/goal.ts'
import { GOAL_LIMITS } from '#model/lesson/goalShape.ts'
import type { ReactNode } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp } from '#ui/widgets/context.ts'
import { isConditionComplete } from './conditions.ts'
import { AddButton, TextField } from './fields.tsx'
import styles from './form.module.css'
import { focusAfterRender, type OnChange, useEditorWords } from './useEditor.ts'

export function GoalHelp({ goal, onChange }: { readonly goal: Goal; readonly onChange: OnChange<Goal> }): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const { hints = [], solution } = goal
  const multilineProps = { isLong: true, maxLength: GOAL_LIMITS.text }
  const change: OnChange<Partial<Goal>> = (changes, field) => onChange({ ...goal, ...changes }, field)
  const addHint = (): void => {
    change({ hints: [...hints, ''] })
    focusAfterRender(`[name=hint${hints.length}]`)
  }
  const startRecording = (): void => {
    lessonEditorStore(app).setState({ run: 'solution' })
    focusAfterRender('[name=cancelSolution]')
  }
  return (
    <details className={styles.more} open={solution ? true : undefined}>
      <summary>{t('goal.help')}</summary>
      {hints.map((hint, k) => (
        <TextField
          key={k}
          {...multilineProps}
          name={`hint${k}`}
          label={t('hint', { n: k + 1 })}
          of={{ text: hint }}
          field="text"
          onChange={({ text }, field) => change({ hints: hints.with(k, text) }, field)}
        />
      ))}
      {hints.length < GOAL_LIMITS.hints ? <AddButton name="addHint" label={t('hint.add')} onClick={addHint} /> : null}
      <TextField {...multilineProps} of={goal} field="cause" onChange={change} label={t('goal.cause')} />
      {solution ? (
        <TextField
          {...multilineProps}
          of={solution}
          field="text"
          name="solution"
          label={t('solution')}
          onChange={({ text }, field) => change({ solution: { ...solution, text } }, field)}
        />
      ) : null}
      <div className={styles.buttons}>
        <Button disabled={!goal.conditions.every(isConditionComplete)} onClick={startRecording}>
          {t('solution.record')}
        </Button>
        {solution ? (
          <Button variant="bare" onClick={() => onChange(withChangedKeys(goal, { solution: undefined }))}>
            {t('solution.remove')}
          </Button>
        ) : null}
      </div>
    </details>
  )
}
