/**
 * Mirrors the live cluster of `mesoscope serve` in the page. The server sends only its clock and its edits, which are
 * actions such as a submitted app. We append them to a local copy of the scenario document and move its end time to the
 * present. The simulation is deterministic, so the page's worker then produces the same trace as the server.
 *
 * `DocumentMirror` keeps the copy, and `runExtender.ts` hands it to the worker. This file connects both to the server's
 * events, and decides when the page shows the live cluster in place of another scenario.
 */
import type { Action } from '#model/scenario/document.ts'
import type { Action as TimedAction } from '#model/scenario/types.ts'
import type { App } from '../app.ts'
import { tryStorage } from '../persistence/failure.ts'
import type { LabHandover } from '../session/handover.ts'
import { DocumentMirror } from './documentMirror.ts'
import { isLive, liveStore, type LiveClusterState, type LoggedApiRequest } from './live.ts'
import { playFrom } from './playFrom.ts'
import { createRunExtender } from './runExtender.ts'
import { listenWhileVisible, WAS_SHOWN_KEY } from './serverEvents.ts'

/** Interval at which the document is extended to the present. */
const EXTEND_INTERVAL_MS = 1000
/** If the cluster is opened this soon after an edit, playback starts just before the edit, to show its effect. */
const RECENT_EDIT_MS = 20_000
/** A page that is loaded later after the last request gets no notice. */
const RECENT_REQUEST_MS = 60_000
const BEFORE_EDIT_MS = 20
const MAX_REQUESTS = 20
const UNREACHABLE = { key: 'notice.live.unreachable', params: {}, tone: 'error' } as const

/** `full`: the run is too large for further edits. */
type Clock = Pick<LiveClusterState, 'now' | 'speed' | 'paused' | 'full'>
/** `talks`: the latest API requests that the server answered. `edits`: the number of edits so far. */
interface ServerState extends Clock {
  readonly talks: readonly LoggedApiRequest[]
  readonly edits: number
  readonly version?: string
}

interface ActionsReply {
  readonly done?: readonly { readonly atMs: number }[]
  readonly message?: string
}

/** The service worker may have stored the page of another version, whose simulator can compute another run. */
function warnOfOtherVersion({ intents }: App, server: string | undefined): void {
  const page = globalThis.document.querySelector<HTMLMetaElement>('meta[name="mesoscope-live"]')?.content
  if (!page || !server || page === server) return
  intents.notify({ key: 'notice.live.version', params: { page, server }, tone: 'warning' })
  // `offline.ts` offers the server's version once it is downloaded.
  navigator.serviceWorker
    ?.getRegistration()
    .then((registration) => registration?.update())
    .catch(() => null)
}

function isReload(): boolean {
  return performance.getEntriesByType('navigation').some((entry) => 'type' in entry && entry.type === 'reload')
}

export class LiveLink {
  private readonly app: App
  private readonly mirror = new DocumentMirror()
  private readonly extender: ReturnType<typeof createRunExtender>
  private wasShownOrOffered = false
  /** Whether a request may replace what the page shows: the user has neither touched nor reloaded it. */
  private isUntouched = true
  /** Whether the page was opened in order to show the cluster. */
  private isRequested = false
  private editsAtLoad: number | undefined
  private serverVersion: string | undefined
  private clockReceivedWallMs = 0

  constructor(app: App) {
    this.app = app
    this.extender = createRunExtender(app, {
      visibleDocument: () => (this.isClusterShown && !globalThis.document.hidden ? this.mirror.document : null),
      presentMs: () => this.presentMs,
    })
  }

  private get isClusterShown(): boolean {
    return isLive(this.app.store.getState())
  }

