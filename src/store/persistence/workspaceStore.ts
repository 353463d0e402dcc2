/**
 * Stores workspaces in IndexedDB, under the keys `workspace/ID` and `summary/ID`. A workspace is a scenario with the
 * user's variants of it (branches) and bookmarks. A `Session` is the page's live state, and `session.workspace` is the
 * id of the workspace that it shows.
 *
 * Three things could lose the user's work:
 * - Another tab. Each edit raises the workspace's `edition`. If two tabs open edition 3 and the first saves edition 4,
 *   then the second finds 4 instead of 3, and saves its version under a new id (a fork).
 * - A failed write. The workspace then stays in `failedWrites`, where reads find it, until a retry succeeds.
 * - Closing the page during a write. We then leave a backup in `localStorage`, which the next read recovers.
 *
 * A deleted workspace leaves a tombstone, which stops the writes of all tabs.
 *
 * A save that only moves the playback position is no edit. To tell the two apart, we compare snapshots (`UserWork`):
 * lists of all values that the user can edit.
 */
import { asObject } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { builtIn } from '../links/builtIn.ts'
import { sameDocument } from '../links/opening.ts'
import type { Session } from '../session/session.ts'
import { HAS_WORKSPACES_KEY, tombstoneKey } from './workspaceKeys.ts'
import type { KeyValueStorage, Puts } from './storage.ts'
import { isSameWork, isWorthKeeping, type UserWork, userWork } from './userWork.ts'
import { type StorageFailure, failureOf, tryStorage } from './failure.ts'
import { migrateLegacyWorkspace } from './legacyWorkspace.ts'
import { UnloadBackups } from './unloadBackups.ts'
import type { LocalStorage } from './versioned.ts'
import { editionOf, entriesOf, isFromNewerVersion, parseWorkspace, savedWork, type Workspace } from './workspace.ts'
import { inOrderOfRecency } from './runTitle.ts'
import { summaryOf, type WorkspaceSummary } from './summary.ts'
import { documentHash } from './documentHash.ts'

/** `unread`: some stored branches cannot be parsed. `aside`: an unreadable entry was set aside under a backup key. */
export type StorageProblem = StorageFailure | 'unread' | 'aside'

/** What this tab last read or wrote of a workspace. */
interface LastSeen {
  readonly edition: number
  /** Stored branches that this version cannot parse; they are written back unchanged. */
  readonly unread: readonly unknown[]
  readonly isFork: boolean | undefined
  /** Null between `open` and `recordOpenedState`, because a snapshot can only be taken of a session. */
  readonly snapshot: UserWork | null
}

function lastSeenOf({ edition, unread, isFork }: Workspace, snapshot: UserWork | null): LastSeen {
  return { edition, unread, isFork, snapshot }
}

interface PendingWrite {
  readonly workspace: Workspace
  readonly snapshot: UserWork
}

export interface WorkspaceStoreOptions {
  /** IndexedDB. Its `change(keys, update)` reads the keys and writes what `update` returns, in one transaction. */
  readonly entryStorage: KeyValueStorage
  /** `localStorage`, for the backups of closing pages and for the workspace of an earlier release. */
  readonly storage: LocalStorage
  readonly nowMs: () => number
  readonly freshId: () => string
  readonly reportProblem: (problem: StorageProblem, count?: number) => void
  /** Called when a save finds that the workspace has been deleted. */
  readonly onDeleted?: (id: string) => void
}

export class WorkspaceStore {
  /** Set by `autosave.ts`, which debounces its calls of `save`. Makes it save now, so that a read sees all edits. */
  flushBeforeRead: () => Promise<void> = async () => undefined
  /** Whether the browser has refused the latest attempt to list the workspaces. */
  private isBlocked = false
  private readonly lastSeen = new Map<string, LastSeen>()
  /** New ids of workspaces that were stored separately because another tab had changed them, by former id. */
  private readonly forkedIds = new Map<string, string>()
  /** Workspaces whose last write failed. */
  private readonly failedWrites = new Map<string, PendingWrite>()
  /** For each workspace, the snapshot that was last passed to `save` or backed up. */
  private readonly newestWork = new Map<string, UserWork>()
  /** The workspaces that this tab has deleted, for which storage may have refused a tombstone. */
  private readonly deletedIds = new Set<string>()
  private queueTail: Promise<unknown> = Promise.resolve()
  private readonly options: WorkspaceStoreOptions
  private readonly migration: Promise<void>
  /** Random id that distinguishes writes of this page from those of other tabs. */
  private readonly tabId: string
  private readonly unloadBackups: UnloadBackups

