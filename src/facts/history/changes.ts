/** Lists the fields that an update of an app changed, under the names that a user knows from the app's JSON. */
import { fieldOf, isPlainObject, sameJson } from '#base/json.ts'
import type { FieldChange } from '#model/trace/causes.ts'
import { BEHAVIOUR_VARIABLES } from '#model/process.ts'
import type { Version } from './types.ts'

export interface ChangedField {
  /** A member of the definition, `image`, or the name of an environment variable. */
  readonly name: string
  /** The old and the new value of a number. Other values may be secrets. */
  readonly values?: readonly [from: number, to: number]
}

function fieldsOf({ path, from, to }: FieldChange): readonly ChangedField[] {
  const [member = path, key] = path.split('.')
  if (path.endsWith('.image')) return [{ name: 'image' }]
  if (member === 'env') {
    // If the path is `env` rather than `env.PORT`, the whole environment was added or removed.
    const keys = key ? [key] : [from, to].flatMap((env) => (isPlainObject(env) ? Object.keys(env) : []))
    return (keys.length > 0 ? keys : [member]).map((name) => ({ name }))
  }
  const isNumber = key === undefined && typeof from === 'number' && typeof to === 'number'
  return [isNumber ? { name: member, values: [from, to] } : { name: member }]
}

export function changedFields({ changes }: Version): readonly ChangedField[] {
  return [...new Map(changes.flatMap(fieldsOf).map((field) => [field.name, field])).values()]
}

const PROGRAM_PATH = /^(?:cmd|args|env|fetch|uris)\b|\.image$/

/** Whether an update changes only what runs: the image, the command, its files or its environment. */
export function isUpgrade({ changes }: Version): boolean {
  return changes.length > 0 && changes.every(({ path }) => PROGRAM_PATH.test(path))
}

/** The check that a version never passes, if that, the checks and the upgrade strategy are all that has changed. */
export function simulatedFailureOf(version: Version): 'healthyAfter' | 'readyAfter' | undefined {
  if (changedFields(version).filter(({ name }) => !name.endsWith('Checks') && name !== 'upgradeStrategy').length > 1)
    return undefined
  return (['healthyAfter', 'readyAfter'] as const).find((key) => {
    const variable = BEHAVIOUR_VARIABLES[key]
    return version.changes.some(
      ({ path, to }) => (path.endsWith(`.${variable}`) ? to : fieldOf(to, variable)) === 'never',
    )
  })
}

export const isRollback = (version: Version | null | undefined): boolean =>
  version?.cause === 'rollback' || version?.restores !== undefined

/** Whether some changes undo exactly the update that made a version. */
export function undoesUpdate(changes: readonly FieldChange[], version: Version | undefined): boolean {
  if (version?.cause !== 'update' || isRollback(version) || changes.length === 0) return false
  const isUndone = (old: FieldChange): boolean =>
    changes.some(({ path, from, to }) => sameJson([path, from, to], [old.path, old.to, old.from]))
  return changes.length === version.changes.length && version.changes.every(isUndone)
}