  /** `handover`: what the user chose on the opening page, if they come from there. */
  connect(handover: LabHandover | null = null): void {
    const wasShown = !handover && isReload() && tryStorage(() => sessionStorage.getItem(WAS_SHOWN_KEY)) === 'true'
    this.isUntouched = !handover && !isReload()
    this.isRequested = wasShown || handover?.resumes === 'liveCluster'
    window.addEventListener('pagehide', () =>
      tryStorage(() => sessionStorage.setItem(WAS_SHOWN_KEY, String(this.isClusterShown))),
    )
    listenWhileVisible((source) => this.listenTo(source))
    // The UI calls these through the store: `watch` opens the live cluster, and `send` performs an action on it.
    liveStore.setState({
      watch: () => void this.showCluster(),
      send: (actions, onPerformed) => this.send(actions, onPerformed),
    })
    setInterval(() => {
      if (liveStore.getState().isDisconnected) return
      if (this.isClusterShown) this.mirror.loadIfMissing()
      this.extender.extendIfDue()
    }, EXTEND_INTERVAL_MS)
    for (const name of ['pointerdown', 'keydown'])
      window.addEventListener(name, () => (this.isUntouched = false), { once: true, capture: true })
    this.app.store.subscribe((session, before) => {
      const hasJustPaused = before.playing && !session.playing
      if (hasJustPaused && liveStore.getState().followsPresent) liveStore.setState({ followsPresent: false })
    })
  }

  private listenTo(source: EventSource): void {
    this.mirror.invalidate() // A hidden tab has missed edits, so the run must not grow from its copy.
    const onEvent = <T>(name: string, handler: (data: T) => void) =>
      source.addEventListener(name, (event) => handler(JSON.parse((event as MessageEvent<string>).data) as T))
    onEvent<ServerState>('session', (state) => this.onConnected(state))
    onEvent<Clock>('now', (state) => this.setClock(state))
    onEvent<Action>('edit', (action) => this.onEdit(action))
    onEvent<LoggedApiRequest>('talk', (request) =>
      liveStore.setState({ requests: [...liveStore.getState().requests, request].slice(-MAX_REQUESTS) }),
    )
    onEvent('reset', () => this.onReset())
    source.addEventListener('error', () => liveStore.setState({ isDisconnected: true }))
  }

  private dismiss(noticeKey: string): void {
    for (const { key, n } of this.app.store.getState().notices) if (key === noticeKey) this.app.intents.dismiss(n)
  }

  private onReset(): void {
    this.mirror.invalidate()
    this.extender.restart()
    liveStore.setState({ sent: [] })
    if (this.isClusterShown) void this.showCluster()
  }

  private onConnected({ edits: editCount, talks: requests, version, ...clock }: ServerState): void {
    if (version !== this.serverVersion) warnOfOtherVersion(this.app, version)
    this.serverVersion = version
    this.editsAtLoad ??= editCount
    const hasMissedReset = clock.now < liveStore.getState().now
    this.setClock(clock)
    liveStore.setState({ requests: requests.slice(-MAX_REQUESTS), isDisconnected: false })
    this.dismiss(UNREACHABLE.key)
    if (hasMissedReset) this.onReset()
    if (hasMissedReset && this.isClusterShown) return
    const hasNewEdit = editCount > this.editsAtLoad
    const hasRecentRequest = requests.some(({ atMs }) => clock.now - atMs < RECENT_REQUEST_MS)
    // The document may have grown during a reload or a lost connection.
    this.mirror.invalidate()
    if (this.isClusterShown) this.mirror.loadInBackground()
    else if (this.isRequested || hasNewEdit || (editCount > 0 && hasRecentRequest)) this.showOrOfferOnce(hasNewEdit)
  }

  private setClock(clock: Clock): void {
    liveStore.setState(clock)
    this.clockReceivedWallMs = performance.now()
  }

  /** Current virtual ms of the cluster, extrapolated from the server's last message. */
  private get presentMs(): number {
    const { now, speed, paused } = liveStore.getState()
    return paused ? now : Math.floor(now + (performance.now() - this.clockReceivedWallMs) * speed)
  }

