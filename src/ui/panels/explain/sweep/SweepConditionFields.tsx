/** Form for the condition that a search over many seeds looks for: a preset, or the user's `own` expression. */
import { SWEEP_TEXTS } from '#content/locales/features/sweep.ts'
import { MEASURE_SHAPES } from '#model/sweep/measures.ts'
import type { SyntaxIssue } from '#model/sweep/grammar.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { FieldRow, SelectField, TextField } from '../../../widgets/Field.tsx'
import { fieldPropsFactory } from '../../../widgets/useDraft.ts'
import { chosenState, type DraftForm, findOptionText, KINDS } from './draft.ts'
import styles from './sweep.module.css'
import { FieldError } from './FieldError.tsx'

const STATES = [
  'TASK_STAGING',
  'TASK_STARTING',
  'TASK_RUNNING',
  'TASK_KILLING',
  'TASK_FINISHED',
  'TASK_FAILED',
  'TASK_KILLED',
  'TASK_ERROR',
  'TASK_LOST',
  'TASK_DROPPED',
  'TASK_UNREACHABLE',
  'TASK_GONE',
] as const

export const NUMERIC = { size: 'narrow', inputMode: 'decimal' } as const

function ConditionArguments({ draft, choices, change }: DraftForm): ReactNode {
  const { t } = useWords(SWEEP_TEXTS)
  const field = fieldPropsFactory(draft, change)
  switch (draft.kind) {
    case 'waits':
      return (
        <>
          <SelectField label={t('app')} {...field('app')} options={choices.apps} />
          <TextField {...NUMERIC} label={t('seconds')} {...field('seconds')} />
        </>
      )
    case 'share': {
      const frameworks = { options: ['', ...choices.frameworks], nameOf: (one: string) => one || t('anyFramework') }
      return (
        <>
          <SelectField label={t('role')} {...field('role')} options={choices.roles} />
          <SelectField label={t('framework')} {...field('framework')} {...frameworks} />
          <TextField {...NUMERIC} label={t('percent')} {...field('percent')} />
        </>
      )
    }
    case 'lostStatus':
    case 'task': {
      const states: readonly string[] = draft.kind === 'task' ? STATES : ['', ...STATES]
      return (
        <SelectField
          label={t('state')}
          {...field('state')}
          value={chosenState(draft)}
          options={states}
          nameOf={(one) => one || t('anyState')}
        />
      )
    }
    default:
      return null
  }
}

export function SweepConditionFields({
  draft,
  choices,
  issue,
  change,
}: DraftForm & { readonly issue: SyntaxIssue | null }): ReactNode {
  const { t } = useWords(SWEEP_TEXTS)

  const expression = findOptionText(draft)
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
