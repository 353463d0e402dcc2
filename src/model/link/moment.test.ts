import { checksumOf } from './checksum.fixture.ts'
import { describe, expect, it } from 'vitest'
import { Recorder, type Row } from '#sim/kernel/recorder.ts'
import { StringTable } from '#sim/kernel/stringTable.ts'
import { TraceStore } from '../trace/store.ts'
import { TraceChecksums } from './checksum.ts'
import { locatePosition, positionOf, traceReaches } from './moment.ts'
import { UNTIMED } from './types.ts'

/** A trace of pings: record i is sent at i × 10 ms. */
function traceOf(count: number, change: (row: Row, i: number) => Row = (row) => row): TraceStore {
  const recorder = new Recorder()
  for (let i = 0; i < count; i += 1) {
    const row: Row = {
      at: i * 10,
      type: 'sent',
      from: 'master',
      to: `a${i % 3}`,
      name: `Ping${i % 5}`,
      cause: i - 1,
      link: i,
      due: i * 10 + 2,
      depth: 3,
      body: { i },
    }
    recorder.add(change(row, i))
  }
  const trace = new TraceStore()
  trace.append(recorder.take())
  return trace
}

describe('the checksum of the records up to a given one', () => {
  it('is the same for the same records, whatever follows them', () => {
    const [short, long] = [traceOf(5000), traceOf(9000)]
    for (const ordinal of [-1, 0, 4095, 4096, 4999]) {
      expect(checksumOf(short, ordinal)).toMatch(/^[0-9a-f]{8}$/)
      expect(checksumOf(short, ordinal)).toBe(checksumOf(long, ordinal))
    }
  })

  it('is the same if it was prepared in parts', () => {
    const trace = traceOf(20_000)
    const sums = new TraceChecksums(trace)
    let pieces = 1
    while (!sums.prepare(19_000, 1)) pieces += 1
    expect(pieces).toBeGreaterThan(2)
    expect(sums.at(19_000)).toBe(checksumOf(trace, 19_000))
  })

  it('differs between consecutive records', () => {
    const sums = new TraceChecksums(traceOf(1000))
    const seen = new Set(Array.from({ length: 1000 }, (_, i) => sums.at(i)))
    expect(seen.size).toBe(1000)
  })

  it.each<[string, Partial<Row>]>([
    ['its time', { at: 71 }],
    ['its type', { type: 'exited' }],
    ['its sender', { from: 'a0' }],
    ['its receiver', { to: 'zz' }],
    ['its name', { name: 'Pong' }],
    ['its cause', { cause: 0 }],
    ['its number', { link: 99 }],
    ['its arrival', { due: 73 }],
    ['that it is lost', { due: null }],
  ])('depends on an earlier record %s', (_, keys) => {
    const changed = traceOf(20, (row, i) => (i === 7 ? { ...row, ...keys } : row))
    expect(checksumOf(changed, 6)).toBe(checksumOf(traceOf(20), 6))
    expect(checksumOf(changed, 15)).not.toBe(checksumOf(traceOf(20), 15))
  })

  it('does not depend on bodies, depth and step', () => {
    const shown = traceOf(20, (row) => ({ ...row, depth: 1, step: 2, body: null }))
    expect(checksumOf(shown, 19)).toBe(checksumOf(traceOf(20), 19))
  })

  it('does not depend on the indexes of strings', () => {
    const row = { at: 5, type: 'state', from: 'a', to: 'UP', name: 'go', cause: -1 } as const
    const before = new Recorder()
    for (const name of ['UP', 'DOWN', 'go']) before.add({ at: 0, type: 'exited', from: name, to: name, cause: -1 })
    const trace = new TraceStore()
    trace.append(before.take())
    trace.truncate(0)
    const renumbered = new Recorder(StringTable.continuing(trace.strings))
    renumbered.add({ ...row, link: renumbered.intern('DOWN') })
    trace.append(renumbered.take())
    const plain = new Recorder()
    plain.add({ ...row, link: plain.intern('DOWN') })
    const other = new TraceStore()
    other.append(plain.take())
    expect(trace.to[0]).not.toBe(other.to[0])
    expect(checksumOf(trace, 0)).toBe(checksumOf(other, 0))
  })
})

describe('the moment of a link', () => {
  const trace = traceOf(100)
  const position = positionOf(trace, 42)

  it('consists of ordinal, time, name and checksum', () => {
    expect(position).toEqual({ ordinal: 42, at: 420, name: 'Ping2', checksum: checksumOf(trace, 42) })
  })

  it('is the same record if the run replays identically', () => {
    expect(locatePosition(trace, position)).toEqual({ ordinal: 42, how: 'same' })
    expect(locatePosition(trace, { ...position, checksum: null })).toEqual({ ordinal: 42, how: 'same' })
  })

  it('is the nearest record of that name if an earlier record differs', () => {
    const changed = traceOf(100, (row, i) => (i === 7 ? { ...row, to: 'zz' } : row))
    expect(locatePosition(changed, position)).toEqual({ ordinal: 42, how: 'moved' })
    const later = traceOf(100, (row) => ({ ...row, at: row.at + 30 }))
    expect(locatePosition(later, position)).toEqual({ ordinal: 37, how: 'moved' })
  })

  it('prefers a message to a state of the same name and time, unless the link names the type', () => {
    const mixed = (early: string) =>
      traceOf(60, (row, i) => {
        if (i === 7) return { ...row, to: early }
        if (i < 40 || i > 41) return row
        const exit = { ...row, at: 400, name: 'exit' }
        return i === 40 ? { ...exit, type: 'exited' } : exit
      })
    const [before, today] = [mixed('aa'), mixed('zz')]
    const [state, message] = [positionOf(before, 40), positionOf(before, 41)]
    expect([state.type, message.type, positionOf(before, 42).type]).toEqual(['exited', undefined, undefined])
    expect(locatePosition(today, state)).toEqual({ ordinal: 40, how: 'moved' })
    expect(locatePosition(today, message)).toEqual({ ordinal: 41, how: 'moved' })
    // The message had another ordinal when the link was made.
    expect(locatePosition(today, { ...message, ordinal: 40 })).toEqual({ ordinal: 41, how: 'moved' })
  })

  it('is the last record at its time if the name no longer occurs', () => {
    expect(locatePosition(trace, { ...position, name: 'Gone' })).toEqual({ ordinal: 42, how: 'lost' })
    expect(locatePosition(new TraceStore(), position)).toEqual({ ordinal: -1, how: 'lost' })
  })

  it('is the record with that ordinal if the link contains nothing else', () => {
    const bare = { ordinal: 42, at: UNTIMED, name: '', checksum: null }
    expect(locatePosition(trace, bare)).toEqual({ ordinal: 42, how: 'same' })
    expect(locatePosition(trace, { ...bare, checksum: '00000000' })).toEqual({ ordinal: 42, how: 'lost' })
    expect(locatePosition(trace, { ...bare, ordinal: 400 })).toEqual({ ordinal: 99, how: 'lost' })
    expect(traceReaches(traceOf(43), bare)).toBe(true)
  })

  it('can be resolved once the trace is longer than the moment', () => {
    expect(traceReaches(traceOf(43), position)).toBe(false)
    expect(traceReaches(traceOf(44), position)).toBe(true)
  })
})
