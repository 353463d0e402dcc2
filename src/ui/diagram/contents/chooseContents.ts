/** Chooses the one row of the diagram that shows its contents. */
import { MAX_AGENTS } from '#views/contents/card.ts'
import { type ContentsRequest, contentsOf, openWaitAfter } from '#views/contents/contents.ts'
import { needsSeveralLines } from '#views/contents/declineCard.ts'
import type { Contents } from '#views/contents/types.ts'
import type { DiagramBody, DiagramRow } from '#views/diagram/types.ts'
import type { Cursor } from '#facts/settings/view.ts'
import type { Flight } from '#store/playback/status.ts'

/** In a shorter flight nobody could follow the contents, so they stand still. */
const MIN_TRAVEL_MS = 150
/** Less virtual time fills no visible part of a wait. */
const MIN_FILLED_MS = 500

/** Where playback is, as far as the contents care. */
export interface ContentsCursor {
  readonly atMs: number
  /** Whether the cursor is at a result or between two rows. Only a wait is shown there. */
  readonly isPastRow: boolean
  /** During a flight, where the cursor still is. */
  readonly before?: Cursor | undefined
}

export interface RowContents {
  readonly rowId: string
  readonly contents: Contents
}

export interface ShownContents {
  /** Index of the card's row, normally the strong one, below which the diagram keeps room. */
  readonly index: number
  /** Changes when the diagram has to scroll again: with the row, when it gets a frame, and when it needs no room. */
  readonly key: string
  readonly room: 'none' | 'usual' | 'tall' | 'whole'
  /** Those of the strong row; null if it has none. */
  readonly own: RowContents | null
  /** Set for the card of a wait that is over, which belongs to no current row. */
  readonly isPast?: true
  /** The time up to which a wait has filled. */
  readonly atMs: number
  /** Null if nothing moves. */
  readonly flight: Flight | null
}

interface Choice extends Omit<ContentsRequest, 'at'> {
  readonly body: DiagramBody
  /** Index of the current or selected row, or of a lesson's last subject; -1 if there is none. */
  readonly strongIndex: number
  readonly contentsCursor?: ContentsCursor | undefined
  readonly flight?: Flight | null | undefined
}

/** A card is tall if it has a third rival, or a line below three bars. */
function roomFor(contents: Contents): ShownContents['room'] {
  if (contents.kind === 'shares') return contents.rivals.length > 2 ? 'tall' : 'usual'
  if (contents.kind === 'decline' && needsSeveralLines(contents)) return 'whole'
  if (contents.kind === 'decline' && contents.statesRule && contents.offers.length > 1) return 'tall'
  if (contents.kind === 'accept' || contents.kind === 'decline')
    return contents.offers.length >= MAX_AGENTS ? 'tall' : 'usual'
  return 'offers' in contents && contents.offers.length > MAX_AGENTS ? 'tall' : 'usual'
}

/**
 * Only the first retries of a crash loop have rows. The backoff after a later one belongs below the loop's frame, which
 * counts it. Returns that frame's last row, or else the strong row.
 */
function indexOfCardRow({ body, strongIndex }: Choice, row: DiagramRow, contents: Contents): number {
  const isBackoff = contents.kind === 'wait' && contents.timer === 'backoff'
  const isLater = isBackoff && contents.fromMs - (row.atMs ?? Infinity) >= MIN_FILLED_MS
  if (!isLater || row.events?.kind !== 'failedAgain') return strongIndex
  const index = body.slice(0, strongIndex).findLastIndex(({ repeat, events }) => repeat && events?.kind === 'backoff')
  return index < 0 ? strongIndex : index
}

/** Null for a diagram without contents. */
export function chooseContents(choice: Choice): ShownContents | null {
  const { trace, ordinal, body, strongIndex, contentsCursor: cursor } = choice
  if (!cursor) return null
  const [row] = strongIndex < 0 ? [] : body.slice(strongIndex, strongIndex + 1)
  const isNewest = strongIndex >= body.newest
  // An earlier row shows its wait as it stood then.
  const then = row && !isNewest ? Math.min(ordinal, row.completeOrdinal) : ordinal
  const atMs = then < ordinal ? (trace.at[then] as number) : cursor.atMs
  const contents = row && (cursor.isPastRow ? openWaitAfter : contentsOf)({ ...choice, ordinal: then, at: atMs }, row)
  const isFlying = choice.flight && choice.flight.stop.rowId === row?.id && choice.flight.durationMs >= MIN_TRAVEL_MS
  const room = contents ? roomFor(contents) : cursor.isPastRow ? 'none' : 'usual'
  const index = row && contents ? indexOfCardRow(choice, row, contents) : strongIndex
  const cardRow = index === strongIndex ? row : body.slice(index, index + 1)[0]
  return {
    index,
    key: `${cardRow?.id} ${row?.hopIndex} ${row?.repeat?.id} ${room === 'none'}`,
    room,
    own: cardRow && contents ? { rowId: cardRow.id, contents } : null,
    atMs,
    flight: (isFlying && choice.flight) || null,
  }
}
