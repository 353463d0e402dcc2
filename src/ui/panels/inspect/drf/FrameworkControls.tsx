/** Steppers for a framework's task size, number of tasks, weight and quota. Each change reruns the scenario at once. */
import { type Setting, settingsOf, withSetting } from '#derive/drf/settings.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useId, useState } from 'react'
import { useApp, useBranch } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './drf.module.css'
import { editScenario } from './editScenario.ts'
import { useDrfWords } from './useDrfWords.ts'

/** Values that the buttons step through below the first whole step; null is "none". */
const STEPS: Readonly<Record<Setting, { readonly small: readonly (number | null)[]; readonly step: number }>> = {
  cpus: { small: [0.1, 0.25, 0.5], step: 1 },
  mem: { small: [32, 64, 128, 256, 512], step: 1024 },
  count: { small: [], step: 1 },
  weight: { small: [0.25, 0.5], step: 1 },
  guarantee: { small: [null], step: 1 },
  limit: { small: [null], step: 1 },
}

/** The next value up or down; undefined at the lower end. */
function stepped(setting: Setting, value: number | null, direction: 1 | -1): number | null | undefined {
  const { small, step } = STEPS[setting]
  const now = value ?? -1
  if (direction === 1) return small.find((one) => (one ?? -1) > now) ?? (Math.floor(Math.max(0, now) / step) + 1) * step
  return now > step ? (Math.ceil(now / step) - 1) * step : small.findLast((one) => (one ?? -1) < now)
}

interface StepperProps {
  readonly setting: Setting
  readonly value: number | null
  readonly onChange: (value: number | null) => void
}

function Stepper({ setting, value, onChange }: StepperProps): ReactNode {
  const { t } = useDrfWords()
  const id = useId()
  const [typed, setTyped] = useState<string | null>(null)
  const label = t(`set.${setting}`)
  const isOptional = setting === 'guarantee' || setting === 'limit'
  const parse = (text: string): number | null | undefined => {
    if (text.trim() === '') return isOptional ? null : undefined
    const number = Number(text.replace(',', '.'))
    return Number.isFinite(number) && number > 0 && (setting !== 'count' || Number.isInteger(number))
      ? number
      : undefined
  }
  const change = (next: number | null | undefined, text: string | null): void => {
    setTyped(text)
    if (next !== undefined && next !== value) onChange(next)
  }
  const lower = stepped(setting, value, -1)
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <span className={styles.stepper}>
        <button
          type="button"
          aria-label={t('set.less', { label })}
          aria-disabled={lower === undefined}
          onClick={() => change(lower, null)}
        >
          −
        </button>
        <input
          id={id}
          inputMode="decimal"
          autoComplete="off"
          value={typed ?? value ?? ''}
          placeholder={isOptional ? t('set.none') : ''}
          aria-invalid={typed !== null && parse(typed) === undefined}
          onChange={({ target }) => change(parse(target.value), target.value)}
          onBlur={() => setTyped(null)}
        />
        <button
          type="button"
          aria-label={t('set.more', { label })}
          onClick={() => change(stepped(setting, value, 1), null)}
        >
          +
        </button>
      </span>
    </>
  )
}

export function FrameworkControls({ spec }: { readonly spec: FrameworkSpec }): ReactNode {
  const app = useApp()
  const words = useDrfWords()
  const settings = settingsOf(
    useBranch(({ scenario }) => scenario),
    spec,
  )
  const stepper = (setting: Setting): ReactNode => {
    const value = settings[setting]
    const onChange = (next: number | null): void => {
      const { document, scenario } = currentBranch(app.store.getState())
      editScenario(app, words, withSetting(document, scenario, { spec, setting, value: next }))
    }
    return value === undefined ? null : <Stepper key={setting} setting={setting} value={value} onChange={onChange} />
  }
  const [role = '*'] = spec.roles
  const [hasQuota] = useState(typeof (settings.guarantee ?? settings.limit) === 'number')
  return (
    <fieldset className={styles.controls} aria-label={words.t('set.title', { name: frameworkName(spec.id) })}>
      <div>{(['cpus', 'mem', 'count', 'weight'] as const).map(stepper)}</div>
      {settings.limit === undefined ? null : (
        <details open={hasQuota}>
          <summary>{words.t('set.quota', { role })}</summary>
          <div>{(['guarantee', 'limit'] as const).map(stepper)}</div>
        </details>
      )}
    </fieldset>
  )
}

const MAX_LISTED = 8

/** The controls of the frameworks, for a sheet, where their list is in another tab. */
export function AllControls(): ReactNode {
  const { t } = useDrfWords()
  const frameworks = useBranch(({ scenario }) => scenario.frameworks)
  return (
    <div className={styles.all}>
      {frameworks.slice(0, MAX_LISTED).map((spec, n, all) => (
        <details key={spec.id} name="framework-controls" open={n === all.length - 1}>
          <summary>{t('set.title', { name: frameworkName(spec.id) })}</summary>
          <FrameworkControls spec={spec} />
        </details>
      ))}
    </div>
  )
}
