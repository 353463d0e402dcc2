/**
 * Fields that apply their value on blur or Enter, as an incomplete id would make the scenario invalid. A refused value
 * stays in the field, together with the reason.
 */
import { must } from '#base/assert.ts'
import { memberAt } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { createContext, type ReactNode, useContext, useEffect, useEffectEvent, useState } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { TextField } from '../../../widgets/Field.tsx'
import { type Path, withValuePruningParent, withValue } from './formEdits.ts'
import type { Editing } from './useEditing.ts'

export const FormContext = createContext<{ document: ScenarioDocument; change: Editing['change'] } | null>(null)

/** The form's texts and document. `set` changes the value at a path, and returns the reason if it is refused. */
export function useForm() {
  const { document, change } = must(useContext(FormContext), 'the field stands inside the form')
  const set = (path: Path, value: unknown): string | null => change(withValue(document, path, value))
  return { t: useWords('editor').t, document, change, set }
}

interface FieldProps<T> {
  readonly label: string
  readonly value: T
  readonly wide?: boolean
  /** `whole`: only digits. */
  readonly type?: 'text' | 'whole'
  /** Applies the value; returns the reason if it is refused, else null. */
  readonly onChange: (value: T) => string | null
}

export function Field({ label, value, wide = false, type = 'text', onChange }: FieldProps<string>): ReactNode {
  const [typed, setTyped] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const shown = typed ?? value
  const isInvalid = type === 'whole' && !/^\d{0,15}$/.test(shown)
  const apply = (): void => {
    if (typed === null || isInvalid) return
    const why = typed === value ? null : onChange(typed)
    setError(why)
    if (why === null) setTyped(null)
  }
  // The value is also applied if the form closes while the field has the focus.
  const applyOnClose = useEffectEvent(apply)
  useEffect(() => () => applyOnClose(), [])
  return (
    <TextField
      {...{ label, error, isInvalid }}
      value={shown}
      size={wide ? 'wide' : undefined}
      inputMode={type === 'whole' ? 'numeric' : undefined}
      onChange={(text) => {
        setTyped(text)
        setError(null)
      }}
      onBlur={apply}
      onKeyDown={({ key }) => key === 'Enter' && apply()}
    />
  )
}

/** A whole number; undefined while the field is empty. */
export function NumberField({ value, onChange, ...field }: FieldProps<number | undefined>): ReactNode {
  const apply = (text: string) => onChange(text === '' ? undefined : Number(text))
  return <Field {...field} type="whole" value={String(value ?? '')} onChange={apply} />
}

interface PathProps extends Pick<FieldProps<string>, 'label' | 'wide'> {
  readonly path: Path
}

export function TextAt({ path, ...field }: PathProps): ReactNode {
  const { document, set } = useForm()
  return <Field {...field} value={String(memberAt(document, path) ?? '')} onChange={(text) => set(path, text)} />
}

/** An optional whole number. An empty field restores the default, which is shown if it is given as `fallback`. */
export function NumberAt({ path, fallback, ...field }: PathProps & { readonly fallback?: number }): ReactNode {
  const { document, change } = useForm()
  const value = (memberAt(document, path) as number | undefined) ?? fallback // The document has been validated.
  return (
    <NumberField {...field} value={value} onChange={(next) => change(withValuePruningParent(document, path, next))} />
  )
}

export function RemoveAt({ path, label }: PathProps): ReactNode {
  const { set } = useForm()
  return <IconButton icon="cross" label={label} onClick={() => void set(path, undefined)} />
}
