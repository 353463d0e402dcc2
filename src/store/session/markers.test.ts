import { describe, expect, it } from 'vitest'
import { TraceStore } from '#model/trace/store.ts'
import {
  markerAtCursor,
  parseMarkers,
  markersText,
  cursorOfMarker,
  MAX_MARKERS,
  withMarker,
  withMarkerRenamed,
  withoutMarker,
} from './markers.ts'
import type { Branch, Marker } from './session.ts'

/** One record every 10 ms. */
const trace = { count: 10, at: Array.from({ length: 10 }, (_, n) => 10 * n), ordinalAt: (ms) => Math.floor(ms / 10) }
const branch = (markers: readonly Marker[]): Branch => ({ markers, trace }) as Branch
const A = { ordinal: 3, at: 40, name: 'a' }
const B = { ordinal: 9, at: 90, name: '' }

describe('markers', () => {
  it('are sorted by time, with at most one for each record', () => {
    const two = withMarker(branch([B]), { ordinal: 3, at: 40.7 }, 'a')
    expect(two).toEqual([A, B])
    expect(withMarker(branch(two), { ordinal: 9, at: 90 })).toBe(two)
  })

  it('keep distinct ids and their positions when a new marker takes the id of a stale one', () => {
    const markers = withMarker(branch([A, { ordinal: 4, at: 50, name: 'b' }]), { ordinal: 3, at: 30 })
    expect(new Set(markers.map(({ ordinal }) => ordinal)).size).toBe(3)
    expect(markers.map((marker) => cursorOfMarker(trace, marker).ordinal)).toEqual([3, 4, 5])
  })

  it('are limited in number', () => {
    const many = Array.from({ length: MAX_MARKERS }, (_, n) => ({ ordinal: n, at: n, name: '' }))
    expect(withMarker(branch(many), { ordinal: 1000, at: 1000 })).toBe(many)
  })

  it('are renamed and removed by the ordinal of their record', () => {
    expect(withMarkerRenamed([A, B], 9, 'here')).toEqual([A, { ...B, name: 'here' }])
    expect(withoutMarker([A, B], 3)).toEqual([B])
  })

  it("are found by their time if the run's past has changed", () => {
    const empty = new TraceStore()
    expect(cursorOfMarker(empty, A)).toEqual({ ordinal: -1, at: 40 })
    expect(cursorOfMarker(empty, { ordinal: -1, at: 0, name: '' })).toEqual({ ordinal: -1, at: 0 })
  })

  it('survive the round trip through a link, whatever their names', () => {
    const named = [A, { ...B, name: '第 6 步: accept @ 12' }]
    expect(parseMarkers(markersText(named))).toEqual(named)
    expect(parseMarkers(markersText([{ ...A, name: 'a~b' }]))).toEqual([{ ...A, name: 'a-b' }])
  })

  it('are dropped if their text in a link is invalid', () => {
    expect(parseMarkers(undefined)).toEqual([])
    expect(parseMarkers('x~3@~3@40:a~-7@1:~1e9@2:q')).toEqual([A])
  })

  it('stay at the cursor after an edit has shifted their record', () => {
    const cursor = { ordinal: 4, at: 40 }
    expect(markerAtCursor({ branchIds: ['b0'], current: 'b0', branches: { b0: branch([A]) }, cursor })).toBe(A)
    expect(withMarker(branch([A]), cursor)).toEqual([A])
    expect(withMarker(branch([A]), { ordinal: 3, at: 30 }).map(({ ordinal }) => ordinal)).toEqual([3, 4])
  })
})
