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
import { withValuePruningParent, withValue } from './formEdits.ts'
import type { Path } from './replaceAt.ts'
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
  readonly hint?: string
  readonly inputMode?: 'decimal'
  /** Applies the value; returns the reason if it is refused, else null. */
  readonly onChange: (value: T) => string | null
}

export function Field({ label, value, wide = false, hint, inputMode, onChange }: FieldProps<string>): ReactNode {
  const [typed, setTyped] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const shown = typed ?? value
  const apply = (): void => {
    if (typed === null) return
    const why = typed === value ? null : onChange(typed)
    setError(why)
    if (why === null) setTyped(null)
  }
  // The value is also applied if the form closes while the field has the focus.
  const applyOnClose = useEffectEvent(apply)
  useEffect(() => () => applyOnClose(), [])
  return (
    <TextField
      {...{ label, error, hint, inputMode }}
      value={shown}
      size={wide ? 'wide' : undefined}
      onChange={(text) => {
        setTyped(text)
        setError(null)
      }}
      onBlur={apply}
      onKeyDown={({ key }) => key === 'Enter' && apply()}
    />
  )
}

interface NumberProps extends FieldProps<number | undefined> {
  /** The value is in ms, and is shown and typed in seconds. */
  readonly inSeconds?: boolean
}

/** Its value is undefined while the field is empty. */
export function NumberField({ value, onChange, inSeconds = false, ...field }: NumberProps): ReactNode {
  const { t } = useWords('editor')
  const apply = (text: string): string | null => {
    if (text.trim() === '') return onChange(undefined)
    if (!/^(\d+\.?\d*|\.\d+)$/.test(text.trim())) return t('notANumber')
    return onChange(inSeconds ? Math.round(Number(text) * 1000) : Number(text))
  }
  const shown = value === undefined ? '' : String(inSeconds ? value / 1000 : value)
  return <Field {...field} inputMode="decimal" value={shown} onChange={apply} />
}

interface PathProps extends Pick<FieldProps<string>, 'label' | 'wide' | 'hint'> {
  readonly path: Path
}

export function TextAt({ path, ...field }: PathProps): ReactNode {
  const { document, set } = useForm()
  return <Field {...field} value={String(memberAt(document, path) ?? '')} onChange={(text) => set(path, text)} />
}

interface NumberAtProps extends PathProps, Pick<NumberProps, 'inSeconds'> {
  readonly fallback?: number
}

/** An optional number. An empty field restores the default, which is shown if it is given as `fallback`. */
export function NumberAt({ path, fallback, ...field }: NumberAtProps): ReactNode {
  const { document, change } = useForm()
  const value = (memberAt(document, path) as number | undefined) ?? fallback // The document has been validated.
  return (
    <NumberField {...field} value={value} onChange={(next) => change(withValuePruningParent(document, path, next))} />
  )
}

interface SpanAtProps extends Pick<NumberAtProps, 'path' | 'inSeconds'> {
  readonly labels: readonly [min: string, max: string]
  readonly fallback: readonly [number, number]
}

/** The two ends of a random duration. Setting one beyond the other changes both. */
export function SpanAt({ path, labels, fallback, ...field }: SpanAtProps): ReactNode {
  const { document, set } = useForm()
  const value = (memberAt(document, path) ?? fallback) as number | readonly [number, number] // -- validated
  const [minMs, maxMs] = typeof value === 'number' ? [value, value] : value
  const setMin = (ms = 0) => set(path, [ms, Math.max(ms, maxMs)])
  const setMax = (ms = 0) => set(path, [Math.min(minMs, ms), ms])
  return (
    <>
      <NumberField {...field} label={labels[0]} value={minMs} onChange={setMin} />
      <NumberField {...field} label={labels[1]} value={maxMs} onChange={setMax} />
    </>
  )
}

export function RemoveAt({ path, label }: PathProps): ReactNode {
  const { set } = useForm()
  return <IconButton icon="cross" label={label} onClick={() => void set(path, undefined)} />
}
