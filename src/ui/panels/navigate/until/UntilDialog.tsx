/** The “Run until” dialog: a condition, the progress of the search for it, and options if it is never met. */
import { DIALOGS_TEXTS } from '#content/locales/features/dialogs.ts'
import { CONDITIONS, type Condition } from '#derive/search/until.ts'
import { MESSAGE_KINDS, type MessageKind } from '#model/messages/catalogue.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { SearchProgress } from '#store/playback/until.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useBranch, useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { fieldPropsFactory, useFieldsDraft } from '../../../widgets/useDraft.ts'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { FormDialog } from '../../../widgets/DialogFrame.tsx'
import { useUntil, type Until } from './useUntil.ts'

interface ConditionForm {
  readonly kind: Condition['kind']
  /** Id of an app, task or framework; empty: any. */
  readonly of: string
  /** Threshold in percent. */
  readonly above: string
  readonly text: string
  readonly messages: MessageKind | ''
}

const DEFAULT_FORM: ConditionForm = { kind: 'running', of: '', above: '30', text: '', messages: '' }

function conditionOf({ kind, of, above, text, messages }: ConditionForm): Condition | null {
  switch (kind) {
    case 'running':
      return { kind, what: of === '' ? null : of }
    case 'declined':
      return { kind, framework: of === '' ? null : of }
    case 'broken':
      return { kind }
    case 'share': {
      const share = Number(above) / 100
      return above !== '' && share >= 0 && share < 1 && of !== '' ? { kind, framework: of, above: share } : null
    }
    case 'message':
      return text.trim() === '' && messages === '' ? null : { kind, text: text.trim(), of: messages || null }
  }
}

/** The ids that a condition can name: the scenario's frameworks, or the apps and tasks that it launches. */
function idsFor(kind: Condition['kind'], { actions, frameworks }: Scenario): readonly string[] {
  if (kind !== 'running') return frameworks.map(({ id }) => id)
  const apps = actions.flatMap((action) => (action.do === 'submitApp' ? [String(action.app['id'] ?? '')] : []))
  const later = actions.flatMap((action) => (action.do === 'submitTasks' ? action.tasks : []))
  const tasks = [...frameworks.flatMap((framework) => ('tasks' in framework ? (framework.tasks ?? []) : [])), ...later]
  return [...new Set([...apps, ...tasks.map(({ id }) => id)])].filter(Boolean)
}

export function UntilDialog(): ReactNode {
  const { t } = useWords(DIALOGS_TEXTS)
  const scenario = useBranch((branch) => branch.scenario)
  const draft = useFieldsDraft('until', () => DEFAULT_FORM)
  const conditionForm = adaptToScenario(draft.fields, scenario)
  const until = useUntil()
  const condition = conditionOf(conditionForm)
  const change = (part: Partial<ConditionForm>): void => {
    until.stop()
    draft.change({ ...conditionForm, ...part })
  }
  const stop = until.running ? <Button onClick={until.stop}>{t('until.stop')}</Button> : undefined
  return (
    <FormDialog
      title={t('command.until')}
      submitLabel={t('until.do')}
      canSubmit={condition !== null && !until.running}
      onSubmit={() => condition && until.start(condition)}
      actions={stop}
    >
      <SelectField
        label={t('until.what')}
        data-first
        value={conditionForm.kind}
        options={CONDITIONS}
        nameOf={(kind) => t(`until.${kind}`)}
        onChange={(kind) => change(fieldsForKind(kind, scenario))}
      />
      <Fields conditionForm={conditionForm} change={change} scenario={scenario} />
      <Outcome until={until} condition={condition} />
    </FormDialog>
  )
}

/** The stored condition, adapted if its app or framework does not exist in this branch. */
function adaptToScenario(form: ConditionForm, scenario: Scenario): ConditionForm {
  if (!CONDITIONS.includes(form.kind)) return DEFAULT_FORM
  const exists = form.of === '' || idsFor(form.kind, scenario).includes(form.of)
  return exists ? form : { ...form, ...fieldsForKind(form.kind, scenario) }
}

/** Changes the kind of the condition. A share needs a framework, so the first one is selected. */
function fieldsForKind(kind: Condition['kind'], { frameworks }: Scenario): Partial<ConditionForm> {
  return { kind, of: kind === 'share' ? (frameworks[0]?.id ?? '') : '' }
}

interface FieldsProps {
  readonly conditionForm: ConditionForm
  readonly change: (part: Partial<ConditionForm>) => void
  readonly scenario: Scenario
}

function Fields({ conditionForm, change, scenario }: FieldsProps): ReactNode {
  const { t } = useWords(DIALOGS_TEXTS)
  const { kind } = conditionForm
  const field = fieldPropsFactory(conditionForm, change)
  if (kind === 'broken') return <p className="muted">{t('until.brokenHint')}</p>
  if (kind === 'message') {
    return (
      <>
        <TextField label={t('until.text')} {...field('text')} />
        <SelectField
          label={t('until.kind')}
          {...field('messages')}
          options={['', ...MESSAGE_KINDS]}
          nameOf={(one) => (one === '' ? t('until.any') : t(`kind.${one}`))}
        />
      </>
    )
  }
  const ids = idsFor(kind, scenario)
  return (
    <>
      <SelectField
        label={t(kind === 'running' ? 'until.task' : 'until.framework')}
        {...field('of')}
        options={kind === 'share' ? ids : ['', ...ids]}
        nameOf={(id) => (id === '' ? t('until.any') : kind === 'running' ? id : frameworkName(id))}
      />
      {kind === 'share' ? (
        <TextField label={t('until.above')} type="number" min={0} max={99} {...field('above')} />
      ) : null}
    </>
  )
}

function Outcome({ until, condition }: { readonly until: Until; readonly condition: Condition | null }): ReactNode {
  const { t, number, seconds } = useWords(DIALOGS_TEXTS)
  const { running, looked, ended } = until
  const progressParams = (of: SearchProgress | null) => ({ n: number(of?.records ?? 0), s: seconds(of?.at ?? 0) })
  // `bound`: the search hit its limit. `ended`: the scenario's end time came. `never`: the run halted otherwise.
  const how = ended?.how === 'halted' ? (ended.why === 'until' ? 'ended' : 'never') : ended?.how
  const canGoOn = condition !== null && (how === 'bound' || how === 'ended')
  return (
    <div className="stack" aria-live="polite">
      {running ? <p>{t('until.looking', progressParams(looked))}</p> : null}
      {how && how !== 'found' ? <p>{t(`until.${how}`, progressParams(ended))}</p> : null}
      {canGoOn ? <Button onClick={() => until.goOn(condition)}>{t('until.further')}</Button> : null}
    </div>
  )
}
