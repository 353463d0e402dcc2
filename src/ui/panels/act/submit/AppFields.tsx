/** The fields of an app's form, in sections, each with Marathon's original error message. */
import { SUBMIT_TEXTS } from '#content/locales/features/submit.ts'
import { type ReactNode, useId, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { adviceOf } from './advice.ts'
import { type Doc, type Field, type Section, SECTIONS } from './appForm.ts'
import styles from './submit.module.css'

interface AppFieldsProps {
  readonly doc: Doc
  readonly errors: ReadonlyMap<string, readonly string[]>
  /** Applies an edit to the newest document, as two fields may change before the next render. */
  readonly onChange: (edit: (doc: Doc) => Doc) => void
}

interface OneProps extends AppFieldsProps {
  readonly field: Field
}

/** The typed text while it is equivalent to the document's value; else the document's value. */
function useTyped({ field, doc, onChange }: OneProps): readonly [string, (text: string) => void] {
  const [typed, setTyped] = useState<{ readonly text: string; readonly printed: string } | null>(null)
  const printed = field.read(doc)
  const text = typed !== null && typed.printed === printed ? typed.text : printed
  const type = (next: string): void => {
    setTyped({ text: next, printed: field.read(field.write(doc, next)) })
    onChange((newest) => field.write(newest, next))
  }
  return [text, type]
}

function One(props: OneProps): ReactNode {
  const { field, errors } = props
  const { t, maybe } = useWords(SUBMIT_TEXTS)
  const say = useWords(SUBMIT_TEXTS).t
  const id = useId()
  const [text, type] = useTyped(props)
  const fieldErrors = errors.get(field.id) ?? []
  const hint = maybe(`submit.hint.${field.id}`, {}, '')
  const described = [fieldErrors.length > 0 ? `${id}e` : '', hint === '' ? '' : `${id}h`].filter(Boolean).join(' ')
  const common = {
    id,
    value: text,
    'aria-invalid': fieldErrors.length > 0,
    ...(described === '' ? {} : { 'aria-describedby': described }),
  }
  return (
    <div className={styles.field} data-kind={field.kind} data-field={field.id}>
      <label htmlFor={id}>{maybe(`submit.${field.id}`, {}, field.id)}</label>
      {field.kind === 'choice' ? (
        <select {...common} onChange={(event) => type(event.target.value)}>
          {field.choices?.map((choice) => (
            <option key={choice} value={choice}>
              {choice === '' ? t('submit.protocolNone') : maybe(`submit.${field.id}.${choice}`, {}, choice)}
            </option>
          ))}
        </select>
      ) : field.kind === 'lines' ? (
        <textarea {...common} rows={2} spellCheck={false} onChange={(event) => type(event.target.value)} />
      ) : (
        <input
          {...common}
          inputMode={field.kind === 'number' ? 'decimal' : 'text'}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          onChange={(event) => type(event.target.value)}
        />
      )}
      {hint === '' ? null : (
        <small id={`${id}h`} className={styles.hint}>
          {hint}
        </small>
      )}
      {fieldErrors.length > 0 ? (
        <ul id={`${id}e`} className={styles.error}>
          {fieldErrors.map((error) => (
            <li key={error}>{error}</li>
          ))}
          <li>{say(adviceOf(field.id))}</li>
        </ul>
      ) : null}
    </div>
  )
}

/** A section of the form. It is initially open if one of its fields has an error or a value. */
function Part({ section, ...rest }: AppFieldsProps & { readonly section: Section }): ReactNode {
  const { t } = useWords(SUBMIT_TEXTS)
  const fields = (
    <div className={styles.fields}>
      {section.fields.map((field) => (
        <One key={field.id} field={field} {...rest} />
      ))}
    </div>
  )
  const title = t(`submit.${section.id}`)
  if (section.id === 'basics' || section.id === 'resources') {
    return (
      <fieldset className={styles.section}>
        <legend>{title}</legend>
        {fields}
      </fieldset>
    )
  }
  const used = section.fields.some((field) => field.read(rest.doc) !== '' || rest.errors.has(field.id))
  return (
    <details className={styles.section} open={used || undefined}>
      <summary>{title}</summary>
      {fields}
    </details>
  )
}

export function AppFields(props: AppFieldsProps): ReactNode {
  return SECTIONS.map((section) => <Part key={section.id} section={section} {...props} />)
}
