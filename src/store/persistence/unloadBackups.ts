/**
 * A closing page may not finish its asynchronous write to IndexedDB. So it copies its workspace (the user's scenario
 * and changes) to `localStorage`, and the next page that reads workspaces moves the copy to IndexedDB.
 */
import { asObject, asObjects, type Fields, parseOrUndefined, sameJson } from '#base/json.ts'
import { tryStorage } from './failure.ts'
import type { KeyValueStorage } from './storage.ts'
import type { LocalStorage } from './versioned.ts'
import { editionOf, entriesOf, parseWorkspace, type Workspace, WORKSPACE_VERSION } from './workspace.ts'
import { tombstoneKey } from './workspaceKeys.ts'
import { hashText } from '#base/rng.ts'

const KEY = 'mesoscope.leaving'

const hasSameWork = (stored: Workspace | null, backup: Workspace): boolean =>
  stored !== null && sameJson({ ...stored, edition: 0 }, { ...backup, edition: 0 })

export class UnloadBackups {
  private readonly storage: LocalStorage
  /** Id of this browser tab. */
  private readonly tab: string

  constructor(storage: LocalStorage, tab: string) {
    this.storage = storage
    this.tab = tab
  }

  /** Replaces this tab's backup of the workspace. Throws if it is too large for `localStorage`. */
  add(workspace: Workspace): void {
    const others = this.read().filter((backup) => !this.isOwn(backup, workspace.id))
    this.write([...others, { version: WORKSPACE_VERSION, tab: this.tab, ...workspace }])
  }

  /** Removes this tab's backup: the page was only hidden, and has since written its change. */
  remove(workspaceId: string): void {
    const all = this.read()
    const others = all.filter((backup) => !this.isOwn(backup, workspaceId))
    if (others.length < all.length) this.write(others)
  }

  removeOfAllTabs(workspaceId: string): void {
    this.write(this.read().filter((backup) => backup['id'] !== workspaceId))
  }

  /** Moves each backup into its workspace, or into a new one if another tab has changed that workspace. */
  async recoverInto(database: KeyValueStorage): Promise<void> {
    for (const backup of this.read()) {
      const workspace = parseWorkspace(backup, String(backup['id']))
      if (workspace) {
        // Tabs that the browser restores together all find the backup. So they must agree on the id of a fork.
        const forkId = `${hashText(JSON.stringify(backup)).toString(36)}-${workspace.savedAtMs.toString(36)}`
        const keys = [`workspace/${workspace.id}`, `workspace/${forkId}`, tombstoneKey(workspace.id)]
        await database.change(keys, ([stored, fork, tombstone]) => {
          const isRecovered = fork !== undefined || hasSameWork(parseWorkspace(stored, workspace.id), workspace)
          if (tombstone || isRecovered || !this.read().some((other) => sameJson(other, backup))) return {}
          // `edition` counts a workspace's saves, so an equal one means that no save has come between.
          const isUnchanged = stored === undefined || editionOf(stored) === workspace.edition
          const isChangedBySameTab = asObject(stored)?.['tab'] === backup['tab']
          const idAndEdition =
            isUnchanged || isChangedBySameTab
              ? { edition: editionOf(stored) + 1 }
              : { id: forkId, edition: 1, isFork: true }
          return entriesOf({ ...workspace, ...idAndEdition, tab: this.tab })
        })
      }
      // We read the list again, because another tab may have added a backup while we waited.
      this.write(this.read().filter((other) => !sameJson(other, backup)))
    }
  }

  private isOwn(backup: Fields, workspaceId: string): boolean {
    return backup['tab'] === this.tab && backup['id'] === workspaceId
  }

  private read(): readonly Fields[] {
    return asObjects(parseOrUndefined(tryStorage(() => this.storage.getItem(KEY)) ?? ''))
  }

  private write(backups: readonly Fields[]): void {
    if (backups.length === 0) this.storage.removeItem(KEY)
    else this.storage.setItem(KEY, JSON.stringify(backups))
  }
}
