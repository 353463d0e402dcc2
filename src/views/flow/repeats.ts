/** Counts the rounds of offers that tell nothing new, instead of drawing them. */
import { groupBy, unique } from '#base/collections.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import type { FlowRow, Verdict } from './types.ts'
import { causeOf } from './verdicts.ts'

/** Rounds get a new row once the last one has moved this far up. */
export const REPEAT_PX = 320
/** What an accept leaves over is offered again within this time. */
const LEFTOVER_MS = 2000
/** What has been said so many rows earlier is said again. */
const SEARCHED_ROWS = 100

/** The key of the row that counts the rounds without CPUs, for all schedulers together. */
export const NO_CPUS = 'noCpus'

export const isUnneeded = ({ verdicts }: FlowRow): boolean =>
  verdicts.length > 0 && verdicts.every(({ reason }) => reason?.kind === 'idle')

function appAndCause(verdict: Verdict): string {
  const { reason } = verdict
  return reason && 'subject' in reason ? `${reason.subject} ${causeOf(verdict)}` : causeOf(verdict)
}

/** The rows above an index, nearest first, back to the last action. */
export function rowsSinceAction(rows: readonly FlowRow[], end: number): readonly FlowRow[] {
  const above = rows.slice(Math.max(0, end - SEARCHED_ROWS), end).reverse()
  const action = above.findIndex(({ kind }) => kind === 'action')
  return action < 0 ? above : above.slice(0, action)
}

const causesOf = (verdicts: readonly Verdict[]): string => unique(verdicts.map(appAndCause)).sort().join()
const byHost = ({ verdicts }: FlowRow) => [...groupBy(verdicts, ({ agent }) => agent)]

/** Whether each host has been declined for the same causes before, in or after the last round with an accept. */
function wasDeclinedBefore(above: readonly FlowRow[], declines: FlowRow): boolean {
  const causes = new Map<string, string>()
  let hasAccept = false
  for (const row of above.filter((one) => one.framework === declines.framework)) {
    if (hasAccept && row.kind === 'offer') break
    hasAccept ||= row.kind === 'accept'
    if (row.kind !== 'decline') continue
    for (const [host, verdicts] of byHost(row)) if (!causes.has(host)) causes.set(host, causesOf(verdicts))
  }
  return byHost(declines).every(([host, verdicts]) => causes.get(host) === causesOf(verdicts))
}

/** Whether the user has just given a scheduler work, and it has not answered any offer since. */
function isFirstAnswer(rows: readonly FlowRow[], index: number, framework: string | null): boolean {
  const above = rowsSinceAction(rows, index)
  const action = rows[index - above.length - 1]
  const hasAnswered = above.some((row) => row.framework === framework && row.verdicts.length > 0)
  return action?.kind === 'action' && action.owner?.framework === framework && !hasAnswered
}

/** Null if the round is worth its own rows, as the unneeded offers of the start are. */
function counterKeyOf(rows: readonly FlowRow[], index: number, declines: FlowRow): string | null {
  const { verdicts, framework } = declines
  const hasNoCpus = !isUnneeded(declines) && verdicts.every(({ resources }) => parseAmounts(resources).cpus === 0)
  if (hasNoCpus) return isFirstAnswer(rows, index, framework) ? null : NO_CPUS
  const above = rowsSinceAction(rows, index)
  const followsAction = above.length < index
  if (!(isUnneeded(declines) && followsAction) && !wasDeclinedBefore(above, declines)) return null
  return `${framework},${causesOf(verdicts)}`
}

/** Replaces the rows of a round by a count, if all its offers have been declined and that is no news. */
export function collapseRound(rows: FlowRow[], offerRows: readonly FlowRow[], declines: FlowRow): void {
  const [first] = offerRows as readonly [FlowRow]
  const isDeclined = ({ id }: { readonly id: string }): boolean => declines.verdicts.some((one) => one.id === id)
  if (!offerRows.every(({ offers }) => offers.every(isDeclined)) || declines.arrows.some(({ isLost }) => isLost)) return
  const index = rows.lastIndexOf(first)
  const key = counterKeyOf(rows, index, declines)
  if (key === null) return
  for (const row of [...offerRows, declines]) rows.splice(rows.lastIndexOf(row), 1)
  const isCounter = (row: FlowRow): boolean => row.kind === 'repeat' && row.key === key
  const nearest = rowsSinceAction(rows, index).find((row) => isCounter(row) || row.kind === 'accept')
  // That nobody can use what a launch has left over is not even worth a count.
  const isLeftover = nearest?.kind === 'accept' && first.fromMs - nearest.fromMs <= LEFTOVER_MS
  if (isLeftover && (key === NO_CPUS || (nearest.framework === first.framework && isUnneeded(declines)))) return
  if (nearest && isCounter(nearest) && first.top - nearest.top < REPEAT_PX) {
    nearest.rounds.push(declines.last)
    return
  }
  rows.splice(index, 0, {
    ...declines,
    kind: 'repeat',
    key,
    isMinor: true,
    fromMs: first.fromMs,
    records: [...first.records, ...declines.records].sort((a, b) => a - b),
    arrows: key === NO_CPUS ? [] : [...first.arrows.slice(0, 1), ...declines.arrows.slice(0, 1)],
    rounds: [declines.last],
  })
}
