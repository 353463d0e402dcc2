/** The “Run until” dialog: a condition, the progress of the search for it, and options if it is never met. */
import { CONDITIONS, type Condition } from '#views/search/until.ts'
import { MESSAGE_KINDS, type MessageKind } from '#model/messages/catalogue.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { SearchOutcome, SearchProgress } from '#store/playback/until.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useBranch, useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { fieldPropsFactory, useFieldsDraft } from '../../../widgets/useDraft.ts'
import { SelectField, TextField } from '../../../widgets/Field.tsx'
import { FormDialog } from '../../../widgets/DialogFrame.tsx'
import { useUntil, type UntilSearch } from './useUntil.ts'

/** Saved drafts use these field names, so they must not change. */
interface ConditionForm {
  readonly kind: Condition['kind']
  /** Id of an app, task or framework; empty: any. */
  readonly of: string
  /** Threshold of the DRF share, in percent. */
  readonly above: string
  /** For the kind `message`: a text to search for, and the kind of message (empty: any). */
  readonly text: string
  readonly messages: MessageKind | ''
}

const DEFAULT_FORM: ConditionForm = { kind: 'running', of: '', above: '30', text: '', messages: '' }

/** Null while the form is incomplete. */
function conditionOf({ kind, of: subjectId, above, text, messages }: ConditionForm): Condition | null {
  switch (kind) {
    case 'running':
      return { kind, what: subjectId || null }
    case 'declined':
      return { kind, framework: subjectId || null }
    case 'broken': // An invariant of the simulation is violated.
      return { kind }
    case 'share': {
      const share = Number(above) / 100
      const isValidShare = above !== '' && share >= 0 && share < 1
      return isValidShare && subjectId !== '' ? { kind, framework: subjectId, above: share } : null
    }
    case 'message':
      return text.trim() === '' && messages === '' ? null : { kind, text: text.trim(), messageKind: messages || null }
  }
}

/** The ids that a condition can name: the scenario's frameworks, or the apps and tasks that it launches. */
function idsFor(kind: Condition['kind'], { actions, frameworks }: Scenario): readonly string[] {
  if (kind !== 'running') return frameworks.map(({ id }) => id)
  const apps = actions.flatMap((action) => (action.do === 'submitApp' ? [String(action.app['id'] ?? '')] : []))
  const added = actions.flatMap((action) => (action.do === 'submitTasks' ? action.tasks : []))
  const tasks = [...frameworks.flatMap((framework) => ('tasks' in framework ? (framework.tasks ?? []) : [])), ...added]
  return [...new Set([...apps, ...tasks.map(({ id }) => id)])].filter(Boolean)
}

export function UntilDialog(): ReactNode {
  const { t } = useWords('dialogs')
  const scenario = useBranch((branch) => branch.scenario)
  const draft = useFieldsDraft('until', () => DEFAULT_FORM)
  const conditionForm = adaptToScenario(draft.fields, scenario)
  const search = useUntil()
  const condition = conditionOf(conditionForm)
  const change = (changedFields: Partial<ConditionForm>): void => {
    search.stop()
    draft.change({ ...conditionForm, ...changedFields })
  }
  const stop = search.running ? <Button onClick={search.stop}>{t('until.stop')}</Button> : undefined
  return (
    <FormDialog
      title={t('command.until')}
      submitLabel={t('until.do')}
      canSubmit={condition !== null && !search.running}
      onSubmit={() => condition && search.start(condition)}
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
      <Outcome search={search} condition={condition} />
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
  readonly change: (changedFields: Partial<ConditionForm>) => void
  readonly scenario: Scenario
}

function Fields({ conditionForm, change, scenario }: FieldsProps): ReactNode {
  const { t } = useWords('dialogs')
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
          nameOf={(messageKind) => (messageKind === '' ? t('until.any') : t(`kind.${messageKind}`))}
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

/** `bound`: the search hit its limit. `ended`: the scenario's end time came. `never`: the run halted otherwise. */
function outcomeKey(result: SearchOutcome) {
  if (result.how !== 'halted') return result.how
  const reachedEndTime = result.why === 'until'
  return reachedEndTime ? 'ended' : 'never'
}

function Outcome({ search, condition }: Readonly<{ search: UntilSearch; condition: Condition | null }>): ReactNode {
  const { t, number, seconds } = useWords('dialogs')
  const { progress, lastResult } = search
  const params = ({ records, at }: SearchProgress) => ({ n: number(records), s: seconds(at) })
  const outcome = lastResult && outcomeKey(lastResult)
  const canContinue = condition !== null && (outcome === 'bound' || outcome === 'ended')
  return (
    <div className="stack" aria-live="polite">
      {progress ? <p>{t('until.looking', params(progress))}</p> : null}
      {lastResult && outcome && outcome !== 'found' ? <p>{t(`until.${outcome}`, params(lastResult))}</p> : null}
      {canContinue ? <Button onClick={() => search.goOn(condition)}>{t('until.further')}</Button> : null}
    </div>
  )
}
