/** The settings of a run that differ from the defaults: by What if's names, or else by their keys. */
import { fieldOf } from '#base/json.ts'
import { changedValues } from '#views/compare/edits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { SettingTarget } from '#model/settings/types.ts'
import { valueText, type WhatIfWords } from './wording.ts'

const MAX_APPS = 20
const IDS = (Object.keys(SETTINGS) as SettingId[]).filter((id) => id !== 'cpus' && id !== 'mem')

function targetsOf({ frameworks, actions = [] }: ScenarioDocument): readonly SettingTarget[] {
  const apps = actions.filter((action) => action.do === 'submitApp').slice(0, MAX_APPS)
  return [
    ...frameworks.map(({ id }) => ({ framework: id })),
    ...apps.map(({ framework, app }) => ({ framework, workload: { kind: 'app' as const, id: String(app['id']) } })),
  ]
}

export function changedSettings(words: WhatIfWords, document: ScenarioDocument): readonly string[] {
  const named: string[] = []
  let rest = document
  for (const target of targetsOf(document))
    for (const id of IDS) {
      const place = SETTINGS[id].place(rest, target)
      const usual = place?.defaults[0]?.value ?? null
      if (!place || place.value === usual) continue
      const remark =
        target.workload?.id ?? words.with('reader').t('setup.default', { value: valueText(words, id, usual) })
      named.push(`${words.t(`option.${id}`)}: ${valueText(words, id, place.value)} (${remark})`)
      if (!target.workload) rest = place.withValue(usual)
    }
  const { master, network, roles, frameworks, agents } = minimalDocument(rest)
  const flags = Object.fromEntries([...frameworks, ...agents].map((one) => [one.id, fieldOf(one, 'flags')]))
  const others = changedValues({}, { master, network, roles, ...flags }).filter(({ name }) => name)
  return [
    ...named,
    ...others.map(({ name, right }) => (typeof right === 'object' ? name : `${name}: ${String(right)}`)),
  ]
}
