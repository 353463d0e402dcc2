/**
 * Markers are the user's bookmarks in a simulated run. A marker stores the index of a record in the run's trace
 * (`ordinal`, -1 for the start) and its virtual time in ms (`at`). The stored ordinal also serves as the marker's id.
 *
 * Editing the scenario renumbers the records, but leaves the markers as they are. A marker set on record 37 at 12 s is
 * stale if record 37 now has another time. It is then shown on the last record up to 12 s.
 *
 * Each branch (a variant of the scenario) has its own markers. A cursor is a playback position.
 */
import type { TraceStore } from '#model/trace/store.ts'
import { currentBranch, type Branch, type Cursor, type Marker, type Session } from './session.ts'
import { shownCursor } from '../playback/selectedRow.ts'

/** More markers would not fit into a shared link. */
export const MAX_MARKERS = 50
export const MAX_MARKER_NAME_LENGTH = 60

/** Where a marker is shown: on its stored record or, if the marker is stale, on the last record up to its time. */
export function cursorOfMarker(trace: TraceStore, { ordinal, at }: Marker): Cursor {
  const isRecordUnchanged = ordinal < 0 || trace.at[ordinal] === at
  return isRecordUnchanged ? { ordinal, at } : { ordinal: trace.count === 0 ? -1 : trace.ordinalAt(at), at }
}

function sortedByTime(markers: readonly Marker[]): readonly Marker[] {
  return markers.toSorted((a, b) => a.at - b.at || a.ordinal - b.ordinal)
}

export function markersOf(session: Session): readonly Marker[] {
  return session.branchIds.length === 0 ? [] : currentBranch(session).markers
}

/** The marker on the cursor's record, or null. */
export function markerAtCursor(session: Session): Marker | null {
  const isAtCursor = (marker: Marker): boolean =>
    cursorOfMarker(currentBranch(session).trace, marker).ordinal === shownCursor(session).ordinal
  return markersOf(session).find(isAtCursor) ?? null
}

/** Gives a stale marker the first unused ordinal from the one at which it is shown. Its time keeps it in place. */
function withUnusedId(stale: Marker, markers: readonly Marker[], trace: TraceStore): Marker {
  const used = new Set(markers.map((marker) => marker.ordinal))
  let { ordinal } = cursorOfMarker(trace, stale)
  while (used.has(ordinal)) ordinal += 1
  return { ...stale, ordinal }
}

/** Adds a marker at the cursor. Returns the same array if the record has a marker or the limit is reached. */
export function withMarker({ markers, trace }: Branch, cursor: Cursor, name = ''): readonly Marker[] {
  const { ordinal } = cursor
  const isMarked = markers.some((marker) => cursorOfMarker(trace, marker).ordinal === ordinal)
  if (isMarked || markers.length >= MAX_MARKERS) return markers
  // A stale marker that is shown elsewhere may still store this ordinal. It needs another id.
  const others = markers.map((old) => (old.ordinal === ordinal ? withUnusedId(old, markers, trace) : old))
  return sortedByTime([...others, { ordinal, at: Math.floor(cursor.at), name: name.slice(0, MAX_MARKER_NAME_LENGTH) }])
}

export function withMarkerRenamed(markers: readonly Marker[], ordinal: number, name: string): readonly Marker[] {
  const truncated = name.slice(0, MAX_MARKER_NAME_LENGTH)
  return markers.map((marker) => (marker.ordinal === ordinal ? { ...marker, name: truncated } : marker))
}

export function withoutMarker(markers: readonly Marker[], ordinal: number): readonly Marker[] {
  return markers.filter((marker) => marker.ordinal !== ordinal)
}

/** The next marker after the cursor, or the last one before it; null if there is none. */
export function adjacentMarker(session: Session, direction: 1 | -1): Marker | null {
  const { ordinal } = shownCursor(session)
  const { trace, markers } = currentBranch(session)
  const isBeyond = (marker: Marker): boolean => Math.sign(cursorOfMarker(trace, marker).ordinal - ordinal) === direction
  return (direction === 1 ? markers.find(isBeyond) : markers.findLast(isBeyond)) ?? null
}

/** Merges two lists. An added marker replaces one with the same ordinal. */
export function mergeMarkers(markers: readonly Marker[], added: readonly Marker[]): readonly Marker[] {
  const others = markers.filter(({ ordinal }) => added.every((marker) => marker.ordinal !== ordinal))
  return sortedByTime([...others, ...added]).slice(0, MAX_MARKERS)
}

/** A longer text would be rejected when the link is read (`model/link/keys.ts`). */
const MAX_TEXT_LENGTH = 2000

/** Markers for a link: `37@12104:name`, joined by `~` (replaced in names). Those that do not fit are left out. */
export function markersText(markers: readonly Marker[]): string {
  let text = ''
  for (const { ordinal, at, name } of markers) {
    const added = `${text === '' ? '' : '~'}${ordinal}@${at}:${name.replaceAll('~', '-')}`
    if (text.length + added.length > MAX_TEXT_LENGTH) break
    text += added
  }
  return text
}

/** Parses the markers of a link. Invalid markers are dropped. */
export function parseMarkers(text: string | undefined): readonly Marker[] {
  const found = (text ?? '').split('~').flatMap((part): Marker[] => {
    const [match, ordinal, at, name = ''] = /^(-1|\d{1,9})@(\d{1,12}):(.*)$/.exec(part) ?? []
    return match ? [{ ordinal: Number(ordinal), at: Number(at), name: name.slice(0, MAX_MARKER_NAME_LENGTH) }] : []
  })
  return sortedByTime(found).slice(0, MAX_MARKERS)
}
