/** State of the live cluster: the simulation that `mesoscope serve` runs in real time for HTTP clients such as curl. */
import type { Action } from '#model/scenario/types.ts'
import { createStore } from 'zustand/vanilla'
import { currentBranch, type Session } from '../session/session.ts'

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
  /** Newest requests, in order of time. */
  readonly requests: readonly LoggedApiRequest[]
  /** Shows the live cluster or returns to its present; null without a live cluster. */
  readonly watch: (() => void) | null
  /** Performs an action in the live cluster itself; null without a live cluster. */
  readonly send: ((action: Omit<Action, 'atMs'>) => void) | null
}

export const liveStore = createStore<LiveClusterState>(() => ({
  shownIn: null,
  followsPresent: false,
  now: 0,
  speed: 1,
  paused: false,
  full: false,
  requests: [],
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

/** Whether the cursor is at the cluster's present, so that the user's actions are sent to the cluster. */
export function isAtPresent(session: Session): boolean {
  const { followsPresent } = liveStore.getState()
  return isLive(session) && (followsPresent || session.cursor.ordinal >= currentBranch(session).trace.count - 1)
}
