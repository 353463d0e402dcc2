/**
 * Saves the open workspace (a scenario with the user's changes): edits at once, the playback cursor after a delay.
 * `store` holds the page's state (the session), in which `workspace` is an id. `workspaceStore` writes to storage.
 */
import { combineCallbacks } from '#base/collections.ts'
import { STORES_WORK } from '../standalone.ts'
import type { Session, SessionStore } from '../session/session.ts'
import type { WorkspaceStore } from './workspaceStore.ts'
import { isSameWork, isWorthKeeping, userWork } from './userWork.ts'

const CURSOR_SAVE_MS = 500
/** Interval while the run plays, as the cursor then moves with every frame. */
const PLAYING_SAVE_MS = 5000
/** After a write, the next one waits this many times its duration, so large workspaces are written less often. */
const BACKOFF_FACTOR = 10
/** A write also seems slow if the page was busy meanwhile, which must not leave later edits unsaved for minutes. */
const MAX_BACKOFF_MS = 10_000
/** The parts of a session in which the user's work can change. */
const USER_WORK_KEYS = ['branches', 'drafts', 'branchSteps', 'isImported', 'title'] as const

const hasOpenScenario = (session: Session): boolean => session.branchIds.length > 0

export interface Autosave {
  /** Resolves when all previous changes are stored. */
  readonly flush: () => Promise<void>
  readonly stop: () => void
}

/**
 * Returns a function that asks the browser, once, not to evict the stored work. Firefox asks the user in turn, so we
 * ask only when the user has made or imported something, and never in a page that is embedded in another.
 */
function createEvictionGuard(page: Window): (session: Session) => void {
  let hasAsked = false
  return (session) => {
    if (hasAsked || !STORES_WORK || session.embed || !isWorthKeeping(session)) return
    hasAsked = true
    // Pages without HTTPS lack the API. Without the grant the work is stored all the same.
    void page.navigator?.storage?.persist?.().catch(() => false)
  }
}

/** Times the writes: `schedule` plans one, unless an earlier one is planned; `flush` writes at once. */
function createSaver(store: SessionStore, workspaceStore: WorkspaceStore) {
  let timer: ReturnType<typeof setTimeout> | undefined
  let dueAtMs: number | null = null
  let backoffUntilMs = 0
  const save = async (session: Session): Promise<void> => {
    const startMs = Date.now()
    await workspaceStore.save(session)
    backoffUntilMs = Date.now() + Math.min((Date.now() - startMs) * BACKOFF_FACTOR, MAX_BACKOFF_MS)
    const { workspace } = store.getState()
    // After a conflict with another tab, the workspace was saved under a new id.
    const currentId = workspaceStore.currentIdOf(workspace)
    if (currentId !== workspace) store.setState({ workspace: currentId })
  }
  const flush = (): Promise<void> => {
    clearTimeout(timer)
    dueAtMs = null
    return save(store.getState())
  }
  const schedule = (delayMs: number): void => {
    const saveAtMs = Math.max(Date.now() + delayMs, backoffUntilMs)
    if (dueAtMs !== null && dueAtMs <= saveAtMs) return
    clearTimeout(timer)
    dueAtMs = saveAtMs
    timer = setTimeout(() => void flush(), saveAtMs - Date.now())
  }
  return { save, flush, schedule, cancel: () => clearTimeout(timer) }
}

export function startAutosave(store: SessionStore, workspaceStore: WorkspaceStore, page: Window): Autosave {
  const { save, flush, schedule, cancel } = createSaver(store, workspaceStore)
  const preventEviction = createEvictionGuard(page)
  const onWorkspaceSwitch = (session: Session, before: Session): void => {
    const hasOnlyIdChanged = workspaceStore.currentIdOf(before.workspace) === session.workspace
    if (hasOnlyIdChanged) return
    if (hasOpenScenario(before)) void save(before)
    workspaceStore.recordOpenedState(session) // Later changes are compared with this state.
    schedule(0)
  }
  const onChange = (session: Session, before: Session): void => {
    if (!hasOpenScenario(session)) return
    if (session.workspace !== before.workspace) return onWorkspaceSwitch(session, before)
    const mayBeEdited = USER_WORK_KEYS.some((key) => session[key] !== before[key])
    if (mayBeEdited && !isSameWork(userWork(session), userWork(before))) {
      preventEviction(session)
      schedule(0)
    } else if (session.cursor !== before.cursor) schedule(session.playing ? PLAYING_SAVE_MS : CURSOR_SAVE_MS)
  }
  workspaceStore.recordOpenedState(store.getState())
  if (hasOpenScenario(store.getState())) schedule(0)
  if (store.getState().isImported) preventEviction(store.getState())
  const unsubscribe = store.subscribe(onChange)
  workspaceStore.flushBeforeRead = flush // So that a read never misses a write that we have delayed.
  const onLeave = (): void => {
    // The asynchronous write may not finish, so unsaved work is first copied to `localStorage`.
    workspaceStore.backUpOnUnload(store.getState())
    void flush()
  }
  const listening = new AbortController()
  const { signal } = listening
  page.addEventListener('pagehide', onLeave, { signal })
  // A save also finds out whether the run has been deleted in another tab.
  page.addEventListener('focus', () => void flush(), { signal })
  // On phones, the only sign that the page may close is that it is hidden, so that counts as leaving.
  const onVisibilityChange = (): void => (page.document.visibilityState === 'hidden' ? onLeave() : undefined)
  page.document.addEventListener('visibilitychange', onVisibilityChange, { signal })
  return { flush, stop: combineCallbacks(unsubscribe, cancel, () => listening.abort()) }
}
