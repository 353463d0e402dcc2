/** Form for the timed actions (submits, faults, operator actions), with the keys that the schema defines for each. */
import { memberAt } from '#base/json.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { CheckField, FieldRow, SelectField } from '../../../widgets/Field.tsx'
import { actionName } from '../../../wording/actionName.ts'
import {
  type ActionKey,
  actionKeys,
  fieldText,
  fieldValue,
  possibleActions,
  withActionKind,
  withNewAction,
} from './actionEdits.ts'
import styles from './editor.module.css'
import { Field, NumberAt, RemoveAt, useForm } from './Field.tsx'
import type { Path } from './formEdits.ts'

/** Upper limit of rows; further actions can be edited as JSON. */
const MAX_SHOWN = 100

function KeyField({ path, field: { key, type, isRequired } }: Readonly<{ path: Path; field: ActionKey }>): ReactNode {
  const { t, document, set } = useForm()
  const value = memberAt(document, path)
  const uncheckedValue = isRequired ? false : undefined // Setting undefined removes the key.
  if (type === 'boolean')
    return <CheckField label={key} checked={value === true} onChange={(on) => set(path, on ? true : uncheckedValue)} />
  const apply = (text: string): string | null => {
    if (text.trim() === '' && (!isRequired || type === 'whole')) return set(path, undefined)
    const parsed = fieldValue(text, type)
    return parsed === undefined ? t('notJson') : set(path, parsed)
  }
  const label = isRequired ? key : t('optional', { key })
  return <Field label={label} value={fieldText(value, type)} type={type} onChange={apply} />
}

/** Selects the kind of action. Lists the kinds that the scenario supports, plus the current one if it is unsupported. */
function KindField(field: { label: string; value: ActionName; onChange: (name: ActionName) => void }): ReactNode {
  const words = useWords()
  const names = possibleActions(useForm().document)
  const options = names.includes(field.value) ? names : [field.value, ...names]
  return <SelectField {...field} size="wide" options={options} nameOf={(name) => actionName(words, name)} />
}

function Row({ name, index }: { readonly name: ActionName; readonly index: number }): ReactNode {
  const { t, document, change } = useForm()
  return (
    <li className={styles.divided} data-action>
      <FieldRow>
        <NumberAt path={['actions', index, 'atMs']} label={t('at')} />
        <KindField label={t('what')} value={name} onChange={(next) => change(withActionKind(document, index, next))} />
        {actionKeys(name).map((field) => (
          <KeyField key={field.key} field={field} path={['actions', index, field.key]} />
        ))}
        <RemoveAt path={['actions', index]} label={t('removeAction', { n: index + 1 })} />
      </FieldRow>
    </li>
  )
}

export function Actions(): ReactNode {
  const { store } = useApp()
  const { t, document, change } = useForm()
  const names = possibleActions(document)
  const [chosen, setChosen] = useState<ActionName>('crashMaster')
  const name = names.includes(chosen) ? chosen : (names[0] ?? 'crashMaster')
  const actions = document.actions ?? []
  // The new action is placed one millisecond after the cursor, so that the user sees its effect.
  const add = () => change(withNewAction(document, name, Math.floor(store.getState().cursor.at) + 1))
  return (
    <>
      <h3>{t('actions')}</h3>
      <p className="muted">{t('actionsNote')}</p>
      <ol aria-label={t('actions')}>
        {actions.slice(0, MAX_SHOWN).map((action, index) => (
          <Row key={`${index} ${action.do}`} name={action.do} index={index} />
        ))}
      </ol>
      {actions.length > MAX_SHOWN ? <p>{t('more', { count: actions.length - MAX_SHOWN })}</p> : null}
      <FieldRow>
        <KindField label={t('newAction')} value={name} onChange={setChosen} />
        <Button onClick={add}>{t('addAction')}</Button>
      </FieldRow>
    </>
  )
}
