/**
 * Chooses the rows that the left column explains until a result is due. The first launch of a run is narrated: each
 * of its main rows gets a sentence, and the time to read it.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Change } from '#narration/result/change.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { FlowSheet } from './sheet.ts'
import type { FlowRow, FlowRowKind } from './types.ts'
import { upgradesSince } from './versions.ts'

const LAUNCH_KINDS: readonly FlowRowKind[] = [
  'revive',
  'offer',
  'decline',
  'accept',
  'launch',
  'pull',
  'fetch',
  'status',
]
/** A launch that takes more rows, or longer, has run into something that its result explains. */
const MAX_ROWS = 24
const MAX_LAUNCH_MS = 30_000

/** The indexes of the narrated rows. Each kind of row is narrated once. */
export function narratedRows(sheet: FlowSheet): readonly number[] {
  const [first] = historyOf(sheet.run).actions
  if (!first || TRAITS[first.action.do].kind !== 'launch') return []
  const start = sheet.indexOfRecord(first.ordinal)
  if (start < 0) return []
  const indexes = [start]
  const kinds = new Set(LAUNCH_KINDS)
  for (let index = start + 1; index < Math.min(sheet.rows.length, start + MAX_ROWS); index += 1) {
    const { kind, isMinor, fromMs } = sheet.rows[index] as FlowRow
    if (kind === 'action' || fromMs - first.atMs > MAX_LAUNCH_MS) break
    if (!isMinor && kinds.delete(kind)) indexes.push(index)
    if (!kinds.has('status')) break
  }
  return indexes
}

/** These rows usually stay the newest for long enough to be read. */
const LASTING_KINDS =
  /ping|pull|fetch|status|healthy|checkFails|Unreachable|Disconnected|Removed|abdicates|masterLeads|repeat|filtered|noOffers|crashLoop|recovered/

/** How far the change's upgrade has come. Null unless it upgrades one app, and is still under way. */
export function upgradeProgressAt(now: TraceMoment, change: Change) {
  const [app, ...others] = upgradesSince(now, change.ordinal)
  const counts = app && others.length === 0 ? stepAt(app.counts, now.ordinal) : undefined
  return counts ? { count: Math.min(counts.running, counts.wanted), wanted: counts.wanted } : null
}

/** The row to explain while a change is under way. `first` is the index of its row, and `last` that of the newest. */
export function rowOfProgress(sheet: FlowSheet, change: Change, first: number, last: number): FlowRow | undefined {
  const start = sheet.rows[first]
  if (!start) return undefined
  const narrated = narratedRows(sheet)
  const app = start.owner?.app
  // If several schedulers have got work at once, the news is who gets the offers.
  const isContested = new Set(change.actions.map(({ action }) => action?.['framework']).filter(Boolean)).size > 1
  for (let index = last; index > first; index -= 1) {
    const row = sheet.rows[index] as FlowRow
    const isAboutOtherApp = Boolean(app && row.owner?.app && row.owner.app !== app)
    const isNews = isContested ? row.kind === 'offer' : !isAboutOtherApp && LASTING_KINDS.test(row.kind)
    if ((narrated[0] === first && narrated.includes(index)) || (isNews && !row.isMinor)) return row
  }
  return start
}