  private onEdit(action: Action): void {
    this.mirror.addEdit(action)
    if (this.isClusterShown) this.extender.extendIfDue()
    else this.showOrOfferOnce(true)
  }

  /** A new request plays at once in an untouched page. Otherwise a notice offers the cluster. */
  private showOrOfferOnce(hasNewRequest: boolean): void {
    const shows = this.isRequested || (hasNewRequest && this.isUntouched)
    if (this.wasShownOrOffered && !shows) return
    this.wasShownOrOffered = true
    if (shows) {
      this.isRequested = false
      this.isUntouched = false
      return void this.showCluster()
    }
    const button = { label: 'notice.live.watch', run: () => void this.showCluster() } as const
    this.app.intents.notify({ key: 'notice.live', params: {}, tone: 'info', button })
  }

  /** Opens the live cluster in the page, or returns to its present if it is open. */
  private async showCluster(): Promise<void> {
    const { intents, store, opener } = this.app
    const document = await opener.writer.lifetimes.loadForOpening(this.mirror.load().catch(() => null))
    if (document === 'superseded') return
    if (!document) return intents.notify(UNREACHABLE)
    // The user may be in a branch of the live cluster, which opening the cluster anew would close.
    const { shownIn } = liveStore.getState()
    if (shownIn?.workspace === store.getState().workspace) intents.switchBranch(shownIn.branch)
    this.dismiss('notice.live')
    const nowMs = document.untilMs ?? this.presentMs // The downloaded document ends at the server's present.
    if (this.isClusterShown) {
      this.extender.extendNow()
      return void playFrom(this.app, nowMs)
    }
    if (!intents.openDocument(document, { name: '', base: null })) return
    // `isLive` recognizes the cluster by these ids of the stored scenario and of its variant on the screen.
    const { workspace, current } = store.getState()
    liveStore.setState({ shownIn: { workspace, branch: current } })
    const newestEditMs = document.actions?.at(-1)?.atMs
    const hasRecentEdit = newestEditMs !== undefined && nowMs - newestEditMs < RECENT_EDIT_MS
    void playFrom(this.app, hasRecentEdit ? Math.max(0, newestEditMs - BEFORE_EDIT_MS) : nowMs)
  }

  private send(actions: readonly Omit<Action, 'atMs'>[], onPerformed?: (atMs: number) => void): boolean {
    const { intents, store } = this.app
    if (liveStore.getState().isDisconnected) {
      intents.notify(UNREACHABLE)
      return false
    }
    const { drafts, lifetime } = store.getState()
    const timed = actions.map((action) => ({ ...action, atMs: this.presentMs }) as TimedAction)
    liveStore.setState(({ sent }) => ({ sent: [...sent, ...timed].slice(-MAX_REQUESTS) }))
    void this.post(actions).then((atMs) => {
      if (atMs === null) liveStore.setState(({ sent }) => ({ sent: sent.filter((one) => !timed.includes(one)) }))
      if (lifetime.aborted) return
      if (atMs !== null) return onPerformed?.(atMs)
      // The form has meanwhile closed and cleared its draft.
      for (const [form, text] of Object.entries({ ...drafts, ...store.getState().drafts })) intents.setDraft(form, text)
    })
    return true
  }

  /** Returns the time of the first action, or null after reporting a failure. */
  private async post(actions: readonly Omit<Action, 'atMs'>[]): Promise<number | null> {
    const { notify } = this.app.intents
    const response = await fetch('live/actions', { method: 'POST', body: JSON.stringify(actions) }).catch(() => null)
    if (!response) {
      notify(UNREACHABLE)
      return null
    }
    const { done, message = `HTTP ${response.status}` }: ActionsReply = await response.json().catch(() => ({}))
    if (response.ok && done?.[0]) return done[0].atMs
    notify({ key: 'notice.live.refused', params: { message }, tone: 'error' })
    return null
  }
}
