/**
 * Markers are the user's bookmarks in a run. Each has the index of a trace record (`ordinal`, -1 for the start) and its
 * virtual ms (`at`). If an edit has changed the earlier records, a marker is found by its time.
 */
import type { TraceStore } from '#model/trace/store.ts'
import { currentBranch, type Branch, type Cursor, type Marker, type Session } from './session.ts'

/** More markers would not fit a link. */
export const MAX_MARKERS = 50
export const MAX_MARKER_NAME = 60

/** The marker's moment in a run: its record, or the last record at its time if the run has a different past. */
export function cursorOfMarker(trace: TraceStore, { ordinal, at }: Marker): Cursor {
  const isRecordUnchanged = ordinal < 0 || trace.at[ordinal] === at
  return isRecordUnchanged ? { ordinal, at } : { ordinal: trace.count === 0 ? -1 : trace.ordinalAt(at), at }
}

/** Ascending by moment. */
function sorted(markers: readonly Marker[]): readonly Marker[] {
  return markers.toSorted((a, b) => a.at - b.at || a.ordinal - b.ordinal)
}

export function markersOf(session: Session): readonly Marker[] {
  return session.branchIds.length === 0 ? [] : currentBranch(session).markers
}

/** The marker on the cursor's record, or null. */
export function markerAtCursor(session: Session): Marker | null {
  const isAtCursor = (marker: Marker): boolean =>
    cursorOfMarker(currentBranch(session).trace, marker).ordinal === session.cursor.ordinal
  return markersOf(session).find(isAtCursor) ?? null
}

/** Adds a marker at the cursor. Returns the same array if the record has a marker or the limit is reached. */
export function withMarker({ markers, trace }: Branch, cursor: Cursor, name = ''): readonly Marker[] {
  const { ordinal } = cursor
  const isMarked = markers.some((marker) => cursorOfMarker(trace, marker).ordinal === ordinal)
  if (isMarked || markers.length >= MAX_MARKERS) return markers
  // Ordinals must be unique. After an edit, an old marker may still have this ordinal, so we update that marker.
  const others = markers.map((old) => (old.ordinal === ordinal ? { ...old, ...cursorOfMarker(trace, old) } : old))
  return sorted([...others, { ordinal, at: Math.floor(cursor.at), name: name.slice(0, MAX_MARKER_NAME) }])
}

export function withMarkerRenamed(markers: readonly Marker[], ordinal: number, name: string): readonly Marker[] {
  const truncated = name.slice(0, MAX_MARKER_NAME)
  return markers.map((marker) => (marker.ordinal === ordinal ? { ...marker, name: truncated } : marker))
}

export function withoutMarker(markers: readonly Marker[], ordinal: number): readonly Marker[] {
  return markers.filter((marker) => marker.ordinal !== ordinal)
}

/** The next marker after the cursor, or the last one before it; null if there is none. */
export function adjacentMarker(session: Session, direction: 1 | -1): Marker | null {
  const { ordinal } = session.cursor
  const { trace, markers } = currentBranch(session)
  const isBeyond = (marker: Marker): boolean => Math.sign(cursorOfMarker(trace, marker).ordinal - ordinal) === direction
  return (direction === 1 ? markers.find(isBeyond) : markers.findLast(isBeyond)) ?? null
}

/** Merges two lists with one marker for each record; names of the second list win. */
export function mergeMarkers(markers: readonly Marker[], added: readonly Marker[]): readonly Marker[] {
  const others = markers.filter(({ ordinal }) => added.every((marker) => marker.ordinal !== ordinal))
  return sorted([...others, ...added]).slice(0, MAX_MARKERS)
}

/** Longest text of markers in a link. Source: `model/link/keys.ts`. */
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
    return match ? [{ ordinal: Number(ordinal), at: Number(at), name: name.slice(0, MAX_MARKER_NAME) }] : []
  })
  return sorted(found).slice(0, MAX_MARKERS)
}
