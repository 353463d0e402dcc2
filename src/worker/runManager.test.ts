import type { FromWorker } from '#model/protocol.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLERKS } from '#sim/kernel/clerk.fixture.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { TOY } from '#sim/kernel/toy.fixture.ts'
import { describe, expect, it, vi } from 'vitest'
import { RunManager } from './runManager.ts'

/** A minimal page: it holds one trace for each run. */
function aPage(cluster = TOY) {
  let clock = 0
  const traces = new Map<string, TraceStore>()
  const resets: Extract<FromWorker, { type: 'reset' }>[] = []
  const issues: string[] = []
  const aheadMs = new Map<string, number>()
  let halted: string | null = null
  const hear = (message: FromWorker): void => {
    if (message.type === 'reset') {
      resets.push(message)
      const trace = traces.get(message.run) ?? new TraceStore()
      trace.truncate(message.records, message.strings)
      traces.set(message.run, trace)
    }
    if (message.type === 'chunk') traces.get(message.run)?.append(message.chunk)
    if (message.type === 'progress') halted = message.halted
    if (message.type === 'progress') aheadMs.set(message.run, message.aheadMs)
    if (message.type === 'issues') issues.push(...message.issues.map(({ path }) => path))
    if (message.type === 'crashed') throw new Error(message.message)
  }
  const runManager = new RunManager(cluster, { nowMs: () => (clock += 1), post: hear })
  return {
    runManager,
    traces,
    resets,
    issues,
    aheadMs,
    halted: () => halted,
    finish: () => {
      while (runManager.busy) runManager.work()
    },
    lines: (run: string) => {
      const trace = traces.get(run) as TraceStore
      return Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i))
    },
  }
}

function textOf(untilMs: number, actions: readonly object[] = []): string {
  return JSON.stringify({ version: 1, seed: 3, agents: [], frameworks: [], actions, untilMs })
}

const open = (run: string, epoch: number, text: string, from: string | null = null, have = 0) =>
  ({ type: 'open', run, epoch, text, from, have }) as const

const SLOW = { atMs: 15_000, do: 'setLatency', latencyMs: [2, 9] }