  constructor(options: WorkspaceStoreOptions) {
    this.options = options
    this.tabId = options.freshId()
    this.unloadBackups = new UnloadBackups(options.storage, this.tabId)
    this.migration = migrateLegacyWorkspace(options, (workspace) => {
      // The migrated workspace could not be written. No session has an empty snapshot, so its next save is an edit.
      this.failedWrites.set(workspace.id, { workspace, snapshot: [] })
    })
  }

  /** Whether the runs of the latest `list`, and further ones, outlast the page. */
  get isStoring(): boolean {
    return !this.isBlocked && this.hasSavedAll
  }

  /** Whether all saved workspaces were written successfully. */
  get hasSavedAll(): boolean {
    return this.failedWrites.size === 0
  }

  /** The id under which this tab saves a workspace: that of its latest fork, if it has one. */
  currentIdOf(id: string): string {
    const forkedId = this.forkedIds.get(id)
    return forkedId === undefined ? id : this.currentIdOf(forkedId)
  }

  /** Takes the first snapshot. The autosave calls this once the page has made a session from the result of `open`. */
  recordOpenedState(session: Session): void {
    const lastSeen = this.lastSeen.get(session.workspace)
    if (lastSeen?.snapshot === null) this.lastSeen.set(session.workspace, { ...lastSeen, snapshot: userWork(session) })
  }

  /** Resolves when the session is stored or storing has failed. Skips an unchanged built-in scenario, unless `always`. */
  save(session: Session, { always = false } = {}): Promise<void> {
    const snapshot = userWork(session)
    this.newestWork.set(this.currentIdOf(session.workspace), snapshot)
    return this.enqueue(async () => {
      const id = this.currentIdOf(session.workspace)
      if (!always && !this.lastSeen.has(id) && !isWorthKeeping(session)) return
      await this.commitOrKeepForRetry({ workspace: this.workspaceOf(id, session), snapshot })
    })
  }

  private workspaceOf(id: string, session: Session): Workspace {
    const { unread = [], edition = 0, isFork } = this.lastSeen.get(id) ?? {}
    return { id, edition, savedAtMs: this.options.nowMs(), unread, ...(isFork && { isFork }), ...savedWork(session) }
  }

  /** Copies an unwritten change to `localStorage` as the page closes, when asynchronous writes may not finish. */
  backUpOnUnload(session: Session): void {
    const id = this.currentIdOf(session.workspace)
    const snapshot = this.lastSeen.get(id)?.snapshot
    const isSaved = snapshot && isSameWork(snapshot, userWork(session))
    if (isSaved || !isWorthKeeping(session)) return
    this.newestWork.set(id, userWork(session))
    // The backup may be too large for `localStorage`. All that we can do then is hope that the normal write finishes.
    tryStorage(() => {
      this.unloadBackups.add(this.workspaceOf(id, session))
      this.markHasWorkspaces()
    })
  }

  /** The stored workspace with an id; null if this browser does not have it. */
  open(id: string): Promise<Workspace | null> {
    return this.readWhenUpToDate(async () => {
      const failed = this.failedWrites.get(id)
      const found = failed?.workspace ?? parseWorkspace(await this.readEntry(`workspace/${id}`), id)
      if (!found) return null
      this.forkedIds.delete(id) // The user has opened the original, so saves no longer go to its fork.
      if (!failed) this.lastSeen.set(id, lastSeenOf(found, null))
      if (found.unread.length > 0) this.options.reportProblem('unread', found.unread.length)
      return found
    })
  }

