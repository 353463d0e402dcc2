/** Says which keys stay that have no rule of their own: the fields that hold no text, and misspelt or misplaced ones. */
// The schemas of apps, groups and pods fill `MEMBER_NAMES`.
import '../../marathon/readPod.ts'
import { MEMBER_NAMES } from '../../marathon/reader.ts'
import { isNearMiss, keepIf, NAME, type ObjectRules, type TextRule } from '../rules.ts'

export function isKnownKey(key: string, siblings: ObjectRules): boolean {
  return MEMBER_NAMES.has(key) || isNearMiss(key, [...Object.keys(siblings), ...MEMBER_NAMES])
}

export const defaultKeyRule = (siblings: ObjectRules): TextRule => keepIf((key) => isKnownKey(key, siblings), NAME)

/** Cuts a list of fields at the first key that Marathon does not define: `cpus, env.PIN` becomes `cpus, env.…`. */
export function redactFieldNames(fields: string): string {
  const keys = fields.split(/(?<=\.|, )/)
  const index = keys.findIndex((key) => !MEMBER_NAMES.has(key.replace(/(?:\[\d+\])*(?:\.|, )?$/, '')))
  return index < 0 ? fields : `${keys.slice(0, index).join('')}…`
}
