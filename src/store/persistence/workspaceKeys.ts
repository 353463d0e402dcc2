import { tryStorage } from './failure.ts'
import type { LocalStorage } from './versioned.ts'

/** Key in `localStorage` that is set if there are stored workspaces. */
export const HAS_WORKSPACES_KEY = 'mesoscope.kept'
/** Legacy key, under which an earlier release stored its single workspace. It is read, never written. */
export const LEGACY_WORKSPACE_KEY = 'mesoscope.branches'

/** Key in IndexedDB that is set once the user has deleted a workspace, so that nothing stores it again. */
export const tombstoneKey = (id: string): string => `forgotten/${id}`

/** `storage` is a function, because a browser that denies storage throws on the access to `localStorage` itself. */
export function mayHaveWorkspaces(storage: () => LocalStorage): boolean {
  return [HAS_WORKSPACES_KEY, LEGACY_WORKSPACE_KEY].some((key) => tryStorage(() => storage().getItem(key)))
}
