/** Input with − and + buttons for one numeric setting of a framework, such as its weight. */
import type { Setting } from '#derive/drf/settings.ts'
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react'
import { Stepper } from '../../../widgets/Stepper.tsx'
import { useDrfWords } from './drfText.ts'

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
function nextValue(setting: Setting, value: number | null, direction: 1 | -1): number | null | undefined {
  const { small, step } = STEPS[setting]
  const now = value ?? -1
  if (direction === 1) return small.find((one) => (one ?? -1) > now) ?? (Math.floor(Math.max(0, now) / step) + 1) * step
  return now > step ? (Math.ceil(now / step) - 1) * step : small.findLast((one) => (one ?? -1) < now)
}

interface StepperProps {
  readonly setting: Setting
  readonly label: string
  readonly value: number | null
  readonly onChange: (value: number | null) => void
}

/** Several clicks or digits within this time make one change. */
const DEBOUNCE_MS = 600

/** Undefined if the text is no valid value. */
function parse(setting: Setting, text: string): number | null | undefined {
  if (text.trim() === '') return STEPS[setting].small.includes(null) ? null : undefined
  const number = Number(text.replace(',', '.'))
  const isValid = Number.isFinite(number) && number > 0 && (setting !== 'count' || Number.isInteger(number))
  return isValid ? number : undefined
}

export function SettingStepper({ setting, label, value, onChange }: StepperProps): ReactNode {
  const { t } = useDrfWords()
  const [typed, setTyped] = useState<string | null>(null)
  const entered = typed === null ? value : parse(setting, typed)
  const shown = entered === undefined ? value : entered
  const commit = (): void => {
    if (shown !== value) onChange(shown)
    setTyped(null)
  }
  // A text such as ``, `0`, `1.` or `1.0` is still being typed: it must end in 1 to 9, or be a positive integer.
  const commitIfComplete = useEffectEvent(
    () => entered !== undefined && /[1-9]$|^[1-9]\d*$/.test(typed ?? '') && commit(),
  )
  useEffect(() => {
    const timer = setTimeout(commitIfComplete, DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [typed])
  const onStep = (by: 1 | -1): void => {
    const next = nextValue(setting, shown, by)
    if (next !== undefined) setTyped(next === null ? null : String(next))
    if (next === null && value !== null) onChange(null)
  }
  return (
    <Stepper
      label={label}
      value={typed ?? value ?? ''}
      onChange={setTyped}
      steps={{ less: t('set.less', { label }), more: t('set.more', { label }), onStep }}
      placeholder={parse(setting, '') === null ? t('set.none') : ''}
      aria-invalid={entered === undefined}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
      onBlur={commit}
    />
  )
}
