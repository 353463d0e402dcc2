/** Dialog that performs any action (reserve resources, add an agent, kill a task), with a field for each parameter. */
import { translatedError } from '#content/locales/errorText.ts'
import type { Words } from '#content/locales/words.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { parseProcess } from '#model/bcs/process.ts'
import { ACTION } from '#model/scenario/action.ts'
import { read } from '#model/scenario/read.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { type ActionContext, actionContextAt } from '../../../acting/actionContext.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { validActionTargets } from '../../../acting/actionTargets.ts'
import { type EditedAction, useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { ErrorList, SelectField, TextField } from '../../../widgets/Field.tsx'
import { useDraft } from '../../../widgets/useDraft.ts'
import { FormDialog } from '../../../widgets/DialogFrame.tsx'
import { actionName } from '../../../wording/actionName.ts'
import { fitsRows, VariableRows } from '../variables/VariableRows.tsx'
import {
  type ActionFormField,
  supportedActionGroups,
  parseActionForm,
  buildActionForm,
  buildEditForm,
  TARGET_KEYS,
} from './actionForm.ts'
import { NewAgentInput } from './NewAgentInput.tsx'
import { clearHandedOverDrafts, fullDraftKey } from './workDrafts.ts'
import { WorkDialog } from './WorkDialog.tsx'

function fieldName(words: Words, key: string): string {
  return words.with('operate').maybe(`key.${key}`, {}, key)
}

type InputProps = Readonly<{
  field: ActionFormField
  text: string
  error: string
  onText: (key: string, text: string) => void
}>

function ParameterInput({ field, text, error, onText }: InputProps): ReactNode {
  const { key, type, isRequired, choices } = field
  const words = useWords('operate')
  const label = fieldName(words, key)
  const onChange = (next: string): void => onText(key, next)
  const common = { label: isRequired ? label : words.t('optional', { key: label }), value: text, error, onChange }
  if (type === 'boolean')
    return <CheckField label={label} checked={text === 'true'} onChange={(on) => onChange(String(on))} />
  if (type === 'json' && key === 'agent') return <NewAgentInput {...common} />
  if (key === 'labels' && fitsRows(text)) return <VariableRows {...common} kind="label" errors={error ? [error] : []} />
  if (type === 'json' && text.includes('\n'))
    return <TextField {...common} rows={Math.min(10, text.split('\n').length)} />
  const mustBeChoice = TARGET_KEYS.has(key) && choices.length > 0
  if (!mustBeChoice)
    return <TextField {...common} suggestions={choices} inputMode={type === 'whole' ? 'numeric' : 'text'} />
  const options = isRequired && choices.includes(text) ? choices : ['', ...choices]
  return <SelectField {...common} options={options} nameOf={(choice) => choice || '–'} />
}

/** An error as a sentence that names its field (`key`), and the place within the field's JSON. */
function describeError(words: Words, { path, message, cause }: ParseIssue) {
  const { t } = words.with('operate')
  // `/actions/3/app/cpus` is an error in the field `app`, at its property `cpus`.
  const [key = '', ...inside] = path.replace(/^\/(?:actions|frameworks)\/\d+\/?/, '').split('/')
  const field = [key === '' ? t('what') : fieldName(words, key), ...inside].join(' › ')
  if (cause?.code === 'missingKey' && key !== '' && inside.length === 0) return { key, sentence: t('empty', { field }) }
  return { key, sentence: t('invalid', { field, why: translatedError(words, { message, cause }) }) }
}

/** The fields, each with its errors, and then the errors that belong to none. */
function Parameters({ form }: { readonly form: ReturnType<typeof useActionForm> }): ReactNode {
  const words = useWords()
  const isOfFramework = useEditedAction()?.isOfFramework
  const fields = form.fields.filter(({ key }) => !isOfFramework || key !== 'framework')
  const errors = form.errors.map((error) => describeError(words, error))
  const sentencesOf = (field: ActionFormField | undefined): readonly string[] =>
    errors
      .filter((error) => fields.find(({ key, type }) => key === error.key && type !== 'boolean') === field)
      .map(({ sentence }) => sentence)
  return (
    <>
      {fields.map((field) => (
        <ParameterInput
          key={`${form.name} ${field.key}`}
          field={field}
          text={form.texts[field.key] ?? ''}
          error={sentencesOf(field).join(words.gap)}
          onText={form.setField}
        />
      ))}
      <ErrorList errors={sentencesOf(undefined)} role="alert" />
    </>
  )
}

/** The errors in the action's own keys, or else those for which the BCS scheduler would refuse its process. */
function errorsOf(action: ActionDraft): readonly ParseIssue[] {
  const issues: ParseIssue[] = []
  read(ACTION, { ...action, atMs: 0 }, '/actions/0', issues)
  if (issues.length > 0) return issues
  const parsed = action.do === 'submitProcess' ? parseProcess(action.process) : null
  return parsed?.ok === false
    ? parsed.error.map(({ path, message, cause }) => ({ path: `process${path}`, message, ...(cause ? { cause } : {}) }))
    : []
}

/** A stored draft is a JSON object with the entered text of each parameter. */
function parseDraft(draft: string): Readonly<Record<string, string>> {
  const value = JSON.parse(draft) as Readonly<Record<string, unknown>>
  return Object.fromEntries(Object.entries(value).map(([key, text]) => [key, String(text)]))
}

/** State of the form. Each action has its own draft, which keeps the entered texts when the dialog closes. */
function useActionForm(initialAction: ActionName, cluster: ActionContext) {
  const app = useApp()
  const words = useWords('operate')
  const { document } = currentBranch(app.store.getState())
  const edited = useEditedAction()
  const [name, setName] = useState<ActionName>(initialAction)
  const { text: draftJson, setText, clear } = useDraft(edited ? null : fullDraftKey(name), () => '{}')
  const entered = useMemo(() => parseDraft(draftJson), [draftJson])
  const [errors, setErrors] = useState<readonly ParseIssue[]>([])
  const form = useMemo(
    () =>
      edited
        ? buildEditForm(document, edited.draft, cluster, entered)
        : buildActionForm(document, name, cluster, entered),
    [edited, document, name, cluster, entered],
  )
  const { fields = [], texts = {} } = form ?? {} // `texts` also has proposals for the untouched fields.
  const submit = (): void => {
    const parsed = parseActionForm(name, fields, texts)
    if (!parsed.ok) return setErrors([{ path: parsed.key, message: words.t('notJson') }])
    const found = errorsOf(parsed.act)
    if (found.length > 0) return setErrors(found)
    const isApplied = edited
      ? edited.save(parsed.act, setErrors)
      : performUserAction(app, words, parsed.act, { onRefused: setErrors })
    if (!isApplied) return
    clear()
    if (!edited) clearHandedOverDrafts(app, name)
    closeDialog(app.panels)
  }
  const chooseAction = (next: ActionName): void => {
    setName(next)
    setErrors([])
  }
  const setField = (key: string, text: string): void => {
    setText((before) => JSON.stringify({ ...parseDraft(before), [key]: text }))
    setErrors([])
  }
  return { name, chooseAction, fields, texts, setField, errors, submit }
}

/** `about`: the name of the action to preselect; or `job` or `process`, which open a short form for submitting one. */
export function OperateDialog({ about }: { readonly about: string | null }): ReactNode {
  const edited = useEditedAction()
  if (about === 'job' || about === 'process') return <WorkDialog kind={about} />
  return edited ? <EarlierActionDialog edited={edited} /> : <AnyActionDialog preselected={about} />
}

function EarlierActionDialog({
  edited: { draft, session, title, saveLabel },
}: {
  readonly edited: EditedAction
}): ReactNode {
  const [cluster] = useState(() => actionContextAt({ ...currentBranch(session), ...session.cursor }))
  const form = useActionForm(draft.do, cluster)
  return (
    <FormDialog title={title} submitLabel={saveLabel} onSubmit={form.submit}>
      <Parameters form={form} />
    </FormDialog>
  )
}

function AnyActionDialog({ preselected }: { readonly preselected: string | null }): ReactNode {
  const { store, panels } = useApp()
  const words = useWords()
  const { t } = useWords('operate')
  // Read once, so that the choices stay the same while the dialog is open.
  const [cluster] = useState(() => actionContextAt(actionMoment({ store, panels })))
  const groups = supportedActionGroups(cluster.scenario)
  const supported = groups.flatMap(({ names }) => names)
  const possibleNow = supported.filter((action) => validActionTargets(action, cluster).length > 0)
  const initialAction = possibleNow.find((action) => action === preselected) ?? possibleNow[0] ?? 'setWeight'
  const form = useActionForm(initialAction, cluster)
  const { name, chooseAction, submit } = form
  return (
    <FormDialog title={t('title')} submitLabel={t('do')} onSubmit={submit}>
      <SelectField label={t('what')} value={name} onChange={chooseAction}>
        {groups.map(({ id, names }) => (
          <optgroup key={id} label={t(`group.${id}`)}>
            {names.map((action) => (
              <option key={action} value={action} disabled={!possibleNow.includes(action)}>
                {possibleNow.includes(action)
                  ? actionName(words, action)
                  : t('notNow', { name: actionName(words, action) })}
              </option>
            ))}
          </optgroup>
        ))}
      </SelectField>
      <Parameters form={form} />
      <p className="muted">{t('note')}</p>
    </FormDialog>
  )
}
