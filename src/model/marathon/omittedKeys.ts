/**
 * An update keeps the keys that it omits. That surprises a user who deletes one and sends the whole definition again.
 * Source: AppConversion.scala, appUpdateRamlReader.
 */
import { fieldOf, listOf, sameJson } from '#base/json.ts'
import { defaultUpgrade } from './normalise.ts'

/** The lists and maps of an app that an update removes by sending an empty one. */
export const EMPTIABLE_KEYS = [
  'env',
  'labels',
  'constraints',
  'healthChecks',
  'readinessChecks',
  'dependencies',
  'secrets',
  'fetch',
]
const KEYS = ['cmd', 'args', 'user', 'acceptedResourceRoles', 'upgradeStrategy', ...EMPTIABLE_KEYS]

/** Whether a definition has a value for the key other than the default. */
function isSet(definition: unknown, key: string): boolean {
  const value = fieldOf(definition, key)
  if (!value) return false
  if (key !== 'upgradeStrategy') return Object.keys(value).length > 0
  const volumes = listOf(fieldOf(definition, 'container'), 'volumes')
  return !sameJson(value, defaultUpgrade(volumes.some((one) => fieldOf(one, 'persistent') || fieldOf(one, 'external'))))
}

/** Empty for an update that is meant to be partial: it has only what it changes. */
export function omittedKeys(before: unknown, update: unknown): readonly string[] {
  const isSent = (key: string): boolean => Boolean(fieldOf(update, key)) || (key === 'fetch' && isSet(update, 'uris'))
  const repeatsValue = ['cmd', 'cpus', 'mem'].some(
    (key) => isSent(key) && fieldOf(update, key) === fieldOf(before, key),
  )
  if (!repeatsValue || !['cmd', 'args', 'container'].some(isSent)) return []
  return KEYS.filter((key) => !isSent(key) && isSet(before, key))
}

/** The kept key for which Marathon refuses an update that swaps `cmd` and `args`: an app cannot have both. */
export function conflictingKeys(before: unknown, update: unknown): readonly string[] {
  if (isSet(update, 'args') && !fieldOf(update, 'cmd') && isSet(before, 'cmd')) return ['cmd']
  return isSet(update, 'cmd') && !fieldOf(update, 'args') && isSet(before, 'args') ? ['args'] : []
}
