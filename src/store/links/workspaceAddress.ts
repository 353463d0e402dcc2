/**
 * Addresses that are valid only in this browser. History entries store the id of their workspace; a scenario that is
 * private or too large for a link is addressed by its workspace: `#/kept/ID`.
 */
import { isPlainObject } from '#base/json.ts'

const ID = /^[\w-]{1,40}$/

export function workspaceFragment(workspace: string): string {
  return `#/kept/${workspace}`
}

/** The workspace id in a fragment, or null. */
export function workspaceIdInFragment(fragment: string): string | null {
  const id = /^#?\/?kept\/([^/?#]*)(?:\?[^#]*)?$/.exec(fragment)?.[1]
  return id !== undefined && ID.test(id) ? id : null
}

/** The workspace id in the state of a history entry, or null. */
export function workspaceIdInHistory(state: unknown): string | null {
  const id = isPlainObject(state) ? state['workspace'] : null
  return typeof id === 'string' && ID.test(id) ? id : null
}