describe('RunManager', () => {
  it('tells how far a copied branch reaches, also if it has nothing left to compute', { tags: 'long' }, () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(600_000)))
    for (let n = 1; n <= 100; n += 1) {
      page.runManager.setGoal('main', n * 1000, 1_000_000)
      page.finish()
      const trace = page.traces.get('main') as TraceStore
      page.traces.set('copy', trace.fork(trace.count))
      page.aheadMs.delete('copy')
      page.runManager.open(open('copy', n + 1, textOf(600_000), 'main', trace.count))
      page.runManager.setGoal('copy', 500, 1_000_000)
      page.finish()
      expect(page.aheadMs.get('copy'), `after ${n} s`).toBeGreaterThan(500)
    }
  })

  it('sends its last records when a lower goal stops it between two chunks', () => {
    const advance = vi.spyOn(Run.prototype, 'advance')
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(600_000)))
    for (let n = 0; n < 3; n += 1) {
      page.runManager.setGoal('main', 600_000, 1_000_000)
      page.runManager.work()
      page.runManager.setGoal('main', 1, 1)
      page.finish()
      expect(page.traces.get('main').count).toBe(advance.mock.contexts[0].records)
    }
    advance.mockRestore()
  })

  it('computes a run up to its goal and no further', () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(60_000)))
    expect(page.runManager.busy).toBe(false)
    page.runManager.setGoal('main', 5_000, 1_000_000)
    page.finish()
    const trace = page.traces.get('main') as TraceStore
    expect(trace.at[trace.count - 1]).toBeGreaterThan(4_000)
    expect(trace.at[trace.count - 1]).toBeLessThan(10_000)
    expect(page.halted()).toBe(null)
  })

  it('advances the compared run only while the watched run has no work', () => {
    const page = aPage()
    page.runManager.open(open('other', 1, textOf(20_000)))
    page.runManager.open(open('main', 1, textOf(20_000)))
    page.runManager.setGoal('main', 5_000, 1_000_000)
    page.runManager.setGoal('other', 5_000, 1_000_000, true)
    page.runManager.work()
    expect(page.traces.get('main')?.count).toBeGreaterThan(0)
    expect(page.traces.get('other')?.count).toBe(0)
    page.finish()
    expect(page.lines('other')).toEqual(page.lines('main'))
    page.runManager.setGoal('main', 9_000, 1_000_000)
    page.finish()
    expect(page.traces.get('other')?.count).toBeLessThan(page.traces.get('main')?.count as number)
    page.runManager.close('other')
    expect(page.runManager.busy).toBe(false)
  })

  it('resumes from a checkpoint after an edit, with the same records as a run from the start', () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(20_000)))
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    expect(page.halted()).toBe('until')
    const known = page.traces.get('main') as TraceStore
    page.runManager.open(open('main', 2, textOf(20_000, [SLOW]), 'main', known.ordinalAt(SLOW.atMs - 1) + 1))
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    const fresh = aPage()
    fresh.runManager.open(open('main', 1, textOf(20_000, [SLOW])))
    fresh.runManager.setGoal('main', 30_000, 1_000_000)
    fresh.finish()
    expect(page.lines('main')).toEqual(fresh.lines('main'))
    expect(page.resets.map(({ records }) => records)).toEqual([
      0,
      (fresh.traces.get('main')?.ordinalAt(14_999) as number) + 1,
    ])
  })

  it('takes no checkpoint until a short edited run has reached its goal', () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(600_000)))
    const checkpoint = vi.spyOn(Run.prototype, 'checkpoint')
    page.runManager.open(open('main', 2, textOf(600_000, [{ ...SLOW, atMs: 0 }]), 'main'))
    page.runManager.setGoal('main', 600_000, 10_000)
    page.finish()
    const taken = checkpoint.mock.results.map(({ value }) => (value as Checkpoint).records)
    checkpoint.mockRestore()
    expect(taken).toEqual([page.traces.get('main')?.count])
  })

  it('sends the first records after an edit at once, even if the events before them wrote none', () => {
    const chunks: number[] = []
    const post = (message: FromWorker): void => void (message.type === 'chunk' && chunks.push(message.chunk.count))
    const runManager = new RunManager(TOY, { nowMs: () => 0, post })
    runManager.open(open('main', 1, textOf(20_000)))
    runManager.setGoal('main', 10_000, 1_000_000)
    runManager.work()
    const have = chunks.reduce((sum, count) => sum + count, 0)
    chunks.length = 0
    runManager.open(open('main', 2, textOf(20_000, [SLOW]), 'main', have))
    runManager.setGoal('main', 20_000, 1_000_000)
    const { advance } = Run.prototype
    let isSilent = true
    const spy = vi.spyOn(Run.prototype, 'advance').mockImplementation(function (this: Run, limits) {
      // The first events after the replay write no records.
      if (limits?.records !== undefined || !isSilent) return advance.call(this, limits)
      isSilent = false
      return true
    })
    while (chunks.length === 0) runManager.work()
    spy.mockRestore()
    expect(isSilent).toBe(false)
    expect(chunks[0]).toBeLessThan(100)
  })

  it('does not resume from a checkpoint taken in the same millisecond as an edit', { tags: 'long' }, () => {
    const agents = [{ id: 'clerk', resources: 'cpus:1' }]
    const clerksText = (actions: readonly object[]) =>
      JSON.stringify({ version: 1, seed: 3, agents, frameworks: [], actions, untilMs: 40_000 })
    const finished = (page: ReturnType<typeof aPage>, text: string, epoch = 1, have = 0) => {
      page.runManager.open(open('main', epoch, text, epoch === 1 ? null : 'main', have))
      page.runManager.setGoal('main', 41_000, 1_000_000)
      page.finish()
      return page.lines('main')
    }
    const page = aPage(CLERKS)
    const checkpoint = vi.spyOn(Run.prototype, 'checkpoint')
    finished(page, clerksText([]))
    const taken = checkpoint.mock.results.map(({ value }) => value as Checkpoint)
    checkpoint.mockRestore()
    const trace = page.traces.get('main') as TraceStore
    // The clerk's state changed in this millisecond without a record.
    const silent = taken.find(({ at, records }) => records === trace.ordinalAt(at - 1) + 1)
    expect(silent).toBeDefined()
    const { at, records } = silent as Checkpoint
    const edited = clerksText([{ atMs: at, do: 'crashAgent', agent: 'clerk' }])
    expect(finished(page, edited, 2, records)).toEqual(finished(aPage(CLERKS), edited))
  })

  it('restarts from the beginning if the page holds no records of the run before an edit', () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(20_000)))
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    const before = page.lines('main')
    page.runManager.open(open('main', 2, textOf(20_000), 'main'))
    expect(page.resets.map(({ records }) => records)).toEqual([0, 0])
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    expect(page.lines('main')).toEqual(before)
  })

  it("leaves the page's trace as it is until the position of the cut is known", () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(20_000)))
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    const before = page.lines('main')
    const have = page.traces.get('main')?.ordinalAt(SLOW.atMs - 1) as number
    page.runManager.open(open('main', 2, textOf(20_000, [SLOW]), 'main', have + 1))
    expect(page.lines('main')).toEqual(before)
    expect(page.runManager.busy).toBe(true)
  })

  it("copies the shared beginning of a branch and leaves the parent's trace unchanged", () => {
    const page = aPage()
    page.runManager.open(open('main', 1, textOf(20_000)))
    page.runManager.setGoal('main', 30_000, 1_000_000)
    page.finish()
    const before = page.lines('main')
    page.traces.set('b1', (page.traces.get('main') as TraceStore).fork(before.length))
    const have = page.traces.get('main')?.ordinalAt(SLOW.atMs - 1) as number
    page.runManager.open(open('b1', 2, textOf(20_000, [SLOW]), 'main', have + 1))
    page.runManager.setGoal('b1', 30_000, 1_000_000)
    page.finish()
    expect(page.lines('main')).toEqual(before)
    expect(page.lines('b1').slice(0, 1_000)).toEqual(before.slice(0, 1_000))
    expect(page.lines('b1')).not.toEqual(before)
  })

  it('sends only the missing records to a page that already holds the beginning', () => {
    const first = aPage()
    first.runManager.open(open('main', 1, textOf(20_000)))
    first.runManager.setGoal('main', 5_000, 1_000_000)
    first.finish()
    const known = first.traces.get('main') as TraceStore
    const second = aPage()
    second.traces.set('main', known)
    const have = known.count
    second.runManager.open(open('main', 1, textOf(20_000), null, have))
    second.runManager.setGoal('main', 30_000, 1_000_000)
    second.finish()
    expect(second.resets).toMatchObject([{ records: have }])
    const whole = aPage()
    whole.runManager.open(open('main', 1, textOf(20_000)))
    whole.runManager.setGoal('main', 30_000, 1_000_000)
    whole.finish()
    expect(second.lines('main')).toEqual(whole.lines('main'))
  })

  it('answers an invalid document with the paths of its issues', () => {
    const page = aPage()
    page.runManager.open(open('main', 1, '{"version":1,"agents":[],"frameworks":[],"sede":4}'))
    expect(page.issues).toEqual(['/sede'])
    expect(page.runManager.busy).toBe(false)
  })
})

