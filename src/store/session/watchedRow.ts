import { lastChangeMs } from '#views/moment/findResult.ts'
import type { Branch } from './session.ts'

/** The row of What if that a branch was made from. */
export interface WatchedRow {
  readonly setting: string
  readonly subject: string
  readonly fromMs: number
  readonly lastChangeMs: number
  /** Absent in the replays that earlier releases have stored. */
  readonly toMs?: number
  /** Set for the replay that changes both capacities of an upgrade. */
  readonly startsNewFirst?: true
}

/** The origin of a branch's name keeps the row, also in a stored workspace. */
export function watchedRowOf({ made }: Branch): WatchedRow | null {
  if (made?.from.is !== 'text') return null
  const { key, parts } = made.from
  const { setting = key === 'spread.branch' ? 'perHost' : null, app: subject, faultMs, fromMs = faultMs, toMs } = parts
  if (typeof setting !== 'string' || typeof subject !== 'string' || typeof fromMs !== 'number') return null
  return {
    setting,
    subject,
    fromMs,
    lastChangeMs: Number(parts['lastChangeMs'] ?? fromMs),
    ...(typeof toMs === 'number' && { toMs }),
    ...(key === 'startFirst.branch' && { startsNewFirst: true }),
  }
}

/** The row, from its last action until the next one that the user has added. */
export function watchedRowAt(branch: Branch, atMs: number): WatchedRow | null {
  const row = watchedRowOf(branch)
  return row && row.lastChangeMs <= atMs && lastChangeMs(branch.scenario, atMs) <= row.lastChangeMs ? row : null
}
