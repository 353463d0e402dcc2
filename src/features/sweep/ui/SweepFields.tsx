/** The form of a search over many seeds: the condition to find, the seeds, and the scenario parameters to vary. */
import type { Say, TextsOf } from '#content/locales/words.ts'
import { qualifiedAppName } from '#facts/trace/appName.ts'
import type { SyntaxIssue } from '#features/sweep/model/grammar.ts'
import { MEASURE_SHAPES } from '#features/sweep/model/measures.ts'
import { MAX_PARAMETERS } from '#features/sweep/model/parameters.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { TASK_STATES } from '#model/taskState.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '#ui/widgets/Button.tsx'
import { FieldRow, SelectField, TextField } from '#ui/widgets/Field.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { fieldPropsFactory } from '#ui/widgets/useDraft.ts'
import {
  chosenState,
  type DraftForm,
  conditionExpression,
  KINDS,
  lacksNumber,
  type ParameterDraft,
  parameterNamed,
  nextParameter,
  parametersExpression,
} from './draft.ts'
import styles from './sweep.module.css'
import { type FieldErrors, MAX_RUNS } from './sweepSearch.ts'

type FieldsProps = DraftForm & { readonly errors: FieldErrors }

const STATE_CHOICES = TASK_STATES.filter((state) => state !== 'TASK_UNKNOWN' && state !== 'TASK_GONE_BY_OPERATOR')
const NUMERIC_PROPS = { size: 'narrow', inputMode: 'decimal' } as const

/** Number of characters shown on each side of the error's position. */
const CONTEXT_CHARS = 24

/** A syntax error in a field, with a translated message and a marker at its position. */
function FieldError({ text, issue }: { readonly text: string; readonly issue: SyntaxIssue }): ReactNode {
  const { t } = useWords('sweep')
  const { at, code, about } = issue
  const what = code === 'missing' && about === '' ? t('error.missingValue') : t(`error.${code}`, { about })
  const before = text.slice(Math.max(0, at - CONTEXT_CHARS), at)
  const fromError = text.slice(at, at + CONTEXT_CHARS)
  return (
    <p className={styles.fieldError}>
      {t('place', { at: String(at + 1), what })}
      <code aria-hidden="true">
        {at > CONTEXT_CHARS ? '…' : ''}
        {before}
        <mark>{fromError === '' ? ' ' : fromError}</mark>
      </code>
    </p>
  )
}

/** Shows the argument `/web,second` as the other menus name that app. */
function appText(t: Say<TextsOf<'sweep'>>, argument: string, apps: readonly string[]): string {
  const [id = '', framework] = argument.split(',')
  if (framework !== undefined) return qualifiedAppName(framework, id)
  return apps.some((app) => app.startsWith(`${canonicalPath(id)},`)) ? t('allMarathons', { name: id }) : id
}

function ConditionArguments({ draft, choices, change }: DraftForm): ReactNode {
  const { t } = useWords('sweep')
  const fieldProps = fieldPropsFactory(draft, change)
  const isInvalid = lacksNumber(draft)
  switch (draft.kind) {
    case 'waits':
      return (
        <>
          <SelectField
            label={t('app')}
            {...fieldProps('app')}
            options={choices.apps}
            nameOf={(app) => appText(t, app, choices.apps)}
          />
          <TextField {...NUMERIC_PROPS} label={t('seconds')} {...fieldProps('seconds')} isInvalid={isInvalid} />
        </>
      )
    case 'share': {
      const frameworks = { options: ['', ...choices.frameworks], nameOf: (name: string) => name || t('anyFramework') }
      return (
        <>
          <SelectField label={t('role')} {...fieldProps('role')} options={choices.roles} />
          <SelectField label={t('framework')} {...fieldProps('framework')} {...frameworks} />
          <TextField {...NUMERIC_PROPS} label={t('percent')} {...fieldProps('percent')} isInvalid={isInvalid} />
        </>
      )
    }
    case 'lostStatus':
    case 'task': {
      const options = draft.kind === 'task' ? STATE_CHOICES : ['', ...STATE_CHOICES]
      const states = { options, nameOf: (name: string) => name || t('anyState') }
      return <SelectField label={t('state')} {...fieldProps('state')} value={chosenState(draft)} {...states} />
    }
    default:
      return null
  }
}

