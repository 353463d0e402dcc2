// @module-tag long
import fs, { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { makeRng, nextInt } from '#base/rng.ts'
import { type Loose, SMALL, TestCluster } from '#live/cluster.fixture.ts'
import { sessionInFile, sessionInMemory } from './servedSession.ts'

/** After this number of further writes the process "dies": the next one writes only a part, and all later ones fail. */
const death = { writesLeft: Number.POSITIVE_INFINITY, part: 0 }

const { writeSync } = fs

function dyingWrite(handle: number, bytes: Uint8Array, ...[offset, length, position]: number[]) {
  death.writesLeft -= 1
  if (death.writesLeft >= 0) return writeSync(handle, bytes, offset, length, position)
  // The header lies within one page, which the system writes at once.
  const isHeader = position === 0 && length === 256
  if (death.writesLeft === -1 && !isHeader) writeSync(handle, bytes, offset, Math.floor(length * death.part), position)
  throw Object.assign(new Error('killed'), { code: 'ENOSPC' })
}

/** Test files share their modules, so a mock of the module would miss those that are already loaded. */
function writeWith(write: unknown) {
  Object.assign(fs, { writeSync: write })
  syncBuiltinESMExports()
}

beforeAll(() => writeWith(dyingWrite))
afterAll(() => writeWith(writeSync))

let place: { cwd: string; root: string }
let file: string
const app = (id: string) => ({ id, cmd: 'sleep 9999', cpus: 0.01, mem: 32 })
const appIds = (live: TestCluster) => live.json<Loose>('GET', '/v2/apps').apps.map(({ id }: Loose) => id)

async function open(names = ['small.json']) {
  const kept = await sessionInFile('state', names, place)
  return { ...kept, now: kept.cluster.session.now, live: new TestCluster(kept.cluster) }
}

beforeEach(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-state-'))
  place = { cwd: folder, root: folder }
  file = path.join(folder, 'state')
  writeFileSync(path.join(folder, 'small.json'), JSON.stringify(SMALL))
})

afterEach(() => {
  death.writesLeft = Number.POSITIVE_INFINITY
  vi.unstubAllEnvs()
  rmSync(place.cwd, { recursive: true })
})

describe('a state file', () => {
  it('loses no answered change and no answered time in twenty kills', async () => {
    const rng = makeRng(1, 'kills')
    const answered: string[] = []
    let answeredAt = 0
    for (let kill = 0, n = 0; kill <= 20; kill += 1) {
      death.writesLeft = Number.POSITIVE_INFINITY
      const { live, save, now } = await open()
      expect(now).toBe(answeredAt || now)
      expect(appIds(live)).toEqual(answered)
      Object.assign(death, { writesLeft: nextInt(rng, 0, 5), part: nextInt(rng, 0, 100) / 100 })
      for (;;) {
        live.wait(nextInt(rng, 0, 300))
        const id = `/app-${(n += 1)}`
        live.ask('POST', '/v2/apps', app(id))
        if (save() !== null) break
        expect(death.writesLeft).toBeLessThan(5)
        answered.push(id)
        answeredAt = live.cluster.session.now
      }
    }
    expect(answered.length).toBeGreaterThan(10)
  })

  it('keeps the clock, a reset and the first scenario, for the user alone', async () => {
    const before = await open()
    before.live.ask('POST', '/live/reset', { ...SMALL, agents: [{ id: 'only' }] })
    const clock = before.live.json('POST', '/live/clock', { speed: 7, paused: true, advanceMs: 1234 })
    expect(before.close()).toBe('state')
    expect(readdirSync(place.cwd).sort()).toEqual(['small.json', 'state'])
    if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600)
    const { live, isResumed } = await open([])
    const agents = () => live.json<Loose>('GET', '/slaves').slaves.length
    expect([isResumed, live.json('GET', '/live/clock'), agents()]).toEqual([true, clock, 1])
    live.ask('POST', '/live/reset')
    expect(agents()).toBe(2)
  })

  it('catches up after a write has failed', async () => {
    const { live, save } = await open()
    live.ask('POST', '/v2/apps', app('/a'))
    Object.assign(death, { writesLeft: 0, part: 0.5 })
    expect(save()).toBe('state cannot be written: the disk is full')
    death.writesLeft = Number.POSITIVE_INFINITY
    expect(save()).toBeNull()
    expect(appIds((await open()).live)).toEqual(['/a'])
  })

  const rewrite = (change: (text: string) => string) => () => writeFileSync(file, change(readFileSync(file, 'utf8')))
  it.each([
    ['it ends after', rewrite((text) => text.slice(0, -20))],
    ['its first line cannot be read', rewrite((text) => text.slice(0, 40))],
    ['its checksum does not match', rewrite((text) => text.replace('sleep 9999', 'sleep 9998'))],
    ['its checksum does not match', rewrite((text) => text.replace('"speed":1', '"speed":2'))],
    ['it has other data', () => appendFileSync(file, 'notes\n')],
    ['has version 2', rewrite((text) => text.replace('"version":1', '"version":2'))],
    ['is not a state file', rewrite(() => JSON.stringify(SMALL))],
  ])('is refused and left unchanged: %s', async (reason, damage) => {
    const { live, close } = await open()
    live.ask('POST', '/v2/apps', app('/a'))
    close()
    damage()
    const damaged = readFileSync(file, 'utf8')
    await expect(open()).rejects.toThrow(reason)
    expect([readFileSync(file, 'utf8'), readdirSync(place.cwd).length]).toEqual([damaged, 2])
  })

  it('is refused with another scenario, in a missing folder, and while another process has it', async () => {
    ;(await open()).close()
    await expect(open(['first-app'])).rejects.toThrow('holds a session of another scenario')
    await expect(sessionInFile('no/state', [], place)).rejects.toThrow('its folder does not exist')
    writeFileSync(`${file}.lock`, String(process.ppid))
    await expect(open()).rejects.toThrow(`in use by process ${process.ppid}`)
  })
})

describe('a session without a state file', () => {
  it('is saved at the end if it was changed', async () => {
    vi.stubEnv('XDG_STATE_HOME', place.cwd)
    const { cluster, close } = await sessionInMemory(['small.json'], place)
    const live = new TestCluster(cluster)
    expect([appIds(live), close()]).toEqual([[], null])
    live.ask('POST', '/v2/apps', app('/a'))
    const saved = close() ?? ''
    expect(path.dirname(saved)).toBe(path.join(place.cwd, 'mesoscope'))
    if (process.platform !== 'win32') expect(statSync(saved).mode & 0o777).toBe(0o600)
    expect(appIds(new TestCluster((await sessionInFile(saved, [], place)).cluster))).toEqual(['/a'])
  })
})
