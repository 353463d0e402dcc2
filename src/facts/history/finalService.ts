/** Which instances really serve at the end of a period, and since when. What their scheduler counts plays no part. */
import type { FinalService, Remainder } from '#model/service.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { censusAt, type CensusRow } from './census.ts'
import { serviceIn, summarize } from './service.ts'
import { stepAt } from './steps.ts'
import type { Workload } from './types.ts'

/** If there are too many instances, the surplus ones are those that the scheduler has given up. */
const keptLast = (a: CensusRow, b: CensusRow): number =>
  Number(b.reach !== null) - Number(a.reach !== null) || Number(b.mustStop) - Number(a.mustStop)

function rowsByKind(end: TraceMoment, app: Workload): Record<Remainder['kind'], readonly CensusRow[]> {
  const serving = censusAt(end, app).filter(({ state }) => state === 'serving')
  const newest = serving.filter(({ isOld }) => !isOld).sort(keptLast)
  const surplusCount = Math.max(0, newest.length - (stepAt(app.service, end.ordinal)?.wanted ?? 0))
  const wanted = newest.slice(surplusCount)
  return {
    old: serving.filter(({ isOld }) => isOld),
    surplus: newest.slice(0, surplusCount),
    cutOff: wanted.filter(({ reach }) => reach !== null),
    stopping: wanted.filter(({ reach, mustStop }) => reach === null && mustStop),
  }
}

/** When the last of these instances stops serving. Infinity if one serves for as long as the run was simulated. */
function servesUntilMs(end: TraceMoment, rows: readonly CensusRow[]): number {
  const stops = rows.map(({ tasks: [{ launch }] }) => launch.service.find(({ ordinal }) => ordinal > end.ordinal))
  return stops.reduce((latest, stop) => Math.max(latest, stop?.atMs ?? Infinity), 0)
}

function remainsAt(end: TraceMoment, apps: readonly Workload[]): readonly Remainder[] {
  const rowsByApp = apps.map((app) => rowsByKind(end, app))
  const remains: Remainder[] = []
  for (const kind of ['old', 'surplus', 'cutOff', 'stopping'] as const) {
    const rows = rowsByApp.flatMap((byKind) => byKind[kind])
    if (rows.length === 0) continue
    const cutOffOn = [...new Set(rows.map(({ agent }) => agent))]
    const isCutOff = rows.every(({ reach }) => reach !== null)
    const untilMs = servesUntilMs(end, rows)
    remains.push({ kind, count: rows.length, ...(isCutOff && { cutOffOn }), ...(untilMs < Infinity && { untilMs }) })
  }
  return remains
}

export function finalServiceOf(end: TraceMoment, apps: readonly Workload[], sinceMs: number): FinalService {
  // An instance can replace another without a change of the count, so this reads the steps rather than the levels.
  const lastChangeMs = apps
    .map(({ service }) => service.findLast(({ task, ordinal }) => task !== null && ordinal <= end.ordinal)?.atMs ?? 0)
    .reduce((latest, atMs) => Math.max(latest, atMs), 0)
  const fromMs = lastChangeMs > sinceMs ? lastChangeMs : null
  const levels = serviceIn(apps, sinceMs, end.at, end.ordinal)
  const { serving, finalWanted: wanted } = summarize(levels)
  const before = levels.findLast((level) => level.fromMs < lastChangeMs)
  const followsSurplus = before !== undefined && before.serving > Math.max(serving, wanted)
  return { fromMs, serving, wanted, remains: remainsAt(end, apps), ...(followsSurplus && { followsSurplus }) }
}
