/** Gives lazy access to the stored workspaces (scenarios with the user's changes), and reports storage problems. */
import { once } from '#base/once.ts'
import { PLAYGROUND } from '../links/builtIn.ts'
import { openBuiltIn } from '../links/opening.ts'
import { randomStorageId } from '../session/branches.ts'
import { openDialog, type OpenPanelsStore } from '../session/openPanels.ts'
import type { SessionWriter } from '../session/sessionWriter.ts'
import type { Notice } from '../session/session.ts'
import { indexedDbStorage } from './indexedDb.ts'
import { WorkspaceStore, type StorageProblem } from './workspaceStore.ts'
import type { KeyValueStorage } from './storage.ts'
import type { LocalStorage } from './versioned.ts'
import { mayHaveWorkspaces } from './workspaceKeys.ts'

export type Persistence = ReturnType<typeof makePersistence>

export interface PersistenceOptions {
  readonly storage: LocalStorage
  /** Absent: the browser's IndexedDB. */
  readonly entryStorage?: KeyValueStorage
}

function buttonFor(problem: StorageProblem, panels: OpenPanelsStore): Pick<Notice, 'button'> {
  if (problem === 'full') return { button: { label: 'notice.keep.runs', run: () => openDialog(panels, 'runs') } }
  if (problem === 'refused') return { button: { label: 'notice.keep.share', run: () => openDialog(panels, 'share') } }
  return {}
}

export function makePersistence(writer: SessionWriter, panels: OpenPanelsStore, options: PersistenceOptions) {
  const { storage } = options
  const reported = new Set<StorageProblem>()
  /** Notifies the user, once for each kind of problem. */
  const reportProblem = (problem: StorageProblem, count = 0): void => {
    if (reported.has(problem) || writer.session.embed) return
    reported.add(problem)
    // No data is lost in these two cases: unreadable branches are kept (`unread`), or an entry is backed up (`aside`).
    const tone = problem === 'unread' || problem === 'aside' ? 'info' : 'warning'
    const notice = { key: `notice.keep.${problem}`, params: { count }, tone, ...buttonFor(problem, panels) } as const
    queueMicrotask(() => writer.notify(notice))
  }
  /** Leaves a run that another tab has deleted. */
  const onDeleted = (id: string): void => {
    if (writer.session.workspace !== id) return
    openBuiltIn({ writer }, PLAYGROUND)
    writer.notify({ key: 'notice.keep.deleted', params: {}, tone: 'warning' })
  }
  const entries = once(async () => options.entryStorage ?? indexedDbStorage(window))
  const openWorkspaceStore = async (): Promise<WorkspaceStore> => {
    const entryStorage = await entries()
    return new WorkspaceStore({
      entryStorage,
      storage,
      nowMs: Date.now,
      freshId: randomStorageId,
      reportProblem,
      onDeleted,
    })
  }
  return {
    workspaceStore: once(openWorkspaceStore),
    /** Opens the underlying key-value storage, which also holds the user's own lessons. */
    entries,
    /** Whether there may be stored workspaces; a first visit does not wait for storage. */
    mayHaveWorkspaces: () => mayHaveWorkspaces(() => storage),
    reportProblem,
  }
}
