/** State of the live cluster: the simulation that `mesoscope serve` runs in real time for HTTP clients such as curl. */
import type { Action } from '#model/scenario/types.ts'
import { createStore } from 'zustand/vanilla'
import { hasSeenFuture } from '../session/seen.ts'
import type { Session } from '../session/session.ts'

/** A program's request to the cluster, such as `POST /v2/apps` by `curl`. */
export interface LoggedApiRequest {
  readonly atMs: number
  readonly who: string
  readonly what: string
  readonly status: number
}

export interface LiveClusterState {
  /** Ids of the workspace and branch (scenario variant) that show the live cluster; null if none does. */
  readonly shownIn: { readonly workspace: string; readonly branch: string } | null
  /** Whether the cursor stays at the cluster's present. */
  readonly followsPresent: boolean
  /** The cluster's present, in virtual ms. */
  readonly now: number
  readonly speed: number
  readonly paused: boolean
  /** Whether the server refuses further changes because its run has grown too large. */
  readonly full: boolean
  /** Whether the connection to the server has broken. The page keeps trying to reconnect. */
  readonly isDisconnected: boolean
  /** Newest requests, in order of time. */
  readonly requests: readonly LoggedApiRequest[]
  /** The latest actions that this page sent, at their estimated times. The run contains them up to a second later. */
  readonly sent: readonly Action[]
  /** Shows the live cluster or returns to its present; null without a live cluster. */
  readonly watch: (() => void) | null
  /**
   * Sends actions to the live cluster itself; null without one. Returns false if the server is known to be gone. A notice
   * reports that, and any later failure. `onPerformed` gets the time of the first action.
   */
  readonly send: ((actions: readonly Omit<Action, 'atMs'>[], onPerformed?: (atMs: number) => void) => boolean) | null
}

export const liveStore = createStore<LiveClusterState>(() => ({
  shownIn: null,
  followsPresent: false,
  now: 0,
  speed: 1,
  paused: false,
  full: false,
  isDisconnected: false,
  requests: [],
  sent: [],
  watch: null,
  send: null,
}))

/** Whether the open branch shows the live cluster. */
export function isLive(
  { workspace, current }: Session,
  { shownIn }: Pick<LiveClusterState, 'shownIn'> = liveStore.getState(),
): boolean {
  return shownIn !== null && shownIn.workspace === workspace && shownIn.branch === current
}

/** Whether the user's actions are sent to the live cluster. They are, even while paused, until the user steps back. */
export function isAtPresent(session: Session): boolean {
  const { followsPresent } = liveStore.getState()
  return isLive(session) && (followsPresent || !hasSeenFuture(session))
}