  /**
   * Opens the newest workspace that has `document` as a branch, and makes that branch the current one. The workspace
   * must have begun as the built-in scenario with the id `base`, or as none if that is null.
   */
  async find(document: ScenarioDocument, base: string | null): Promise<Workspace | null> {
    const hash = documentHash(document)
    const original = builtIn(base)
    // Whoever opens a built-in scenario does not mean the run of it that was once shared under a title.
    const skipsTitled = original !== undefined && sameDocument(original, document)
    const candidates = (await this.summaries())
      .filter((entry) => entry.base === base && entry.hashes.includes(hash))
      .filter((entry) => !skipsTitled || entry.runTitle === undefined)
    for (const { id } of candidates) {
      const found = await this.open(id)
      if (!found) continue
      const matching = found.branches.filter((branch) => sameDocument(branch.document, document))
      const current = matching.find((branch) => branch.id === found.current) ?? matching[0]
      if (current) return { ...found, current: current.id }
    }
    return null
  }

  /** Summaries of the workspaces that lists show, the user's latest first. */
  async list(): Promise<readonly WorkspaceSummary[]> {
    return (await this.summaries()).filter(({ isHidden }) => !isHidden)
  }

  private summaries(): Promise<readonly WorkspaceSummary[]> {
    return this.readWhenUpToDate(async () => {
      const listed = await this.options.entryStorage.list('summary/').catch(() => null)
      this.isBlocked = listed === null
      const saved = (listed ?? []) as readonly WorkspaceSummary[]
      await this.removeRepeatedVisits(saved)
      const unsaved = [...this.failedWrites.values()].map(({ workspace }) => summaryOf(workspace))
      const written = saved.filter(({ id }) => !this.failedWrites.has(id))
      const others = await Promise.all(
        written.map(async (summary) => ('isRedacted' in summary ? summary : this.completeSummary(summary))),
      )
      return inOrderOfRecency([...unsaved, ...others])
    })
  }

  /** Each visit to a built-in lesson stores a hidden run, of which only the newest can be continued. */
  private async removeRepeatedVisits(summaries: readonly WorkspaceSummary[]): Promise<void> {
    const hidden = summaries.filter(({ isHidden }) => isHidden)
    const repeated = hidden.filter(({ hashes, savedAtMs }) =>
      hidden.some((other) => other.hashes[0] === hashes[0] && other.savedAtMs > savedAtMs),
    )
    for (const { id } of repeated) {
      // Another tab may have changed it meanwhile. Without a tombstone, a tab that has it open can store it again.
      const removal = this.options.entryStorage.change([`summary/${id}`], ([summary]) =>
        asObject(summary)?.['isHidden'] ? { [`workspace/${id}`]: undefined, [`summary/${id}`]: undefined } : {},
      )
      await removal.catch(() => undefined)
    }
  }

  /** Rewrites the summary that an earlier release has stored with fewer keys. */
  private async completeSummary(summary: WorkspaceSummary): Promise<WorkspaceSummary> {
    const { id } = summary
    let completed = summary
    const writing = this.options.entryStorage.change([`workspace/${id}`], ([stored]) => {
      const workspace = parseWorkspace(stored, id)
      if (!workspace) return {}
      completed = summaryOf(workspace)
      return { [`summary/${id}`]: completed }
    })
    await writing.catch(() => undefined) // The next list tries again.
    return completed
  }

  /** Deletes a workspace at the user's request. Rejects if it is still stored. */
  forget(id: string): Promise<void> {
    return this.enqueue(async () => {
      const isOnlyInMemory = this.failedWrites.has(id) && !this.lastSeen.has(id)
      await this.deleteEntries(id).catch((error: unknown) => {
        if (!isOnlyInMemory) throw error
      })
      this.deletedIds.add(id)
      this.failedWrites.delete(id)
      tryStorage(() => this.unloadBackups.removeOfAllTabs(id))
      const left = await this.options.entryStorage.list('summary/').catch(() => null)
      if (left?.length === 0 && this.failedWrites.size === 0)
        tryStorage(() => this.options.storage.removeItem(HAS_WORKSPACES_KEY))
    })
  }

  private async deleteEntries(id: string): Promise<void> {
    const write = (puts: Puts): Promise<void> => this.options.entryStorage.change([], () => puts)
    const deletions = { [`workspace/${id}`]: undefined, [`summary/${id}`]: undefined }
    const tombstone = { [tombstoneKey(id)]: true }
    try {
      await write({ ...deletions, ...tombstone })
    } catch {
      // Full storage refuses a transaction that adds anything. The deletion alone may make space for the tombstone.
      await write(deletions)
      await write(tombstone).catch(() => undefined)
    }
  }

