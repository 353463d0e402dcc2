import { describe, expect, it } from 'vitest'
import { LaneRegistry, type Components } from './lanes.ts'
import { CAST } from '../trace.fixture.ts'
import { DEFAULT_VIEW, type ViewOptions } from '../view.ts'

const MANY: Components = {
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'batch', kind: 'batch' },
  ],
  agents: Array.from({ length: 7 }, (_, i) => `agent-${i + 1}`),
}

function ids(view: Partial<ViewOptions>, components: Components = CAST): string[] {
  return new LaneRegistry(components, { ...DEFAULT_VIEW, ...view }).lanes.map(({ id }) => id)
}

describe('lanes of a depth', () => {
  it('are the figure’s at depth 1, with one scheduler per framework', () => {
    expect(ids({ depth: 1 }, MANY)).toEqual(
      'client marathon batch master agent-1 agent-2 agent-3 agent-4 agents executor'.split(' '),
    )
  })

  it('split scheduler, master and executor at depth 2', () => {
    expect(ids({ depth: 2 })).toEqual(
      'client marathon driver:marathon master allocator agent-1 agent-2 execdriver executor task'.split(' '),
    )
  })

  it('add status-update manager and observers at depth 3', () => {
    expect(ids({ depth: 3 })).toEqual(expect.arrayContaining(['observer', 'updates']))
    expect(ids({ depth: 3 })).not.toContain('agents')
  })

  it('show daemon, registry and process only for a BCS scheduler', () => {
    const bcs: Components = { ...CAST, frameworks: [{ id: 'bcs', kind: 'bcs' }] }
    expect(ids({ depth: 2 }, bcs).slice(-3)).toEqual(['daemon', 'registry', 'process'])
    const names = (components: Components) =>
      new LaneRegistry(components, DEFAULT_VIEW).lanes.flatMap(({ name }) => name ?? [])
    expect(names(bcs)).toEqual(['process-executor', 'process-daemon'])
    expect(names({ ...CAST, frameworks: [...CAST.frameworks, ...bcs.frameworks] })).toEqual(names(bcs))
    expect(names(CAST)).toEqual([])
  })

  it('give a second instance of a scheduler its own lane next to the first', () => {
    const entry = new LaneRegistry(CAST, DEFAULT_VIEW)
    expect(entry.laneOf('driver:marathon~2').id).toBe('marathon~2')
    expect(entry.lanes.map(({ id }) => id).slice(1, 3)).toEqual(['marathon', 'marathon~2'])
  })

  it("represent the machines within their component's state", () => {
    const entry = new LaneRegistry(CAST, { ...DEFAULT_VIEW, depth: 2 })
    expect(entry.laneOf('master/offer:O1').id).toBe('master')
    expect(entry.laneOf('agent-1/executor:t').id).toBe('agent-1')
    expect(entry.laneOf('execdriver:t@agent-1').id).toBe('execdriver')
  })
})
