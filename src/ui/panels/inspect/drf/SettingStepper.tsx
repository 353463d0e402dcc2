/** Input with − and + buttons for one numeric setting of a framework, such as its weight. */
import type { Setting } from '#facts/drf/settings.ts'
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { Stepper } from '../../../widgets/Stepper.tsx'
import { useListener } from '../../../widgets/useListener.ts'
import styles from './drf.module.css'
import { useDrfWords } from './drfText.ts'

/** The buttons step through the `small` values, then through multiples of `step`: 0.1, 0.25, 0.5, 1, 2, 3… CPUs. */
const STEPS: Readonly<Record<Setting, { readonly small: readonly number[]; readonly step: number }>> = {
  cpus: { small: [0.1, 0.25, 0.5], step: 1 },
  mem: { small: [32, 64, 128, 256, 512], step: 1024 },
  count: { small: [], step: 1 },
  weight: { small: [0.25, 0.5], step: 1 },
  guarantee: { small: [], step: 1 },
  limit: { small: [], step: 1 },
}

/** A quota can be unset: its value is then null, and its field is empty. */
const isOptional = (setting: Setting): boolean => setting === 'guarantee' || setting === 'limit'

function stepUp(setting: Setting, value: number): number {
  const { small, step } = STEPS[setting]
  return small.find((preset) => preset > value) ?? (Math.floor(value / step) + 1) * step
}

/** Undefined if there is no lower step. */
function stepDown(setting: Setting, value: number): number | undefined {
  const { small, step } = STEPS[setting]
  return value > step ? (Math.ceil(value / step) - 1) * step : small.findLast((preset) => preset < value)
}

interface StepperProps {
  readonly setting: Setting
  readonly label: string
  readonly value: number | null
  readonly onChange: (value: number | null) => void
}

/** Several clicks or digits within this time make one change. */
const DEBOUNCE_MS = 600

const parse = (text: string): number | null => (text.trim() === '' ? null : Number(text.replace(',', '.')))

function isValid(setting: Setting, value: number | null): boolean {
  if (value === null) return isOptional(setting)
  return value > 0 && (setting === 'count' ? Number.isInteger(value) : Number.isFinite(value))
}

/** True for a positive integer or a last digit of 1 to 9. `0`, `1.` and `1.0` are probably still being typed. */
const looksComplete = (text: string): boolean => /[1-9]$|^[1-9]\d*$/.test(text)

export function SettingStepper({ setting, label, value, onChange }: StepperProps): ReactNode {
  const { t } = useDrfWords()
  // The field's text while it has a change that is not committed.
  const [draft, setDraft] = useState<string>()
  const hasValidDraft = draft !== undefined && isValid(setting, parse(draft))
  const pendingValue = hasValidDraft ? parse(draft) : value
  const [refusedText, setRefusedText] = useState<string>()
  const commit = (next: number | null): void => {
    if (next !== value) onChange(next)
    setDraft(undefined)
  }
  const finish = (): void => (draft === undefined || hasValidDraft ? commit(pendingValue) : setRefusedText(draft))
  const commitIfComplete = useEffectEvent(() => hasValidDraft && looksComplete(draft) && commit(pendingValue))
  useEffect(() => {
    const timer = setTimeout(commitIfComplete, DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [draft])
  // A click elsewhere may close the panel or move the cursor before the delay has passed.
  const input = useRef<HTMLInputElement>(null)
  useListener(document, 'pointerdown', ({ target }) => {
    if (hasValidDraft && !input.current?.parentElement?.contains(target as Node)) commit(pendingValue)
  })
  const onStep = (by: 1 | -1): void => {
    const next = by === 1 ? stepUp(setting, pendingValue ?? 0) : stepDown(setting, pendingValue ?? 0)
    if (next !== undefined) setDraft(String(next))
    else if (isOptional(setting)) commit(null) // At once, because an empty draft never looks complete.
  }
  return (
    <>
      <Stepper
        ref={input}
        label={label}
        value={draft ?? value ?? ''}
        onChange={setDraft}
        steps={{ less: t('set.less', { label }), more: t('set.more', { label }), onStep }}
        placeholder={isOptional(setting) ? t('set.none') : ''}
        aria-invalid={draft !== undefined && !hasValidDraft}
        onKeyDown={(event) => {
          if (event.key === 'Enter') finish()
          if (event.key !== 'Escape' || draft === undefined) return
          event.stopPropagation()
          setDraft(undefined)
        }}
        onBlur={finish}
      />
      {draft !== undefined && draft === refusedText ? (
        <p className={styles.refusal} role="alert">
          {t(setting === 'count' ? 'set.notACount' : 'set.notANumber')}
        </p>
      ) : null}
    </>
  )
}