describe('an edit after a rest of the cursor', () => {
  /** Returns the number of replayed records; the trace must equal that of a run from the start. */
  function replayed(restMs: number | null, restsIn = 'main'): number {
    const page = aPage()
    const compute = (request: ReturnType<typeof open>): void => {
      page.runManager.open(request)
      page.runManager.setGoal(request.run, 30_000, 1_000_000)
      page.finish()
    }
    compute(open('fresh', 1, textOf(20_000, [SLOW])))
    compute(open('other', 1, textOf(20_000, [{ ...SLOW, atMs: 10 }])))
    compute(open('main', 1, textOf(20_000)))
    if (restMs !== null) page.runManager.prepareCheckpointAt(restsIn, restMs)
    page.finish()
    const have = (page.traces.get('main') as TraceStore).ordinalAt(SLOW.atMs - 1) + 1
    const resume = vi.spyOn(Run, 'resume')
    compute(open('main', 2, textOf(20_000, [SLOW]), 'main', have))
    const resumedAt = resume.mock.lastCall?.[2].records ?? 0
    resume.mockRestore()
    expect(page.lines('main')).toEqual(page.lines('fresh'))
    return have - resumedAt
  }

  it('replays no record if the cursor rested just before the edit', () => {
    expect(replayed(null)).toBeGreaterThan(0)
    expect(replayed(SLOW.atMs - 1)).toBe(0)
  })

  it.each([
    ['long before the edit', 5000, 'main'],
    ['after the edit', 16_000, 'main'],
    ['after the end of the run', 25_000, 'main'],
    ['in another run', SLOW.atMs - 1, 'other'],
  ])('resumes at an ordinary checkpoint if the cursor rested %s', { tags: 'long' }, (_, atMs, run) => {
    expect(replayed(atMs, run)).toBe(replayed(null))
  })
})
