/** Virtual time: whole milliseconds since the start of the run. */
export type SimTime = number

export const NANOS_PER_MS = 1_000_000
export const NANOS_PER_SECOND = 1_000_000_000

/** Calendar date of virtual time 0, used wherever a date is shown. */
export const EPOCH_MS = Date.UTC(2026, 0, 1)

/** Converts a virtual time to seconds since 1970, as in Mesos' timestamps. */
export function secondsAt(at: SimTime): number {
  return (EPOCH_MS + at) / 1000
}

/** ISO 8601 text of a virtual time: `2026-01-01T00:00:03.000Z` for 3000. */
export function formatIso(at: SimTime): string {
  return new Date(EPOCH_MS + at).toISOString()
}

/** The units of Mesos' durations, such as `15secs`. */
export const DURATION_UNITS_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  secs: 1000,
  mins: 60_000,
  hrs: 3_600_000,
  days: 86_400_000,
  weeks: 604_800_000,
}
