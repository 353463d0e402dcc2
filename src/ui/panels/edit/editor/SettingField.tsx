import type { SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { SettingTarget } from '#model/settings/types.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { NumberField, useForm } from './Field.tsx'

/** An entry of the table of settings, if the target has it. An empty field restores the program's default. */
export function SettingField({ id, ...target }: SettingTarget & { readonly id: SettingId }): ReactNode {
  const { t, document } = useForm()
  const settingName = useWords('whatIf').t(`name.${id}`)
  const { place: findPlace, unit, range } = SETTINGS[id]
  const place = findPlace(document, target)
  if (!place) return null
  const name = target.isStaging ? t('whileStaging', { name: settingName }) : settingName
  const inSeconds = unit === 'ms'
  const key = place.syntax && place.value !== null ? place.syntax(place.key, place.value) : place.key
  return (
    <NumberField
      label={inSeconds ? t('inSeconds', { name }) : name}
      hint={range.allowsNone ? t('emptyIsNone', { key }) : key}
      value={place.value ?? undefined}
      inSeconds={inSeconds}
      wide
      edit={(value) => place.withValue(value ?? place.defaults[0]?.value ?? null)}
    />
  )
}
