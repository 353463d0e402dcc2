/** The agent of the action `addAgent`: fields for its name and size, over the JSON that has all its keys. */
import { asObject } from '#base/json.ts'
import { parseAmountField } from '#model/amountText.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { ErrorList, TextField } from '../../../widgets/Field.tsx'

interface NewAgentProps {
  readonly label: string
  readonly value: string
  readonly error: string
  readonly onChange: (json: string) => void
}

function parseAgent(json: string) {
  try {
    return asObject(JSON.parse(json))
  } catch {
    return null // It is being typed. The form reports it if it is submitted so.
  }
}

/** Shows `8 GB` as it was typed, while the JSON has `8192`. */
function AmountInput({
  name,
  value,
  onChange,
}: Pick<NewAgentProps, 'value' | 'onChange'> & { readonly name: 'cpus' | 'mem' }): ReactNode {
  const { t } = useWords('operate')
  const [typed, setTyped] = useState(value)
  const amountOf = (text: string): string => String(parseAmountField(name, text) ?? text)
  const change = (text: string): void => {
    setTyped(text)
    onChange(amountOf(text))
  }
  const shown = amountOf(typed) === value ? typed : value
  return <TextField label={t(`newAgent.${name}`)} value={shown} inputMode="decimal" onChange={change} />
}

export function NewAgentInput({ label, value, error, onChange }: NewAgentProps): ReactNode {
  const { t } = useWords('operate')
  const agent = parseAgent(value)
  const set = (key: string, text: string): void => onChange(JSON.stringify({ ...agent, [key]: text }, null, 2))
  const resources = typeof agent?.['resources'] === 'string' ? agent['resources'].split(';') : []
  const amountField = (name: 'cpus' | 'mem'): ReactNode => {
    const index = resources.findIndex((part) => part.startsWith(`${name}:`))
    const amount = resources[index]?.slice(name.length + 1)
    const setAmount = (text: string) => set('resources', resources.with(index, `${name}:${text}`).join(';'))
    return amount === undefined ? null : <AmountInput name={name} value={amount} onChange={setAmount} />
  }
  return (
    <>
      {agent ? (
        <TextField label={t('newAgent.name')} value={String(agent['id'] ?? '')} onChange={(id) => set('id', id)} />
      ) : null}
      {amountField('cpus')}
      {amountField('mem')}
      <ErrorList errors={error === '' ? [] : [error]} role="alert" />
      <details>
        <summary>{t('newAgent.json')}</summary>
        <TextField label={label} value={value} rows={6} onChange={onChange} />
      </details>
    </>
  )
}
