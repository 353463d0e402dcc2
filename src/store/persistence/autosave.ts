/** Triggers the workspace store: changes are stored immediately, the cursor's position after a delay. */
import type { Session, SessionStore } from '../session/session.ts'
import type { WorkspaceStore } from './workspaceStore.ts'
import { isSameWork, isWorthKeeping, userWork } from './userWork.ts'

const REST_MS = 500
/** Interval while the run plays, as the cursor then moves with every frame. */
const PLAYING_MS = 5000
/** Writing takes at most 1/10 of the time: large workspaces are written less often. */
const SHARE = 10
/** The parts of a session in which the user's work can change. */
const WORK = ['branches', 'drafts', 'branchSteps', 'isImported'] as const

export interface Autosave {
  /** Resolves when all previous changes are stored. */
  readonly flush: () => Promise<void>
  readonly stop: () => void
}

/** Calls `leave` when the page may close; on phones, the only sign is that the page is hidden. */
function listen(page: Window, leave: () => void): () => void {
  const hide = (): void => {
    if (page.document.visibilityState === 'hidden') leave()
  }
  page.addEventListener('pagehide', leave)
  page.document.addEventListener('visibilitychange', hide)
  return () => {
    page.removeEventListener('pagehide', leave)
    page.document.removeEventListener('visibilitychange', hide)
  }
}

/**
 * Returns a function that asks the browser, once, not to evict the stored work. Firefox asks the user in turn, so it is
 * called only when the user has made or imported something.
 */
function persistenceRequest(page: Window): (session: Session) => void {
  let isAsked = false
  return (session) => {
    if (isAsked || session.embed || !isWorthKeeping(session)) return
    isAsked = true
    // Pages without HTTPS lack the API. Without the grant the work is stored all the same.
    void page.navigator?.storage?.persist?.().catch(() => false)
  }
}

export function startAutosave(store: SessionStore, workspaceStore: WorkspaceStore, page: Window): Autosave {
  let timer: ReturnType<typeof setTimeout> | undefined
  let dueMs = Infinity
  let busyUntilMs = 0
  const askToPersist = persistenceRequest(page)
  const save = async (session: Session): Promise<void> => {
    const startMs = Date.now()
    await workspaceStore.save(session)
    busyUntilMs = Date.now() + (Date.now() - startMs) * SHARE
    const { workspace } = store.getState()
    const now = workspaceStore.nowOf(workspace)
    if (now !== workspace) store.setState({ workspace: now })
  }
  const flush = (): Promise<void> => {
    clearTimeout(timer)
    dueMs = Infinity
    return save(store.getState())
  }
  const schedule = (restMs: number): void => {
    const wanted = Math.max(Date.now() + restMs, busyUntilMs)
    if (wanted >= dueMs) return
    clearTimeout(timer)
    dueMs = wanted
    timer = setTimeout(() => void flush(), wanted - Date.now())
  }
  const onChange = (session: Session, before: Session): void => {
    if (session.order.length === 0) return
    if (session.workspace !== before.workspace) {
      if (workspaceStore.nowOf(before.workspace) === session.workspace) return
      if (before.order.length > 0) void save(before)
      workspaceStore.adopt(session)
      schedule(0)
      return
    }
    const isTouched = WORK.some((part) => session[part] !== before[part])
    if (isTouched && !isSameWork(userWork(session), userWork(before))) {
      askToPersist(session)
      schedule(0)
    } else if (session.cursor !== before.cursor) schedule(session.playing ? PLAYING_MS : REST_MS)
  }
  workspaceStore.adopt(store.getState())
  if (store.getState().order.length > 0) schedule(0)
  if (store.getState().isImported) askToPersist(store.getState())
  const unwatch = store.subscribe(onChange)
  workspaceStore.readsAfter(flush)
  const stopListening = listen(page, () => {
    workspaceStore.leave(store.getState())
    void flush()
  })
  return {
    flush,
    stop: () => {
      unwatch()
      clearTimeout(timer)
      stopListening()
    },
  }
}
