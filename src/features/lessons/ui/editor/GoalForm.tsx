/** Form for a challenge's goal in the lesson editor: conditions to reach, and rules that a solution must keep. */
import { withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { type Goal, type GoalCondition, type GoalItem, type GoalRule, SHORTCUTS } from '#model/lesson/goal.ts'
import { GOAL_LIMITS } from '#model/lesson/goalShape.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { useApp } from '#ui/widgets/context.ts'
import { itemText } from '../challenge/goalText.ts'
import { useSolvedVerdict } from '../challenge/useVerdict.ts'
import { ConditionForm } from './ConditionForm.tsx'
import { isConditionComplete, namesInRun, newCondition } from './conditions.ts'
import { AddButton, Folded, Section } from './fields.tsx'
import styles from './form.module.css'
import { GoalHelp } from './GoalHelp.tsx'
import { focusAfterRender, type OnChange, useEditorWords } from './useEditor.ts'

interface GoalFormProps {
  readonly lesson: Lesson
  readonly goal: Goal
  readonly onChange: OnChange<Goal | undefined>
}

const SETTINGS = ['size', 'healthChecks', 'constraints'] as const
const keyOf = (item: GoalItem): string => JSON.stringify(Object.entries(item).toSorted())

/** The rules that make sense for a goal's apps. Its `initial` rules stay listed, so that unchecking can be undone. */
function selectableRules({ conditions, rules = [] }: Goal, initial: readonly GoalRule[]): readonly GoalRule[] {
  const apps = conditions.flatMap((condition) => ('app' in condition && condition.app ? [condition.app] : []))
  const settings = apps.flatMap((app) => SETTINGS.map((setting): GoalRule => ({ kind: 'keepSetting', app, setting })))
  const all: readonly GoalRule[] = [
    { kind: 'noNewAgents' },
    ...settings,
    { kind: 'keepQuotas' },
    { kind: 'realisticValues' },
    ...initial,
    ...rules,
  ]
  return [...new Map(all.map((rule) => [keyOf(rule), rule])).values()]
}

/** A checkbox per rule. `SHORTCUTS` (ways to cheat) are forbidden, and so checked, unless listed in `goal.allow`. */
function Rules({ goal, onChange }: Omit<GoalFormProps, 'lesson'>): ReactNode {
  const words = useEditorWords()
  const { rules = [], allow = [] } = goal
  const [initial] = useState(rules)
  // An empty list is left out of the goal.
  const save = (key: 'rules' | 'allow', list: readonly unknown[]): void =>
    onChange(withChangedKeys(goal, { [key]: list.length > 0 ? list : undefined }))
  const ruleCheckbox = (rule: GoalRule): ReactNode => {
    const others = rules.filter((other) => keyOf(other) !== keyOf(rule))
    const isOn = others.length < rules.length
    const toggle = (): void => save('rules', isOn ? others : [...rules, rule])
    return <CheckField key={keyOf(rule)} label={itemText(rule, words)} checked={isOn} onChange={toggle} />
  }
  const cheatCheckbox = (kind: (typeof SHORTCUTS)[number]): ReactNode => {
    const isForbidden = !allow.includes(kind)
    const toggle = (): void => save('allow', isForbidden ? [...allow, kind] : allow.filter((other) => other !== kind))
    return <CheckField key={kind} label={itemText({ kind }, words)} checked={isForbidden} onChange={toggle} />
  }
  return (
    <Folded title={words.t('rules')}>
      {selectableRules(goal, initial).map(ruleCheckbox)}
      {SHORTCUTS.map(cheatCheckbox)}
    </Folded>
  )
}

/** Warns of a goal that needs no change of the run. */
function AlreadySolvedWarning({ goal, lesson }: Omit<GoalFormProps, 'onChange'>): ReactNode {
  const { t } = useEditorWords()
  const isSolved = useSolvedVerdict(goal, lesson.scenario) !== null
  return <output className={styles.warning}>{isSolved ? t('verdict.trivial') : ''}</output>
}

export function GoalForm({ lesson, goal, onChange }: GoalFormProps): ReactNode {
  const { t } = useEditorWords()
  const names = namesInRun(currentBranch(useApp().store.getState()))
  const { conditions } = goal
  const setConditions: OnChange<readonly GoalCondition[]> = (next, field) =>
    onChange({ ...goal, conditions: next }, field)
  const addCondition = (): void => {
    setConditions([...conditions, newCondition('noFailures', names)])
    focusAfterRender(`[name=condition${conditions.length + 1}]`)
  }
  const removeCondition = (index: number): void => {
    setConditions(conditions.toSpliced(index, 1))
    focusAfterRender('[name=addCondition]')
  }
  const removeGoal = (): void => {
    onChange(undefined)
    focusAfterRender('[name=addGoal]')
  }
  return (
    <Section title={t('goal')} removeLabel={t('goal.remove')} onRemove={removeGoal}>
      <p className="muted">{t('goal.hint')}</p>
      <ul className={styles.list}>
        {conditions.map((condition, index) => (
          <ConditionForm
            key={index}
            {...{ condition, names }}
            n={index + 1}
            onChange={(next, field) => setConditions(conditions.with(index, next), field)}
            onRemove={conditions.length > 1 ? () => removeCondition(index) : null}
          />
        ))}
      </ul>
      {conditions.length < GOAL_LIMITS.items ? (
        <AddButton name="addCondition" label={t('condition.add')} onClick={addCondition} />
      ) : null}
      {conditions.every(isConditionComplete) ? <AlreadySolvedWarning goal={goal} lesson={lesson} /> : null}
      <Rules goal={goal} onChange={onChange} />
      <GoalHelp goal={goal} onChange={onChange} />
    </Section>
  )
}
