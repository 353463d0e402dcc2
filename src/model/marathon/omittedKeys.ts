/** An update keeps the keys that it omits. That surprises a user who deletes one and sends the whole definition again. */
import { fieldOf } from '#base/json.ts'

/** The lists and maps of an app that are empty by default. */
const KEYS = ['env', 'labels', 'constraints', 'healthChecks', 'readinessChecks', 'dependencies', 'secrets', 'fetch']

/** Empty for an update that is meant to be partial: it has only what it changes. */
export function omittedKeys(before: unknown, update: unknown): readonly string[] {
  const isSent = (key: string): boolean => Boolean(fieldOf(update, key)) || (key === 'fetch' && isSent('uris'))
  const repeatsValue = ['cmd', 'cpus', 'mem'].some(
    (key) => isSent(key) && fieldOf(update, key) === fieldOf(before, key),
  )
  if (!repeatsValue || !['cmd', 'args', 'container'].some(isSent)) return []
  return KEYS.filter((key) => !isSent(key) && Object.keys(fieldOf(before, key) ?? {}).length > 0)
}
