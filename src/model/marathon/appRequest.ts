/** Reads and writes the parts of a scenario action that requests a change of one app or pod. */
import { asObject, fieldOf, type Fields, memberAt } from '#base/json.ts'
import { canonicalPath } from './ids.ts'
import { podOfAction } from './podDocument.ts'

/** The whole or partial definition that an action sends, or null. */
export function definitionOfAction(action: object): Fields | null {
  return asObject(fieldOf(action, 'app')) ?? podOfAction(action)
}

/** The id of the app or pod that an action is about, or null. */
export function appIdOfAction(action: object): string | null {
  const idInPath = /^\/v2\/pods(\/.+)/.exec(String(fieldOf(action, 'path')))?.[1]
  const id = idInPath ?? definitionOfAction(action)?.['id'] ?? fieldOf(action, 'app')
  return typeof id === 'string' ? canonicalPath(id) : null
}

/** Only `destroyApp` is forced by default. A raw HTTP request, as for a pod, takes `?force=true`. */
export function isForced(action: object): boolean {
  if (fieldOf(action, 'do') === 'request') return memberAt(action, ['query', 'force']) === 'true'
  return Boolean(fieldOf(action, 'force') ?? fieldOf(action, 'do') === 'destroyApp')
}

export function withForce<Request extends object>(action: Request, force: boolean): Request {
  if (isForced(action) === force) return action
  if (fieldOf(action, 'do') !== 'request') return { ...action, force }
  return { ...action, query: { ...asObject(fieldOf(action, 'query')), force: String(force) } }
}