  /** Whether the user has deleted a workspace, in any tab. */
  isDeleted(id: string): Promise<boolean> {
    return this.enqueue(async () => this.deletedIds.has(id) || (await this.readEntry(tombstoneKey(id))) !== undefined)
  }

  /** Runs reads and writes one after the other, so that reads see all earlier writes. */
  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const done = this.queueTail.then(work)
    this.queueTail = done.catch(() => undefined)
    return done
  }

  /** Runs `read` after the migration, this page's pending writes and an attempt to recover closed pages' backups. */
  private async readWhenUpToDate<T>(read: () => Promise<T>): Promise<T> {
    await this.migration
    await this.flushBeforeRead()
    const { entryStorage } = this.options
    return this.enqueue(() => {
      const recovery = this.unloadBackups.recoverInto(entryStorage)
      return recovery.then(read, read) // A failed recovery must not prevent the read.
    })
  }

  /** A failure is reported at the first change, which is when the user can lose something. */
  private readEntry(key: string): Promise<unknown> {
    return this.options.entryStorage.get(key).catch(() => undefined)
  }

  private async commitOrKeepForRetry(write: PendingWrite): Promise<void> {
    const { id } = write.workspace
    try {
      await this.commit(write)
      this.failedWrites.delete(id)
      // A write that began before the page was hidden lacks the changes in the backup.
      if (isSameWork(this.newestWork.get(id) ?? write.snapshot, write.snapshot)) this.unloadBackups.remove(id)
    } catch (error) {
      this.failedWrites.set(id, write)
      // Someone who has only opened a link or a lesson has nothing to lose.
      const { isOnlyReceived, isHidden, markers } = summaryOf(write.workspace)
      const hasNoWork = isHidden || (isOnlyReceived && markers === 0)
      if (!hasNoWork) this.options.reportProblem(failureOf(error))
      return
    }
    // Storage works, so retry the writes that failed earlier.
    for (const [failedId, failed] of this.failedWrites) {
      await this.commit(failed).then(
        () => this.failedWrites.delete(failedId),
        () => undefined, // It stays in `failedWrites` for the next retry.
      )
    }
  }

  private markHasWorkspaces(): void {
    // Without this hint, a new tab does not look for workspaces automatically; the user can still list them.
    tryStorage(() => this.options.storage.setItem(HAS_WORKSPACES_KEY, '1'))
  }

  /** The workspace with the id and edition to write, given the entry that is stored now. Null: nothing is written. */
  private workspaceToWrite({ workspace, snapshot }: PendingWrite, stored: unknown): Workspace | null {
    const lastSeen = this.lastSeen.get(workspace.id)
    const edition = lastSeen?.edition ?? 0
    const isEdited = !lastSeen?.snapshot || !isSameWork(lastSeen.snapshot, snapshot)
    const isConflict = stored !== undefined && (isFromNewerVersion(stored) || editionOf(stored) !== edition)
    if (!isConflict) return { ...workspace, edition: isEdited ? edition + 1 : edition }
    // Another tab has changed the entry. An edit is saved as a fork; a new playback position is not worth one.
    return isEdited ? { ...workspace, id: this.options.freshId(), edition: 1, isFork: true } : null
  }

  private async commit(write: PendingWrite): Promise<void> {
    const formerId = write.workspace.id
    let saved = null as Workspace | null // The cast is needed because TypeScript misses the callback's assignment.
    let isDeleted = false
    await this.options.entryStorage.change([`workspace/${formerId}`, tombstoneKey(formerId)], ([stored, tombstone]) => {
      isDeleted = tombstone !== undefined || this.deletedIds.has(formerId)
      saved = isDeleted ? null : this.workspaceToWrite(write, stored)
      return saved ? entriesOf({ ...saved, tab: this.tabId }) : {}
    })
    if (isDeleted) this.options.onDeleted?.(formerId)
    if (!saved) return
    this.markHasWorkspaces()
    this.lastSeen.set(saved.id, lastSeenOf(saved, write.snapshot))
    if (saved.id !== formerId) this.forkedIds.set(formerId, saved.id)
  }
}
