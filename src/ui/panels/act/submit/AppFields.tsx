/** The fields of an app's form, in sections, each with Marathon's original error message. */
import { asList } from '#base/json.ts'
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { rowsFor, SelectField, TextField } from '../../../widgets/Field.tsx'
import { VariableRows } from '../variables/VariableRows.tsx'
import { type AppJson, type AppFormField, type Section, SECTIONS } from './appForm.ts'
import { hasGap, withGapsAtCaret } from './portList.ts'
import styles from './submit.module.css'

interface AppFieldsProps {
  readonly doc: AppJson
  readonly errors: ReadonlyMap<string, readonly string[]>
  readonly isUpdate?: boolean
  readonly locksId?: boolean
  /** Applies an edit to the newest document, as two fields may change before the next render. */
  readonly onChange: (edit: (doc: AppJson) => AppJson) => void
}

const WIDE_FIELDS = new Set(['id', 'image'])

const WHOLE_NUMBERS = new Set(['gpus', 'instances', 'interval', 'timeout', 'grace', 'failures', 'unreachableWait'])

/** Returns the key of the hint about a refused field's expected value, which is shown before Marathon's message. */
function adviceKey({ id, kind }: AppFormField) {
  if (id === 'id' || id === 'cpus' || id === 'ports' || id === 'constraints' || id === 'path') return id
  if (id === 'hostPorts') return 'ports'
  if (id === 'minHealth' || id === 'maxOver') return 'part' // A fraction from 0 to 1.
  if (WHOLE_NUMBERS.has(id)) return 'whole'
  return kind === 'number' ? 'number' : 'other'
}

const caretInFocusedField = (): number | null =>
  document.activeElement instanceof HTMLInputElement ? document.activeElement.selectionStart : null

/** The text of a field. It stays as typed (`0.50`) while the document has the value that the text stands for (`0.5`). */
function useFieldText(field: AppFormField, { doc, isUpdate, onChange }: AppFieldsProps) {
  const [typed, setTyped] = useState<{ readonly text: string; readonly normalized: string } | null>(null)
  // Emptying a field removes more than its text, such as an image's container, and so does another protocol. Typing on,
  // or choosing again, brings that back.
  const [removal, setRemoval] = useState<{ readonly before: AppJson; readonly after: string } | null>(null)
  const documentText = field.read(doc)
  const restored = (app: AppJson): AppJson => (removal && JSON.stringify(app) === removal.after ? removal.before : app)
  const value = typed?.normalized === documentText ? typed.text : documentText
  return {
    value,
    onChange: (text: string): void => {
      const isPorts = field.id === 'ports'
      const written = isPorts ? withGapsAtCaret(value, text, caretInFocusedField() ?? text.length) : text
      const write = (app: AppJson): AppJson => field.write(restored(app), written, isUpdate, value)
      const after = write(doc)
      const normalized = field.read(after)
      // After "none", the form shows the next health check, if there is one. Later choices are about that check.
      const showsNextCheck = field.id === 'protocol' && text === '' && normalized !== ''
      setTyped(showsNextCheck ? null : { text, normalized })
      const removes = text === '' || field.id === 'protocol' || (isPorts && written === text && hasGap(text))
      setRemoval(removes && !showsNextCheck ? { before: restored(doc), after: JSON.stringify(after) } : null)
      onChange(write)
    },
  }
}

function FormField({ field, ...form }: AppFieldsProps & { readonly field: AppFormField }): ReactNode {
  const { id, kind, choices = [] } = field
  const words = useWords('submit')
  const { t, maybe } = words
  const errors = (form.errors.get(id) ?? []).map((text) => t('marathonSays', { error: explainErrorKeys(words, text) }))
  const checkCount = id === 'protocol' ? asList(form.doc['healthChecks']).length : 0
  const control = {
    label: maybe(`submit.${id}`, {}, id),
    ...useFieldText(field, form),
    hint: checkCount > 1 ? t('firstCheck', { total: checkCount }) : maybe(`submit.hint.${id}`, {}, ''),
    errors: errors.length > 0 ? [t(adviceKey(field)), ...errors] : [],
    size: kind === 'lines' || kind === 'script' || WIDE_FIELDS.has(id) ? ('wide' as const) : undefined,
  }
  if (field.isUnused?.(form.doc) && control.value === '' && errors.length === 0) return null
  if (field.needsJson?.(form.doc)) return <TextField {...control} size="wide" rows={2} readOnly hint={t('needsJson')} />
  if (kind === 'rows') return <VariableRows {...control} kind={id === 'labels' ? 'label' : 'variable'} />
  if (kind === 'script') return <TextField {...control} rows={rowsFor(control.value)} />
  if (kind === 'lines') return <TextField {...control} rows={2} />
  if (kind !== 'choice')
    return (
      <TextField
        {...control}
        readOnly={id === 'id' && form.locksId}
        placeholder={field.placeholder?.(form.doc)}
        inputMode={kind === 'number' ? 'decimal' : 'text'}
      />
    )
  const nameOf = (choice: string) =>
    choice === '' ? t('submit.protocolNone') : maybe(`submit.${id}.${choice}`, {}, choice)
  return <SelectField {...control} options={choices} nameOf={nameOf} />
}

/** A section of the form. It opens when one of its fields gets an error or a value, and only the user closes it. */
function FormSection({ section, ...rest }: AppFieldsProps & { readonly section: Section }): ReactNode {
  const { t } = useWords('submit')
  const fields = (
    <div className={styles.fields}>
      {section.fields.map((field) => (
        <FormField key={field.id} field={field} {...rest} />
      ))}
    </div>
  )
  const title = t(`submit.${section.id}`)
  const hasValue = section.fields.some((field) => field.read(rest.doc) !== '')
  const hasError = section.fields.some((field) => rest.errors.has(field.id))
  const details = useRef<HTMLDetailsElement>(null)
  useLayoutEffect(() => {
    if (details.current && (hasValue || hasError)) details.current.open = true
  }, [hasValue, hasError])
  if (section.id === 'basics' || section.id === 'resources') {
    return (
      <fieldset className={styles.section}>
        <legend>{title}</legend>
        {fields}
      </fieldset>
    )
  }
  return (
    <details className={styles.section} ref={details}>
      <summary>{title}</summary>
      {fields}
    </details>
  )
}

export function AppFields(props: AppFieldsProps): ReactNode {
  return SECTIONS.map((section) => <FormSection key={section.id} section={section} {...props} />)
}
