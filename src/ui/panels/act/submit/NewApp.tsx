/** The short form for a new app: examples that fill it in, its fields, and a forecast of whether it fits. */
import type { Words } from '#content/locales/words.ts'
import { type FormEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { frameworkName } from '../../../widgets/names.ts'
import { Stepper } from '../../../widgets/Stepper.tsx'
import { whyText } from '../../explain/why/displayText.ts'
import { APP_EXAMPLES } from './examples.ts'
import styles from './newApp.module.css'
import { type Amount, AMOUNTS, stepAmountField } from './shortForm.ts'
import { SpreadField } from './SpreadField.tsx'
import { type NewAppForm, useNewApp } from './useNewApp.ts'

/** Says how many of the instances fit in the cluster, or why they would wait. */
function forecastText(words: Words, { forecast, framework }: NewAppForm): string {
  if (!forecast) return ''
  const { t, list } = words.with('newApp')
  // `fit`: how many instances fit. `hoarders`: frameworks that may hold on to the offers that the app needs.
  const { fit, wanted, cause, hoarders } = forecast
  if (wanted === 0) return t('nothing')
  if (fit < wanted && cause) return t('waits', { why: whyText(words, cause.why, cause.facts, framework) })
  if (fit < wanted) return t('fitsPart', { fit, wanted })
  if (hoarders.length > 0) return t('fitsUnless', { name: list(hoarders.map(frameworkName)) })
  return wanted === 2 ? t('fitsBoth') : t('fits', { count: wanted })
}

function ForecastOrError({ form, id }: { form: NewAppForm; id: string }): ReactNode {
  const words = useWords('newApp')
  const { error, forecast } = form
  const text = error?.text ?? forecastText(words, form)
  const isValidAndFits = !error && (!forecast || forecast.fit >= forecast.wanted)
  return (
    <p id={id} className={styles.outlook} role={error ? 'alert' : undefined} data-error={!!error || undefined}>
      {text === '' ? null : <Icon name={isValidAndFits ? 'check' : 'warning'} />}
      {text}
    </p>
  )
}

function Examples({ form }: { form: NewAppForm }): ReactNode {
  const { t } = useWords('newApp')
  return (
    <>
      <fieldset className={styles.examples} aria-label={t('examples')}>
        {APP_EXAMPLES.map((example) => (
          <Button key={example} aria-pressed={example === form.example} onClick={() => form.chooseExample(example)}>
            {t(`example.${example}`)}
          </Button>
        ))}
      </fieldset>
      {form.example === 'crash' ? <p>{t('example.crash.note')}</p> : null}
    </>
  )
}

function Fields({ form, messageId }: { form: NewAppForm; messageId: string }): ReactNode {
  const { t } = useWords('newApp')
  const { fields, change, error } = form
  const hasTypedUnit = /[a-z]/i.test(fields.mem)
  const fieldProps = (field: Amount | 'name' | 'image') => ({
    label: t(field),
    value: fields[field],
    'aria-invalid': error?.field === field,
    'aria-describedby': error?.field === field ? messageId : undefined,
  })
  const step = (field: Amount, by: 1 | -1) => change({ [field]: stepAmountField(field, fields[field], by) })
  return (
    <>
      <Stepper {...fieldProps('name')} onChange={(name) => change({ name, isNamed: true })} />
      <Stepper {...fieldProps('image')} placeholder={t('image.none')} onChange={(image) => change({ image })} />
      {AMOUNTS.map((field) => (
        <Stepper
          key={field}
          {...fieldProps(field)}
          onChange={(next) => change({ [field]: next })}
          steps={{ less: t(`less.${field}`), more: t(`more.${field}`), onStep: (by) => step(field, by) }}
          unit={field === 'mem' && !hasTypedUnit ? t('unit') : undefined}
        />
      ))}
      <SpreadField form={form} />
      <div className={styles.check}>
        <CheckField
          label={t('healthCheck')}
          checked={fields.hasHealthCheck}
          onChange={(hasHealthCheck) => change({ hasHealthCheck })}
        />
      </div>
    </>
  )
}

export function ShortForm(): ReactNode {
  const { t } = useWords('newApp')
  const form = useNewApp()
  const edited = useEditedAction()
  const messageId = useId()
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (form.error) event.currentTarget.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
    else form.submit()
  }
  return (
    <form className={styles.form} onSubmit={submit} noValidate data-scrolls-itself>
      <div className={styles.fields}>
        {edited ? null : <Examples form={form} />}
        <Fields form={form} messageId={messageId} />
      </div>
      <ForecastOrError form={form} id={messageId} />
      <div className={styles.buttons}>
        <Button variant="primary" type="submit" data-first>
          {edited?.saveLabel ?? t('submit')}
        </Button>
        <Button onClick={form.openFullDialog}>{t('more')}</Button>
      </div>
    </form>
  )
}

/** The form as a panel of the left column, shown until the first app is submitted. */
export function NewApp(): ReactNode {
  const { t } = useWords('newApp')
  const { panels } = useApp()
  const shouldFocus = useOpenPanels(({ isFormFocusRequested }) => isFormFocusRequested)
  const section = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!shouldFocus) return
    section.current?.querySelector('input')?.focus()
    panels.setState({ isFormFocusRequested: false })
  }, [shouldFocus, panels])
  return (
    <section ref={section} className={styles.panel} aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <ShortForm />
    </section>
  )
}
