/** Form for the runs to search: the seeds, and the scenario values that vary. */
import { SWEEP_TEXTS } from '#content/locales/features/sweep.ts'
import { MAX_KNOBS } from '#model/sweep/knobs.ts'
import type { SyntaxIssue } from '#model/sweep/grammar.ts'
import type { Say } from '#content/locales/words.ts'
import type { ReactNode } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { FieldRow, SelectField, TextField } from '../../../widgets/Field.tsx'
import { binder } from '../../../widgets/useDraft.ts'
import { type DraftForm, type KnobDraft, knobNamed, nextKnob, varyOf } from './draft.ts'
import { MAX_RUNS } from './sweepSearch.ts'
import styles from './sweep.module.css'
import { FieldError } from './FieldError.tsx'
import { NUMERIC } from './What.tsx'

interface WhereProps extends DraftForm {
  readonly issue: SyntaxIssue | null
  readonly badSeeds: boolean
}

/** Translates the name of a varied value such as `refuseMs(marathon)`. */
function knobText(say: Say<typeof SWEEP_TEXTS.en>, knob: string): string {
  const [, word, name] = /^([A-Za-z]+)(?:\((.+)\))?$/.exec(knob) ?? []
  if (word === 'latencyMs' || word === 'losses' || word === 'agents') return say(`knob.${word}`)
  if (word === 'refuseMs') return name === undefined ? say('knob.refuseMs') : say('knob.refuseMsOf', { name })
  return word === 'instances' ? say('knob.instances', { name: name ?? '' }) : knob
}

interface RowProps {
  readonly knob: KnobDraft
  readonly names: readonly string[]
  readonly change: (knob: KnobDraft | null) => void
}

const PATH = ' path'

function Row({ knob, names, change }: RowProps): ReactNode {
  const say = useWords(SWEEP_TEXTS).t
  const field = binder(knob, (part) => change({ ...knob, ...part }))
  const called = knob.path ? knob.name || say('knob.path') : knobText(say, knob.name)
  return (
    <li>
      <FieldRow>
        <SelectField
          size="wide"
          label={say('knob')}
          value={knob.path ? PATH : knob.name}
          options={[...names, PATH]}
          nameOf={(name) => (name === PATH ? say('knob.path') : knobText(say, name))}
          onChange={(name) =>
            change(name === PATH ? { ...knob, path: true, name: '/master/allocationIntervalMs' } : knobNamed(name))
          }
        />
        {knob.path ? <TextField size="wide" label={say('path')} {...field('name')} /> : null}
        <TextField {...NUMERIC} label={say('from')} {...field('from')} />
        <TextField {...NUMERIC} label={say('to')} {...field('to')} />
        <IconButton icon="cross" label={say('removeKnob', { name: called })} onClick={() => change(null)} />
      </FieldRow>
    </li>
  )
}

export function Where({ draft, choices, issue, badSeeds, change }: WhereProps): ReactNode {
  const { t } = useWords(SWEEP_TEXTS)

  const { knobs } = draft
  const setKnob = (n: number, knob: KnobDraft | null): void =>
    change({ knobs: knobs.flatMap((one, k) => (k === n ? (knob ?? []) : one)) })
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
        <legend>{t('knobs')}</legend>
        {knobs.length === 0 ? <p className={styles.note}>{t('noKnobs')}</p> : null}
        <ul className={styles.knobs}>
          {knobs.map((knob, n) => (
            <Row key={n} knob={knob} names={choices.knobs} change={(next) => setKnob(n, next)} />
          ))}
        </ul>
        {issue ? (
          <div className="error-bar" role="alert">
            <FieldError text={varyOf(draft)} issue={issue} />
          </div>
        ) : null}
        {knobs.length < MAX_KNOBS ? (
          <Button onClick={() => change({ knobs: [...knobs, nextKnob(choices.knobs, knobs)] })}>{t('addKnob')}</Button>
        ) : null}
      </fieldset>
    </>
  )
}
