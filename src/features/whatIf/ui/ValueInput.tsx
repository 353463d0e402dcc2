/** The slider, and the field for any other value. */
import { inOrder, type Plan } from '#features/whatIf/narration/plan.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { Setting, SettingValue } from '#model/settings/types.ts'
import { useWords } from '#ui/widgets/context.ts'
import { type CSSProperties, type ReactNode, useId, useState } from 'react'
import styles from './whatIf.module.css'
import { valueText, type WhatIfWords } from './wording.ts'

/** The units in which values are typed. `scale` converts a typed number to the document's unit. */
const FIELD_UNITS: Partial<Record<Setting['unit'], { key: 'unit.s' | 'unit.mb' | 'percent'; scale: number }>> = {
  ms: { key: 'unit.s', scale: 1000 },
  seconds: { key: 'unit.s', scale: 1 },
  mem: { key: 'unit.mb', scale: 1 },
  share: { key: 'percent', scale: 0.01 },
}

const scaleOf = ({ unit }: Setting): number => FIELD_UNITS[unit]?.scale ?? 1

export function isAllowed({ range }: Setting, value: SettingValue): boolean {
  if (value === null) return Boolean(range.allowsNone)
  return value >= range.min && value <= range.max && (!range.isWhole || Number.isInteger(value))
}

/** Undefined if the setting cannot have the typed value. */
function parse(setting: Setting, { value: text, validity }: HTMLInputElement): SettingValue | undefined {
  const value = text === '' ? null : Number((Number(text) * scaleOf(setting)).toFixed(3))
  return !validity.badInput && isAllowed(setting, value) ? value : undefined
}

function rangeText({ t }: WhatIfWords, setting: Setting): string {
  const [{ min, max, isWhole }, scale] = [setting.range, scaleOf(setting)]
  return t(isWhole && scale === 1 ? 'range.whole' : 'range.any', { min: min / scale, max: max / scale })
}

interface ValueInputProps {
  readonly plan: Plan
  readonly value: SettingValue
  readonly onChange: (value: SettingValue) => void
}

export function ValueInput({ plan, value, onChange }: ValueInputProps): ReactNode {
  const words = useWords('whatIf')
  const { t } = words
  const errorId = useId()
  const setting = SETTINGS[plan.setting]
  const [draft, setDraft] = useState<{ readonly text: string; readonly isValid: boolean } | null>(null)
  // A typed value stays a stop, so that the scale does not change during the next drag.
  const [typed, setTyped] = useState(value)
  const stops = inOrder([...plan.stops, typed])
  const index = stops.indexOf(value)
  const textOf = (stop: SettingValue = null): string => valueText(words, plan.setting, stop)
  const slide = (position: number): void => {
    setDraft(null)
    onChange(stops[position - 1] ?? null)
  }
  const type = (field: HTMLInputElement): void => {
    const parsed = parse(setting, field)
    setDraft({ text: field.value, isValid: parsed !== undefined })
    if (parsed === undefined) return
    setTyped(parsed)
    onChange(parsed)
  }
  const unitKey = FIELD_UNITS[setting.unit]?.key
  return (
    <div className={styles.input} style={{ '--filled': index / (stops.length - 1) } as CSSProperties}>
      <input
        type="range"
        min={1}
        max={stops.length}
        value={index + 1}
        aria-label={t(`name.${plan.setting}`)}
        aria-valuetext={textOf(value)}
        onChange={({ target }) => slide(Number(target.value))}
      />
      <input
        type="number"
        step="any"
        value={draft?.text ?? (value === null ? '' : Number((value / scaleOf(setting)).toPrecision(15)))}
        placeholder={setting.range.allowsNone && t('none')}
        aria-label={t('value')}
        aria-invalid={draft?.isValid === false}
        aria-describedby={errorId}
        onChange={({ target }) => type(target)}
      />
      {unitKey ? (
        <span style={{ visibility: value === null ? 'hidden' : undefined }}>
          {unitKey === 'percent' ? '%' : t(unitKey, { n: '' })}
        </span>
      ) : null}
      <small aria-hidden>
        <span>{textOf(stops[0])}</span> <span>{textOf(stops.at(-1))}</span>
      </small>
      {draft?.isValid === false ? (
        <p id={errorId} role="alert" className="error-bar">
          {rangeText(words, setting)}
        </p>
      ) : null}
    </div>
  )
}
