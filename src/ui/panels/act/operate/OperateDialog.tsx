/** Dialog that performs any action (reserve resources, add an agent, kill a task), with a field for each parameter. */
import { translatedError } from '#content/locales/errorText.ts'
import { OPERATE_TEXTS } from '#content/locales/features/operate.ts'
import type { Words } from '#content/locales/words.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { parseProcess } from '#model/bcs/process.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { type ActionContext, actionContextAt } from '../../../acting/actionContext.ts'
import { performOrReturnErrors } from '../../../acting/perform.ts'
import { validActionTargets } from '../../../acting/actionTargets.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { CheckField, ErrorList, SelectField, TextField } from '../../../widgets/Field.tsx'
import { useDraft } from '../../../widgets/useDraft.ts'
import { FormDialog } from '../../../widgets/DialogFrame.tsx'
import { actionName } from '../../../wording/actionName.ts'
import { type ActionFormField, supportedActionGroups, parseActionForm, buildActionForm, TARGET_KEYS } from './draft.ts'
import { WorkDialog } from './WorkDialog.tsx'

function fieldName(words: Words, key: string): string {
  return words.with(OPERATE_TEXTS).maybe(`key.${key}`, {}, key)
}

type InputProps = { readonly field: ActionFormField; readonly text: string; readonly onText: (text: string) => void }

function Input({ field, text, onText }: InputProps): ReactNode {
  const { key, type, isRequired, choices } = field
  const words = useWords(OPERATE_TEXTS)
  const label = fieldName(words, key)
  const common = { label: isRequired ? label : words.t('optional', { key: label }), value: text, onChange: onText }
  if (type === 'boolean')
    return <CheckField label={label} checked={text === 'true'} onChange={(on) => onText(String(on))} />
  if (type === 'json' && text.includes('\n'))
    return <TextField {...common} rows={Math.min(10, text.split('\n').length)} />
  if (choices.length === 0 || !TARGET_KEYS.has(key))
    return <TextField {...common} suggestions={choices} inputMode={type === 'whole' ? 'numeric' : 'text'} />
  const options = isRequired && choices.includes(text) ? choices : ['', ...choices]
  return <SelectField {...common} options={options} nameOf={(choice) => choice || '–'} />
}

/** Each error as a sentence that names its field, and the place within the field's JSON. */
function Errors({ issues }: { readonly issues: readonly ParseIssue[] }): ReactNode {
  const words = useWords(OPERATE_TEXTS)
  const errors = issues.map(({ path, message, cause }) => {
    // `/actions/3/app/cpus` is an error in the field `app`, at its property `cpus`.
    const [key = '', ...inside] = path.replace(/^\/actions\/\d+\/?/, '').split('/')
    const field = [key === '' ? words.t('what') : fieldName(words, key), ...inside].join(' › ')
    return words.t('invalid', { field, why: translatedError(words, { message, cause }) })
  })
  return <ErrorList errors={errors} role="alert" />
}

/** Errors in a process's document, which BCS would refuse. */
function processErrors(action: ActionDraft): readonly ParseIssue[] {
  const parsed = action.do === 'submitProcess' ? parseProcess(action.process) : null
  return parsed?.ok === false
    ? parsed.error.map(({ path, message, cause }) => ({ path: `process${path}`, message, ...(cause ? { cause } : {}) }))
    : []
}

/** Parses the texts of a stored draft, by key. */
function parseDraft(draft: string): Readonly<Record<string, string>> {
  const value = JSON.parse(draft) as Readonly<Record<string, unknown>>
  return Object.fromEntries(Object.entries(value).map(([key, text]) => [key, String(text)]))
}

function useActionForm(initialAction: ActionName, cluster: ActionContext) {
  const app = useApp()
  const words = useWords(OPERATE_TEXTS)
  const { document } = currentBranch(app.store.getState())
  const [name, setName] = useState<ActionName>(initialAction)
  const { text: draftJson, setText, clear } = useDraft(`operate ${name}`, () => '{}')
  const entered = useMemo(() => parseDraft(draftJson), [draftJson])
  const [issues, setIssues] = useState<readonly ParseIssue[]>([])
  const form = useMemo(() => buildActionForm(document, name, cluster, entered), [document, name, cluster, entered])
  const { fields = [], texts = {} } = form ?? {}
  const send = (): void => {
    const parsed = parseActionForm(name, fields, texts)
    if (!parsed.ok) return setIssues([{ path: parsed.key, message: words.t('notJson') }])
    const invalid = processErrors(parsed.act)
    const found = invalid.length > 0 ? invalid : performOrReturnErrors(app, words, parsed.act)
    if (found.length > 0) return setIssues(found)
    clear()
    closeDialog(app.panels)
  }
  const choose = (next: ActionName): void => {
    setName(next)
    setIssues([])
  }
  const write = (key: string) => (text: string) => {
    setText((before) => JSON.stringify({ ...parseDraft(before), [key]: text }))
    setIssues([])
  }
  return { name, choose, fields, texts, write, issues, send }
}

/** `about`: `job` or `process` for the short form; else the action that is chosen first. */
export function OperateDialog({ about }: { readonly about: string | null }): ReactNode {
  return about === 'job' || about === 'process' ? <WorkDialog kind={about} /> : <AllActions about={about} />
}

function AllActions({ about }: { readonly about: string | null }): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const { t } = useWords(OPERATE_TEXTS)
  // Read once, so that the choices stay the same while the dialog is open.
  const [cluster] = useState(() => actionContextAt({ ...currentBranch(store.getState()), ...store.getState().cursor }))
  const groups = supportedActionGroups(cluster.scenario)
  const possible = groups.flatMap(({ names }) => names).filter((one) => validActionTargets(one, cluster).length > 0)
  const first = possible.find((one) => one === about) ?? possible[0] ?? 'setWeight'
  const { name, choose, fields, texts, write, issues, send } = useActionForm(first, cluster)
  return (
    <FormDialog title={t('title')} submitLabel={t('do')} onSubmit={send}>
      <SelectField label={t('what')} value={name} onChange={choose}>
        {groups.map(({ id, names }) => (
          <optgroup key={id} label={t(`group.${id}`)}>
            {names.map((one) => (
              <option key={one} value={one} disabled={!possible.includes(one)}>
                {possible.includes(one) ? actionName(words, one) : t('notNow', { name: actionName(words, one) })}
              </option>
            ))}
          </optgroup>
        ))}
      </SelectField>
      {fields.map((field) => (
        <Input key={`${name} ${field.key}`} field={field} text={texts[field.key] ?? ''} onText={write(field.key)} />
      ))}
      <Errors issues={issues} />
      <p className="muted">{t('note')}</p>
    </FormDialog>
  )
}
