/** The lesson editor's form for one condition of a challenge, such as "/web has 3 instances by 60 s". */
import type { GoalCondition } from '#model/lesson/goal.ts'
import { withChangedKeys } from '#store/authoring/lessonEdits.ts'
import type { ReactNode } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { CONDITION_FIELDS, type ConditionKind, newCondition, type RunNames } from './conditions.ts'
import styles from './form.module.css'
import { type OnChange, useEditorWords } from './useEditor.ts'

interface ConditionFormProps {
  readonly condition: GoalCondition
  /** Number of the condition, from 1. */
  readonly n: number
  readonly names: RunNames
  readonly onChange: OnChange<GoalCondition>
  /** Null for the only condition. */
  readonly onRemove: (() => void) | null
}

export function ConditionForm({ condition, n, names, onChange, onRemove }: ConditionFormProps): ReactNode {
  const { t } = useEditorWords()
  // `about` and `time` are keys of the condition, such as 'app' and 'byMs'.
  const { about, isOptional, hasCount, time } = CONDITION_FIELDS[condition.kind]
  const values = condition as Partial<Record<keyof RunNames, string> & Record<'count' | typeof time, number>>
  // The second argument names the field, so that typing in it is a single undo step.
  const set = (key: string, value: string | number | undefined): void =>
    onChange(withChangedKeys(condition, { [key]: value }), `condition${n} ${key}`)
  /** The field shows the value in `unit`s; `round` makes the stored value a whole number. */
  const numberProps = (key: 'count' | typeof time, unit: number, round: (value: number) => number) => ({
    type: 'number',
    min: 0,
    step: 'any',
    value: values[key] === undefined ? '' : String(values[key] / unit),
    onChange: (text: string) => set(key, text === '' ? undefined : round(Math.max(0, Number(text)) * unit)),
  })
  const countLabel = t(condition.kind === 'declines' ? 'field.declines' : 'field.count')
  return (
    <li className={styles.condition}>
      <SelectField
        name={`condition${n}`}
        label={t('condition', { n })}
        hidesLabel
        value={condition.kind}
        options={Object.keys(CONDITION_FIELDS) as ConditionKind[]}
        nameOf={(kind) => t(`condition.${kind}`)}
        onChange={(kind) => onChange(newCondition(kind, names, condition))}
      />
      {onRemove ? <IconButton icon="trash" label={t('condition.remove', { n })} onClick={onRemove} /> : null}
      <div className={styles.values}>
        {about ? (
          <TextField
            label={t(`field.${about}`)}
            suggestions={names[about]}
            maxLength={200}
            placeholder={isOptional ? t('field.anyApp') : undefined}
            value={values[about] ?? ''}
            onChange={(name) => set(about, isOptional && name === '' ? undefined : name.trim())}
          />
        ) : null}
        {hasCount ? <TextField label={countLabel} {...numberProps('count', 1, Math.floor)} /> : null}
        <TextField
          label={t(`field.${time}`)}
          placeholder={t('field.optional')}
          {...numberProps(time, 1000, Math.round)}
        />
      </div>
    </li>
  )
}
