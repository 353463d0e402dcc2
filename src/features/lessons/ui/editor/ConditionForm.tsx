/** The lesson editor's form for one condition of a challenge, such as "/web has 3 instances from 60 s on". */
import { withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { GoalCondition } from '#model/lesson/goal.ts'
import type { ReactNode } from 'react'
import { IconButton } from '#ui/widgets/Button.tsx'
import { SelectField, TextField } from '#ui/widgets/Field.tsx'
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

type NumberKey = 'count' | 'byMs' | 'fromMs'
const COUNT = { toShown: (count: number) => count, toStored: Math.floor }
const SECONDS = { toShown: (ms: number) => ms / 1000, toStored: (seconds: number) => Math.round(seconds * 1000) }

export function ConditionForm({ condition, n, names, onChange, onRemove }: ConditionFormProps): ReactNode {
  const { t } = useEditorWords()
  // The keys depend on the kind. For `{ app: '/web', count: 3, byMs: 60000 }`, `nameKey` is `app`, `timeKey` is `byMs`.
  const { about: nameKey, isOptional, hasCount, time: timeKey } = CONDITION_FIELDS[condition.kind]
  const values = condition as Partial<Record<keyof RunNames, string> & Record<NumberKey, number>>
  // The second argument names the field, so that typing in it is a single undo step.
  const set = (key: string, value: string | number | undefined): void =>
    onChange(withChangedKeys(condition, { [key]: value }), `condition${n} ${key}`)
  const numberProps = (key: NumberKey, { toShown, toStored }: typeof COUNT) => ({
    type: 'number',
    min: 0,
    step: 'any',
    value: values[key] === undefined ? '' : String(toShown(values[key])),
    onChange: (text: string) => set(key, text === '' ? undefined : toStored(Math.max(0, Number(text)))),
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
        {nameKey ? (
          <TextField
            label={t(`field.${nameKey}`)}
            suggestions={names[nameKey]}
            maxLength={200}
            placeholder={isOptional ? t('field.anyApp') : undefined}
            value={values[nameKey] ?? ''}
            onChange={(name) => set(nameKey, isOptional && name === '' ? undefined : name.trim())}
          />
        ) : null}
        {hasCount ? <TextField label={countLabel} {...numberProps('count', COUNT)} /> : null}
        <TextField label={t(`field.${timeKey}`)} placeholder={t('field.optional')} {...numberProps(timeKey, SECONDS)} />
      </div>
    </li>
  )
}
