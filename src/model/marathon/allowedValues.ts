/** Finds out what Marathon allows in place of a refused value. Its response does not say, so we validate again. */
import { pathParts } from './pathParts.ts'
import { type ClusterView, readBody } from './answer.ts'
import { type Allowed, catchRejection, type MarathonError } from './errors.ts'
import { changeGroup } from './group.ts'
import { parseRunSpec } from './pod.ts'
import { appUpdateDocument } from './read.ts'

export interface AllowedValue extends Allowed {
  /** As in `healthChecks[0].protocol`. */
  readonly key: string
}

export const keyName = (keys: readonly string[]): string => keys.join('.').replaceAll(/\.(\d+)(?=\.|$)/g, '[$1]')

/** An app's update may omit its ports, so only its types and ranges can be checked without the app. */
export type DefinitionKind = 'group' | 'appUpdate' | 'appOrPod'

function errorOf(kind: DefinitionKind, document: unknown, cluster: ClusterView): MarathonError | null {
  const validate = {
    group: () => changeGroup(document, cluster),
    appUpdate: () => catchRejection(() => readBody(document, appUpdateDocument)),
    appOrPod: () => parseRunSpec(document, cluster),
  }
  const result = validate[kind]()
  return result.ok ? null : result.error
}

export function allowedValuesIn(
  kind: DefinitionKind,
  document: unknown,
  cluster: ClusterView,
): readonly AllowedValue[] {
  const byPath = errorOf(kind, document, cluster)?.allowed ?? {}
  return Object.entries(byPath).map(([path, allowed]) => ({ key: keyName(pathParts(path)), ...allowed }))
}
