/** Where the settings of the master, a framework and a role live in a document. */
import { fieldOf, memberAt, withMemberAt } from '#base/json.ts'
import { DCOS_FLAGS } from '../import/dcos.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { BATCH, MARATHON_FLAGS } from '../scenario/framework.ts'
import { MASTER } from '../scenario/master.ts'
import { ROLE } from '../scenario/table.ts'
import type { FlagSyntax } from './flagSyntax.ts'
import type { Place, PlaceFinder, SettingDefault, SettingValue } from './types.ts'

const asValue = (value: unknown): SettingValue => (typeof value === 'number' ? value : null)

function defaultsOf(of: SettingDefault['of'], value: unknown, onDcos?: unknown): readonly SettingDefault[] {
  const own = { of, value: asValue(value) }
  return onDcos === undefined ? [own] : [own, { of: 'DC/OS', value: asValue(onDcos) }]
}

function placeAt(
  document: ScenarioDocument,
  path: readonly (string | number)[],
  name: Pick<Place, 'key' | 'syntax'>,
  defaults: readonly SettingDefault[],
): Place {
  const value = asValue(memberAt(document, path) ?? defaults[0]?.value)
  return { ...name, value, defaults, withValue: (other) => withMemberAt(document, path, other) }
}

export function masterFlag(name: keyof typeof MASTER.keys, key: string, syntax: FlagSyntax): PlaceFinder {
  const defaults = defaultsOf('Mesos', MASTER.keys[name].default, fieldOf(DCOS_FLAGS.master, name))
  return (document) => placeAt(document, ['master', name], { key, syntax }, defaults)
}

function frameworkKey(
  kind: string,
  path: readonly string[],
  name: Pick<Place, 'key' | 'syntax'>,
  defaults: readonly SettingDefault[],
): PlaceFinder {
  return (document, target) => {
    const index = document.frameworks.findIndex((one) => one.id === target?.framework && one.kind === kind)
    return index < 0 ? null : placeAt(document, ['frameworks', index, ...path], name, defaults)
  }
}

export function marathonFlag(name: keyof typeof MARATHON_FLAGS.keys, key: string, syntax: FlagSyntax): PlaceFinder {
  const defaults = defaultsOf('Marathon', MARATHON_FLAGS.keys[name].default, fieldOf(DCOS_FLAGS.marathon, name))
  return frameworkKey('marathon', ['flags', name], { key, syntax }, defaults)
}

export function batchKey(name: keyof typeof BATCH.keys, key: string, syntax: FlagSyntax): PlaceFinder {
  return frameworkKey('batch', [name], { key, syntax }, defaultsOf('Mesos', BATCH.keys[name].default))
}

export const roleWeight: PlaceFinder = (document, { role, refused = [] } = {}) => {
  if (role === undefined) return null
  const last = [...(document.actions ?? []).entries()]
    .filter(([index, action]) => action.do === 'setWeight' && action.role === role && !refused.includes(index))
    .sort(([, a], [, b]) => a.atMs - b.atMs)
    .at(-1)
  const path = last ? ['actions', last[0], 'weight'] : ['roles', role, 'weight']
  return placeAt(document, path, { key: 'PUT /weights' }, defaultsOf('Mesos', ROLE.keys.weight.default))
}

/** The first of several places that the target has. */
export function anyOf(...finders: readonly PlaceFinder[]): PlaceFinder {
  return (document, target) => finders.reduce<Place | null>((found, find) => found ?? find(document, target), null)
}
