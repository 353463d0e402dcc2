// @module-tag long
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { main } from '#cli/main.ts'
import { readParameters, variantOf } from '#features/sweep/model/parameters.ts'
import { encodeLink } from '#model/link/encode.ts'
import { deflate } from '#model/link/platform.fixture.ts'
import type { ToWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import { shrink, sweep, type SweepFindings, type Sweep } from './sweeping.ts'
import { QuestionWorkers } from '#store/simulator/questionWorkers.ts'
import { asWorker, FakeWorker } from '#store/simulator/sweeping.fixture.ts'

const DOCUMENT = {
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:2;mem:2048' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 60', cpus: 1 } }],
  untilMs: 8000,
} as unknown as ScenarioDocument

const SWEEP: Sweep = {
  document: DOCUMENT,
  find: 'lost and waits(/web) > 1s',
  vary: 'losses=0..4,latencyMs=5..400',
  from: 1,
  to: 12,
}

const { signal } = new AbortController()
const fakeWorkers = (behaviour = {}) => new QuestionWorkers(() => asWorker(new FakeWorker(behaviour)))

async function inPage(workerCount: number, job = SWEEP): Promise<SweepFindings> {
  let last: SweepFindings | null = null
  await sweep(job, fakeWorkers(), workerCount, (found) => (last = found), signal)
  if (!last) throw new Error('nothing was told')
  return last
}

async function byCommand(to: number, ...more: string[]): Promise<Record<string, unknown>[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-'))
  let out = ''
  const write = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    out += String(text)
    return true
  })
  try {
    writeFileSync(path.join(folder, 's.json'), JSON.stringify(DOCUMENT))
    const words = ['--seeds', `1..${to}`, '--find', SWEEP.find, '--vary', SWEEP.vary, '--distinct', ...more]
    expect(await main(['sweep', 's.json', ...words], { cwd: folder, root: folder })).toBe(0)
  } finally {
    write.mockRestore()
    process.stdout.removeAllListeners('error')
    rmSync(folder, { recursive: true, force: true })
  }
  return out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>)
}

describe('a sweep in the page', () => {
  it('finds the same hits and links as the command, with any number of workers', async () => {
    const lines = await byCommand(SWEEP.to)
    const summary = lines.pop()
    const found = await inPage(3)
    expect(summary).toEqual({ runs: found.total, hits: found.hits, distinct: found.hitGroups.length })
    expect(found).toMatchObject({ tried: 12, impossible: 0, failed: 0 })
    expect(found.hits).toBeGreaterThan(0)
    expect(found.hits).toBeLessThan(12)
    expect(found.hitGroups.reduce((sum, { runs }) => sum + runs, 0)).toBe(found.hits)
    const parameters = readParameters(SWEEP.vary, DOCUMENT)
    const result = await Promise.all(
      found.hitGroups.map(async ({ hit: { seed, position } }) => {
        const document = variantOf(withDefaultEnd(DOCUMENT), seed, parameters.ok ? parameters.value : [])
        const link = await encodeLink({ document, base: null, position }, deflate)
        return { seed, at: position.at, link: link.ok ? link.value : '', record: position.ordinal }
      }),
    )
    expect(result).toEqual(lines)
    expect(await inPage(1)).toEqual(found)
  })

  it('shrinks to the same scenario as the command', async () => {
    const [first] = await byCommand(3, '--shrink')
    const small = await shrink(SWEEP, Number(first?.['seed']), fakeWorkers(), signal)
    if (!small.ok) throw new Error(String(small.answer))
    const { document, hit } = small.answer
    const link = await encodeLink({ document, base: null, position: hit.position }, deflate)
    expect(link).toMatchObject({ ok: true, value: first?.['link'] })
  })

  it('skips a run that crashes every worker, and counts it as failed', async () => {
    const poison = (message: ToWorker): boolean => {
      const seeds = message.type === 'ask' && message.question.kind === 'trials' ? message.question.seeds : null
      return Array.isArray(seeds) && seeds.includes(7)
    }
    let last: SweepFindings | null = null
    await sweep(SWEEP, fakeWorkers({ dies: poison }), 2, (found) => (last = found), signal)
    expect(last).toMatchObject({ tried: 12, failed: 1 })
  })

  it('counts the runs whose varied values make no valid scenario', async () => {
    const found = await inPage(1, { ...SWEEP, vary: '/agents/0/count=-1..1', from: 1, to: 6 })
    expect(found.tried).toBe(6)
    expect(found.impossible).toBeGreaterThan(0)
  })
})

it.each([
  ['the next offer', 5],
  ['a pull', 6],
])('keeps the agent when it minimizes a wait for %s', async (_, seconds) => {
  const app = { id: '/web', cpus: 1, container: { type: 'DOCKER', docker: { image: 'nginx' } } }
  const document = { ...DOCUMENT, actions: [{ ...DOCUMENT.actions[0], app }], untilMs: 20_000 }
  const job = { ...SWEEP, document, find: `waits(/web) > ${seconds}s`, vary: '' }
  const { answer } = await shrink(job, 1, fakeWorkers(), signal)
  expect(answer.document.agents).toEqual(DOCUMENT.agents)
  expect(answer.document.untilMs).toBeLessThan(12_000)
})

it('reports a name that no run has', async () => {
  const job = { ...SWEEP, find: 'waits(/wbe) > 1s or waits(/web) > 1s', to: 3 }
  expect((await inPage(2, job)).unseen).toEqual(['/wbe'])
})
