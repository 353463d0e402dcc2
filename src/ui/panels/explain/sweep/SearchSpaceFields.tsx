/** Form for the runs to search: the seeds, and the scenario values that vary. */
import { SWEEP_TEXTS } from '#content/locales/features/sweep.ts'
import { MAX_PARAMETERS } from '#model/sweep/parameters.ts'
import type { SyntaxIssue } from '#model/sweep/grammar.ts'
import type { Say } from '#content/locales/words.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { FieldRow, SelectField, TextField } from '../../../widgets/Field.tsx'
import { fieldPropsFactory } from '../../../widgets/useDraft.ts'
import { type DraftForm, type ParameterDraft, parameterNamed, nextParameter, varyOptionText } from './draft.ts'
import { MAX_RUNS } from './sweepSearch.ts'
import styles from './sweep.module.css'
import { FieldError } from './FieldError.tsx'
import { NUMERIC } from './SweepConditionFields.tsx'

interface SearchSpaceProps extends DraftForm {
  readonly issue: SyntaxIssue | null
  readonly badSeeds: boolean
}

/** Translates the name of a varied value such as `refuseMs(marathon)`. */
function parameterText(say: Say<typeof SWEEP_TEXTS.en>, parameter: string): string {
  const [, word, name] = /^([A-Za-z]+)(?:\((.+)\))?$/.exec(parameter) ?? []
  if (word === 'latencyMs' || word === 'losses' || word === 'agents') return say(`parameter.${word}`)
  if (word === 'refuseMs') return name === undefined ? say('parameter.refuseMs') : say('parameter.refuseMsOf', { name })
  return word === 'instances' ? say('parameter.instances', { name: name ?? '' }) : parameter
}

interface RowProps {
  readonly parameter: ParameterDraft
  readonly names: readonly string[]
  readonly change: (parameter: ParameterDraft | null) => void
}

/** Value of the option with which the user types a JSON pointer instead of choosing a named parameter. */
const PATH = ' path'

function Row({ parameter, names, change }: RowProps): ReactNode {
  const say = useWords(SWEEP_TEXTS).t
  const field = fieldPropsFactory(parameter, (part) => change({ ...parameter, ...part }))
  const displayName = parameter.path ? parameter.name || say('parameter.path') : parameterText(say, parameter.name)
  return (
    <li>
      <FieldRow>
        <SelectField
          size="wide"
          label={say('parameter')}
          value={parameter.path ? PATH : parameter.name}
          options={[...names, PATH]}
          nameOf={(name) => (name === PATH ? say('parameter.path') : parameterText(say, name))}
          onChange={(name) =>
            change(
              name === PATH ? { ...parameter, path: true, name: '/master/allocationIntervalMs' } : parameterNamed(name),
            )
          }
        />
        {parameter.path ? <TextField size="wide" label={say('path')} {...field('name')} /> : null}
        <TextField {...NUMERIC} label={say('from')} {...field('from')} />
        <TextField {...NUMERIC} label={say('to')} {...field('to')} />
        <IconButton icon="cross" label={say('removeParameter', { name: displayName })} onClick={() => change(null)} />
      </FieldRow>
    </li>
  )
}

export function SearchSpaceFields({ draft, choices, issue, badSeeds, change }: SearchSpaceProps): ReactNode {
  const { t } = useWords(SWEEP_TEXTS)

  const { parameters } = draft
  const setParameter = (n: number, parameter: ParameterDraft | null): void =>
    change({ parameters: parameters.flatMap((one, k) => (k === n ? (parameter ?? []) : one)) })
  return (
    <>
      <fieldset className={styles.part}>
        <legend>{t('seeds')}</legend>
        <FieldRow>
          <TextField {...NUMERIC} label={t('from')} value={draft.from} onChange={(from) => change({ from })} />
          <TextField {...NUMERIC} label={t('to')} value={draft.to} onChange={(to) => change({ to })} />
        </FieldRow>
        {badSeeds ? (
          <p className="error-bar" role="alert">
            {t('error.seeds', { most: MAX_RUNS })}
          </p>
        ) : null}
      </fieldset>
      <fieldset className={styles.part}>
        <legend>{t('parameters')}</legend>
        {parameters.length === 0 ? <p className="muted">{t('noParameters')}</p> : null}
        <ul className="stack">
          {parameters.map((parameter, n) => (
            <Row key={n} parameter={parameter} names={choices.parameters} change={(next) => setParameter(n, next)} />
          ))}
        </ul>
        {issue ? (
          <div className="error-bar" role="alert">
            <FieldError text={varyOptionText(draft)} issue={issue} />
          </div>
        ) : null}
        {parameters.length < MAX_PARAMETERS ? (
          <Button
            onClick={() => change({ parameters: [...parameters, nextParameter(choices.parameters, parameters)] })}
          >
            {t('addParameter')}
          </Button>
        ) : null}
      </fieldset>
    </>
  )
}
