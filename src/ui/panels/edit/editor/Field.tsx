/**
 * The form's controls. Each turns its input into a changed document, and shows the reason if that is refused. Fields
 * apply their value on blur or Enter, as an incomplete id would make the scenario invalid. A refused value stays.
 */
import { must } from '#base/assert.ts'
import { memberAt } from '#base/json.ts'
import { parseAmountField } from '#model/amountText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { createContext, type ReactNode, useContext, useEffect, useEffectEvent, useState } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { TextField } from '../../../widgets/Field.tsx'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import styles from './editor.module.css'
import { withValuePruningParent, withValue } from './formEdits.ts'
import type { Path } from './replaceAt.ts'
import type { Editing } from './useEditing.ts'

export const FormContext = createContext<{ document: ScenarioDocument; change: Editing['change'] } | null>(null)

const useFormContext = () => must(useContext(FormContext), 'the field stands inside the form')

/** The form's texts and document. Only the controls in this file can change the document. */
export function useForm() {
  return { t: useWords('editor').t, document: useFormContext().document }
}

/** Returns false if the changed document is refused. */
type Apply = (changed: ScenarioDocument) => boolean

/** Lets any control change the document, and shows a refusal after it. */
export function Refusable({ children }: { readonly children: (apply: Apply) => ReactNode }): ReactNode {
  const { document, change } = useFormContext()
  const [refusal, setRefusal] = useKeyedState<string>(document)
  return (
    <>
      {children((changed) => change(changed, setRefusal))}
      {refusal ? (
        <p className={styles.refusal} role="alert">
          {refusal}
        </p>
      ) : null}
    </>
  )
}

interface EditButtonProps {
  readonly edit: (document: ScenarioDocument) => ScenarioDocument
  readonly variant?: 'link'
  readonly children: ReactNode
}

export function EditButton({ edit, ...button }: EditButtonProps): ReactNode {
  const { document } = useForm()
  return <Refusable>{(apply) => <Button {...button} onClick={() => apply(edit(document))} />}</Refusable>
}

interface FieldProps<T> {
  readonly label: string
  readonly value: T
  readonly wide?: boolean
  readonly hint?: string
  readonly inputMode?: 'decimal'
  /** Returns the document with the value, or the reason why there is none. */
  readonly edit: (value: T) => ScenarioDocument | string
}

interface Typed {
  readonly text: string
  /** The value that was shown before. If Undo brings another one, the typed text is obsolete. */
  readonly replaces: string
  readonly error?: string
}

export function Field({ label, value, wide = false, hint, inputMode, edit }: FieldProps<string>): ReactNode {
  const { intents } = useApp()
  const { change } = useFormContext()
  const [typed, setTyped] = useState<Typed | null>(null)
  if (typed && typed.replaces !== value) setTyped(null)
  const { text: shown = value, error } = typed ?? {}
  const apply = (
    refuse = (reason: string): void => setTyped({ text: shown, replaces: value, error: reason }),
  ): void => {
    if (shown === value) return setTyped(null)
    const changed = edit(shown)
    if (typeof changed === 'string') refuse(changed)
    else if (change(changed, refuse)) setTyped(null)
  }
  // The value is also applied if the form closes while the field has the focus. A notice then reports a refusal.
  const applyOnClose = useEffectEvent(() => {
    const report = (why: string): void =>
      void intents.notify({ key: 'notice.notApplied', params: { field: label, text: shown, why }, tone: 'warning' })
    if (error === undefined) apply(report)
    else report(error)
  })
  useEffect(() => () => applyOnClose(), [])
  return (
    <TextField
      {...{ label, error, hint, inputMode }}
      value={shown}
      size={wide ? 'wide' : undefined}
      onChange={(text) => setTyped({ text, replaces: value })}
      onBlur={() => apply()}
      onKeyDown={({ key }) => key === 'Enter' && apply()}
    />
  )
}

interface NumberProps extends FieldProps<number | undefined> {
  /** The value is in ms, and is shown and typed in seconds. */
  readonly inSeconds?: boolean
  /** The value is an amount of this resource, and may be typed as `2,5` or `8 GB`. */
  readonly resource?: 'cpus' | 'mem'
}

/** Its value is undefined while the field is empty. */
export function NumberField({ value, edit, inSeconds = false, resource, ...field }: NumberProps): ReactNode {
  const { t } = useWords('editor')
  const editText = (text: string) => {
    if (text.trim() === '') return edit(undefined)
    const amount = resource ? parseAmountField(resource, text) : null
    if (amount !== null) return edit(amount)
    if (!/^(\d+\.?\d*|\.\d+)$/.test(text.trim())) return t('notANumber')
    return edit(inSeconds ? Math.round(Number(text) * 1000) : Number(text))
  }
  const shown = value === undefined ? '' : String(inSeconds ? value / 1000 : value)
  return <Field {...field} inputMode="decimal" value={shown} edit={editText} />
}

interface PathProps extends Pick<FieldProps<string>, 'label' | 'wide' | 'hint'> {
  readonly path: Path
}

export function TextAt({ path, ...field }: PathProps): ReactNode {
  const { document } = useForm()
  return (
    <Field
      {...field}
      value={String(memberAt(document, path) ?? '')}
      edit={(text) => withValue(document, path, text.trim())}
    />
  )
}

interface NumberAtProps extends PathProps, Pick<NumberProps, 'inSeconds' | 'resource'> {
  readonly fallback?: number
}

/** An optional number. An empty field restores the default, which is shown if it is given as `fallback`. */
export function NumberAt({ path, fallback, ...field }: NumberAtProps): ReactNode {
  const { document } = useForm()
  const value = (memberAt(document, path) as number | undefined) ?? fallback // The document has been validated.
  return <NumberField {...field} value={value} edit={(next) => withValuePruningParent(document, path, next)} />
}

interface SpanAtProps extends Pick<NumberAtProps, 'path' | 'inSeconds'> {
  readonly labels: readonly [min: string, max: string]
  readonly fallback: readonly [number, number]
}

/** The two ends of a random duration. Setting one beyond the other changes both. An empty end gets its default. */
export function SpanAt({ path, labels, fallback, ...field }: SpanAtProps): ReactNode {
  const { document } = useForm()
  const value = (memberAt(document, path) ?? fallback) as number | readonly [number, number] // -- validated
  const [minMs, maxMs] = typeof value === 'number' ? [value, value] : value
  const setMin = (ms = fallback[0]) => withValue(document, path, [ms, Math.max(ms, maxMs)])
  const setMax = (ms = fallback[1]) => withValue(document, path, [Math.min(minMs, ms), ms])
  return (
    <>
      <NumberField {...field} label={labels[0]} value={minMs} edit={setMin} />
      <NumberField {...field} label={labels[1]} value={maxMs} edit={setMax} />
    </>
  )
}

export function RemoveAt({ path, label, onRemoved }: PathProps & { readonly onRemoved?: () => void }): ReactNode {
  const { document } = useForm()
  const remove = (apply: Apply): void => {
    if (apply(withValue(document, path, undefined))) onRemoved?.()
  }
  return <Refusable>{(apply) => <IconButton icon="cross" label={label} onClick={() => remove(apply)} />}</Refusable>
}