/** A preset condition, or the user's `own` expression. */
export function SweepConditionFields({ draft, choices, errors, change }: FieldsProps): ReactNode {
  const { t } = useWords('sweep')
  const expression = conditionExpression(draft)
  const issue = errors.number ? null : errors.find // A missing number has an error of its own.
  const kinds = KINDS.filter((kind) => kind !== 'waits' || choices.apps.length > 0)
  return (
    <fieldset className={styles.part}>
      <legend>{t('what')}</legend>
      <FieldRow>
        <SelectField
          label={t('what')}
          hidesLabel
          size="wide"
          data-first
          value={draft.kind}
          options={kinds}
          nameOf={(kind) => t(`what.${kind}`)}
          onChange={(kind) => change({ kind, ...(kind === 'own' ? { own: expression } : {}) })}
        />
        <ConditionArguments draft={draft} choices={choices} change={change} />
      </FieldRow>
      {errors.number ? (
        <p className="error-bar" role="alert">
          {t('error.number')}
        </p>
      ) : null}
      <TextField
        label={t('expression')}
        className={styles.code}
        value={expression}
        error={issue && <FieldError text={expression} issue={issue} />}
        onChange={(own) => change({ kind: 'own', own })}
      />
      <details className="secondary">
        <summary>{t('measures')}</summary>
        <ul className="bullets">
          {/* `about` has the form `syntax: description`. */}
          {Object.values(MEASURE_SHAPES).map(({ about }) => (
            <li key={about} lang="en">
              <code>{about.slice(0, about.indexOf(':'))}</code>
              {about.slice(about.indexOf(':') + 1)}
            </li>
          ))}
        </ul>
        <p lang="en">
          <code>and or not ( ) &lt; &lt;= &gt; &gt;= = != ms s min %</code>
        </p>
      </details>
    </fieldset>
  )
}

/** Translates the name of a parameter such as `refuseMs(marathon)`. */
export function parameterText(t: Say<TextsOf<'sweep'>>, parameter: string, apps: readonly string[]): string {
  const [, setting, name] = /^([A-Za-z]+)(?:\((.+)\))?$/.exec(parameter) ?? []
  if (setting === 'latencyMs' || setting === 'losses' || setting === 'agents') return t(`parameter.${setting}`)
  if (setting === 'refuseMs') return name === undefined ? t('parameter.refuseMs') : t('parameter.refuseMsOf', { name })
  return setting === 'instances' ? t('parameter.instances', { name: appText(t, name ?? '', apps) }) : parameter
}

interface RowProps {
  readonly parameter: ParameterDraft
  readonly choices: DraftForm['choices']
  /** Null removes the row. */
  readonly change: (parameter: ParameterDraft | null) => void
}

/** Value of the option with which the user types a JSON pointer instead of choosing a named parameter. */
const PATH_OPTION = ' path'
const EXAMPLE_PATH = { path: true, name: '/master/allocationIntervalMs' }

/** If `parameter.path` is true, `parameter.name` is a JSON pointer into the scenario. */
function ParameterRow({ parameter, choices: { parameters: names, apps }, change }: RowProps): ReactNode {
  const { t } = useWords('sweep')
  const fieldProps = fieldPropsFactory(parameter, (part) => change({ ...parameter, ...part }))
  const displayName = parameter.path ? parameter.name || t('parameter.path') : parameterText(t, parameter.name, apps)
  return (
    <li>
      <FieldRow>
        <SelectField
          size="wide"
          label={t('parameter')}
          value={parameter.path ? PATH_OPTION : parameter.name}
          options={[...names, PATH_OPTION]}
          nameOf={(name) => (name === PATH_OPTION ? t('parameter.path') : parameterText(t, name, apps))}
          onChange={(name) => change(name === PATH_OPTION ? { ...parameter, ...EXAMPLE_PATH } : parameterNamed(name))}
        />
        {parameter.path ? <TextField size="wide" label={t('path')} {...fieldProps('name')} /> : null}
        <TextField {...NUMERIC_PROPS} label={t('from')} {...fieldProps('from')} />
        <TextField {...NUMERIC_PROPS} label={t('to')} {...fieldProps('to')} />
        <IconButton icon="cross" label={t('removeParameter', { name: displayName })} onClick={() => change(null)} />
      </FieldRow>
    </li>
  )
}

export function SearchSpaceFields({ draft, choices, errors, change }: FieldsProps): ReactNode {
  const { t } = useWords('sweep')
  const { parameters } = draft
  const add = (): void => change({ parameters: [...parameters, nextParameter(choices.parameters, parameters)] })
  const setParameter = (i: number, parameter: ParameterDraft | null): void =>
    change({ parameters: parameter ? parameters.with(i, parameter) : parameters.toSpliced(i, 1) })
  return (
    <>
      <fieldset className={styles.part}>
        <legend>{t('seeds')}</legend>
        <FieldRow>
          <TextField {...NUMERIC_PROPS} label={t('from')} value={draft.from} onChange={(from) => change({ from })} />
          <TextField {...NUMERIC_PROPS} label={t('to')} value={draft.to} onChange={(to) => change({ to })} />
        </FieldRow>
        {errors.seeds ? (
          <p className="error-bar" role="alert">
            {t('error.seeds', { most: MAX_RUNS })}
          </p>
        ) : null}
      </fieldset>
      <fieldset className={styles.part}>
        <legend>{t('parameters')}</legend>
        {parameters.length === 0 ? <p className="muted">{t('noParameters')}</p> : null}
        <ul className="stack">
          {parameters.map((row, i) => (
            <ParameterRow key={i} parameter={row} choices={choices} change={(next) => setParameter(i, next)} />
          ))}
        </ul>
        {errors.vary ? (
          <div className="error-bar" role="alert">
            <FieldError text={parametersExpression(draft)} issue={errors.vary} />
          </div>
        ) : null}
        {parameters.length < MAX_PARAMETERS ? <Button onClick={add}>{t('addParameter')}</Button> : null}
      </fieldset>
    </>
  )
}
