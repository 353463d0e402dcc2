import type { Fields } from '#base/json.ts'
import { EMPTY_CLUSTER, parseApp } from './answer.ts'
import { appJson } from './write.ts'

/** The app as Marathon prints it after `replacement` has replaced `stored`; null if that is not valid by itself. */
export function replacedDefinition(stored: Fields, replacement: Fields): Fields | null {
  const parsed = parseApp(replacement, { ...EMPTY_CLUSTER, defaultRole: String(stored['role']) })
  return parsed.ok ? { ...appJson(parsed.value), version: stored['version'], versionInfo: stored['versionInfo'] } : null
}
