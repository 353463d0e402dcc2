/**
 * An earlier release kept a single workspace (a scenario with the user's edits) in `localStorage`. This file copies it
 * to IndexedDB (`entryStorage`), where `workspaceStore.ts` finds it. The old entry stays, in case of a rollback.
 */
import { parseOrUndefined } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import { tryStorage } from './failure.ts'
import { withLegacyStoryboards } from './legacyStoryboards.ts'
import { LEGACY_WORKSPACE_KEY, tombstoneKey } from './workspaceKeys.ts'
import { backUpUnreadable } from './versioned.ts'
import { entriesOf, isFromNewerVersion, parseWorkspace, type Workspace } from './workspace.ts'
import type { WorkspaceStoreOptions } from './workspaceStore.ts'

/** The copy's id is this prefix and a hash of the old entry, so that a changed entry is copied again. */
const ID_PREFIX = 'v1-'

/** Runs at every page load. Writes nothing if the copy exists already, or if the user has deleted it. */
export async function migrateLegacyWorkspace(
  { storage, entryStorage, nowMs, reportProblem }: WorkspaceStoreOptions,
  onWriteFailed: (workspace: Workspace) => void,
): Promise<void> {
  const text = tryStorage(() => storage.getItem(LEGACY_WORKSPACE_KEY)) ?? null
  if (text === null) return
  const id = `${ID_PREFIX}${hashText(text).toString(36)}`
  const value = parseOrUndefined(text)
  const parsed = parseWorkspace(value, id)
  if (!parsed) {
    if (isFromNewerVersion(value)) return
    const isBackedUp = tryStorage(() => backUpUnreadable(storage, LEGACY_WORKSPACE_KEY, text))
    if (isBackedUp) reportProblem('aside', 1) // Tells the user that one unreadable entry was set aside.
    return
  }
  const workspace = withLegacyStoryboards(parsed, storage)
  const entries = entriesOf({ ...workspace, savedAtMs: nowMs() })
  await entryStorage
    .change([`workspace/${id}`, tombstoneKey(id)], ([stored, tombstone]) => (stored || tombstone ? {} : entries))
    .catch(() => onWriteFailed(workspace))
}
