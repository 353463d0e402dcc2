/**
 * Finds the rounds of offers that were declined between two launches. One of them stands for all:
 *
 *     sends 3 offers, declines them              ( 5 rounds of offers declined     Show all ▸ )
 *     offers b-4, declines it               →    sends 8 offers
 *     sends 8 offers, declines them, 3 times     declines 8 offers: unmet constraint
 */
import { greatest, max, sum } from 'd3'
import { labelledPause } from '../diagram/rows.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { foldOrdinalOf, launchesIn } from './launches.ts'
import { hasKind, isRoutine } from './rowFacts.ts'
import type { Wording } from './types.ts'

export interface DeclinedRounds {
  /** The round that stays: the one that declines the most agents. */
  readonly offer: DiagramRow
  readonly decline: DiagramRow
  /** The rows of all rounds, and the waits between them. */
  readonly rows: readonly DiagramRow[]
}

type KeepsWaiting = (decline: DiagramRow) => boolean

const isOffer = (row: DiagramRow): boolean => hasKind(row, 'offer')
const isDecline = (row: DiagramRow): boolean => hasKind(row, 'decline')

function roundsOfWait(all: readonly DiagramRow[], keepsWaiting: KeepsWaiting): DeclinedRounds | null {
  const lastDecline = all.findLastIndex(isDecline)
  // A repeated round has no rows of its own, but the wait for it has.
  const lastRecord = max(all.filter(isDecline), ({ records }) => records.at(-1)) ?? 0
  const wait = all.filter(
    (row, index) => index <= lastDecline || (hasKind(row, 'offerWait') && row.completeOrdinal <= lastRecord),
  )
  const rows = wait.slice(wait.findIndex((row) => isOffer(row) || isDecline(row)))
  if (rows.filter(isOffer).length < 2) return null
  const whole = rows.slice(rows.findIndex(isOffer)).filter((row) => isDecline(row) && !row.accepts?.length)
  const reasons = whole.filter(keepsWaiting)
  const decline = greatest((reasons.length > 0 ? reasons : whole).toReversed(), ({ agents = [] }) => agents.length)
  const offer = decline && rows.slice(0, rows.indexOf(decline)).findLast(isOffer)
  return offer ? { offer, decline, rows } : null
}

export function declinedRoundsIn(rows: readonly DiagramRow[], keepsWaiting: KeepsWaiting): readonly DeclinedRounds[] {
  if (rows.filter(isDecline).length < 2) return []
  const used = new Set(launchesIn(rows, keepsWaiting).flatMap((launch) => launch.rows))
  const waits: DiagramRow[][] = [[]]
  for (const [index, row] of rows.entries()) {
    const next = row.shape === 'pause' && !row.events ? rows[index + 1] : row
    const isPart = hasKind(next, 'offer', 'decline', 'offerWait', 'longWait') && isRoutine(row) && !used.has(row)
    if (hasKind(row, 'accept')) waits.push([])
    else if (isPart && !(isDecline(row) && row.reason)) waits.at(-1)?.push(row)
  }
  return waits.flatMap((wait) => roundsOfWait(wait, keepsWaiting) ?? [])
}

export const foldOrdinalOfRounds = ({ rows }: DeclinedRounds): number => foldOrdinalOf(rows[0] as DiagramRow)

/** The row that counts the rounds, and expands or collapses them. */
export function roundsHeading({ words, phrases }: Wording, rounds: DeclinedRounds, isOpen: boolean): DiagramRow {
  const { offer, rows } = rounds
  const offers = rows.filter(isOffer)
  const shortLabel = words.t('declined.rounds', { count: sum(offers, ({ repeat }) => repeat?.count ?? 1) })
  // The filters of an earlier round may have been cleared since.
  const dueMs = !isOpen && greatest(offers, ({ records }) => records.at(-1)) === offer && offer.repeat?.dueMs
  const label = dueMs ? words.t('declined.due', { rounds: shortLabel, at: phrases.timestamp(dueMs) }) : shortLabel
  const ordinal = foldOrdinalOfRounds(rounds)
  const { completeOrdinal, atMs = 0 } = isOpen ? (rows[0] as DiagramRow) : offer
  const action = words.t(isOpen ? 'declined.collapse' : 'declined.expand')
  return {
    ...labelledPause(`declined-${ordinal}`, label, completeOrdinal),
    shortLabel,
    shape: 'fold',
    phase: 'offer',
    fold: { ordinal, isOpen, launch: { from: 'client', to: 'agents', action } },
    span: { fromMs: atMs, toMs: atMs },
  }
}
