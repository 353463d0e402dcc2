/**
 * Reads and writes the id of a workspace: a scenario with the user's changes, stored in this browser. Each history
 * entry holds that id. A scenario that is imported, live or too large for a link has it in the URL: `#/kept/ID`.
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
