import { describe, expect, it } from 'vitest'
import { LABEL_HEIGHT_PX, rectsOverlap, placeMessageLabels, type LabelRequest } from './messageLabels.ts'
import { ConceptComponents, type Box } from './components.ts'
import { columnsThatFit, conceptLayout, type ConceptLayout } from './layout.ts'
import { pointAlongPath, offsetPath, messagePath } from './paths.ts'
import { flightsAtCursor, cursorDuringAnimation } from './flights.ts'
import { Transcript } from '../panels/transcript.ts'
import type { Components } from '../trace/components.ts'
import { CAST, firstApp, SCENARIO, Story } from '../trace.fixture.ts'
import { DEFAULT_VIEW } from '../view.ts'

function someComponents(frameworks: number, agents: number, kind = 'batch'): Components {
  return {
    frameworks: Array.from({ length: frameworks }, (_, n) => ({ id: `f${n + 1}`, kind })),
    agents: Array.from({ length: agents }, (_, n) => `agent-${n + 1}`),
  }
}

const ids = (components: ConceptComponents): string[] => components.boxes.map(({ id }) => id)
const nobody = (): null => null

describe('the boxes of the concept figure', () => {
  it('are six for one framework and one agent, as in the documentation', () => {
    const components = new ConceptComponents(someComponents(1, 1), { columns: 8, expanded: [] })
    expect(ids(components)).toEqual(['client', 'f1', 'master', 'task@agent-1', 'executor@agent-1', 'agent-1'])
    expect(components.boxes.map(({ layer }) => layer).toSorted()).toEqual([
      'application',
      'application',
      'core',
      'core',
      'service',
      'service',
    ])
  })

  it('show the first four of many and a group for the rest, until it is unfolded', () => {
    const components = someComponents(7, 6)
    const folded = new ConceptComponents(components, { columns: 10, expanded: [] })
    expect(ids(folded).filter((id) => /^f\d$|schedulers/.test(id))).toEqual(['f1', 'f2', 'f3', 'f4', 'schedulers'])
    expect(folded.box('schedulers')?.members).toBe(3)
    expect(folded.box('agents')?.members).toBe(2)
    const open = new ConceptComponents(components, { columns: 10, expanded: ['schedulers'] })
    expect(open.box('f7')).toBeDefined()
    expect(open.box('schedulers')).toBeUndefined()
  })

  it('keep at least one of each side if there is little room', () => {
    const components = new ConceptComponents(someComponents(9, 9), { columns: 4, expanded: [] })
    expect([components.controlColumns, components.executionColumns]).toEqual([2, 2])
  })

  it('represent every component of a run', () => {
    const components = new ConceptComponents(someComponents(1, 6), { columns: 12, expanded: [] })
    const box = (component: string, other = 'master'): string | undefined =>
      components.boxOf(component, other, nobody)?.id
    expect(box('client')).toBe('client')
    expect(box('driver:f1')).toBe('f1')
    expect(box('f1~2')).toBe('f1')
    expect(box('allocator')).toBe('master')
    expect(box('observer:agent-2')).toBe('master')
    expect(box('updates:agent-2')).toBe('agent-2')
    expect(box('agent-2/executor:t')).toBe('agent-2')
    expect(box('execdriver:t@agent-3')).toBe('executor@agent-3')
    expect(box('executor:t@agent-6')).toBe('executor@*')
    expect(box('agent-6')).toBe('agents')
    expect(box('task:t', 'executor:t@agent-1')).toBe('task@agent-1')
    expect(components.boxOf('task:t', 'nobody', () => 'agent-2')?.id).toBe('task@agent-2')
  })

  it('include a registry if BCS takes part', () => {
    expect(
      new ConceptComponents(someComponents(1, 1, 'bcs'), { columns: 8, expanded: [] }).box('registry'),
    ).toBeDefined()
    expect(new ConceptComponents(someComponents(1, 1), { columns: 8, expanded: [] }).box('registry')).toBeUndefined()
  })
})

const SIZES = [
  [868, 585],
  [834, 720],
  [390, 440],
] as const

function laidOut(
  components: Components,
  [width, height]: readonly [number, number],
): { components: ConceptComponents; layout: ConceptLayout } {
  const boxes = new ConceptComponents(components, { columns: columnsThatFit(width), expanded: [] })
  return { components: boxes, layout: conceptLayout(boxes, width, height) }
}

describe.each(SIZES)('the figure in %i × %i px', (width, height) => {
  const casts = [someComponents(1, 1), someComponents(2, 3), someComponents(7, 12), someComponents(1, 2, 'bcs')]

  it('has boxes that do not overlap and are inside their bands', () => {
    for (const one of casts) {
      const { components, layout } = laidOut(one, [width, height])
      const rects = components.boxes.map((box) => ({ box, rect: layout.rects.get(box.id) }))
      for (const [i, { box, rect }] of rects.entries()) {
        const band = layout.bands.find(({ layer }) => layer === box.layer)
        if (!rect || !band) throw new Error(`${box.id} has no place`)
        expect(rect.y).toBeGreaterThanOrEqual(band.y)
        expect(rect.y + rect.height).toBeLessThanOrEqual(band.y + band.height)
        expect(rect.x).toBeGreaterThanOrEqual(layout.nameWidth)
        expect(rect.x + rect.width).toBeLessThanOrEqual(layout.width)
        for (const other of rects.slice(i + 1)) expect(other.rect && rectsOverlap(rect, other.rect), box.id).toBe(false)
      }
    }
  })

  it('fits without horizontal scrolling while groups are folded', () => {
    for (const one of casts) expect(laidOut(one, [width, height]).layout.width).toBe(width)
  })

  it('has lines that end at the edges of boxes and cross none', () => {
    for (const one of casts) {
      const { layout } = laidOut(one, [width, height])
      for (const { a, b, points, logical } of layout.wires) {
        for (const [id, rect] of layout.rects) {
          const inner = { x: rect.x + 2, y: rect.y + 2, width: rect.width - 4, height: rect.height - 4 }
          const steps = Array.from({ length: 41 }, (_, n) => pointAlongPath(points, n / 40))
          const inside = steps.filter(({ x, y }) => rectsOverlap({ x, y, width: 0.1, height: 0.1 }, inner))
          if (!logical) expect(inside, `${a} to ${b} through ${id}`).toEqual([])
        }
      }
    }
  })
})

describe('the path of a message', () => {
  const corner = [
    { x: 0, y: 0 },
    { x: 100, y: 0 },
    { x: 100, y: 50 },
  ]

  it('is travelled at constant speed, also round corners', () => {
    expect(pointAlongPath(corner, 0.5)).toMatchObject({ x: 75, y: 0, ux: 1, uy: 0 })
    expect(pointAlongPath(corner, 1)).toMatchObject({ x: 100, y: 50, ux: 0, uy: 1 })
  })

  it('is offset to the right, so that the way back is separate', () => {
    expect(offsetPath(corner, 8)).toEqual([
      { x: 0, y: 8 },
      { x: 92, y: 8 },
      { x: 92, y: 50 },
    ])
    const { components, layout } = laidOut(someComponents(1, 1), [868, 585])
    const [f, master] = [components.box('f1') as Box, components.box('master') as Box]
    const [there, back] = [messagePath(layout, f, master), messagePath(layout, master, f)]
    expect(Math.abs((there[0]?.x as number) - (back[0]?.x as number))).toBe(16)
  })

  it('is straight if the figure has no line between the boxes', () => {
    const { components, layout } = laidOut(someComponents(1, 1), [868, 585])
    expect(messagePath(layout, components.box('f1') as Box, components.box('agent-1') as Box)).toHaveLength(2)
  })
})

describe('labels of messages', () => {
  const room = { width: 600, height: 400, boxes: [{ x: 200, y: 100, width: 200, height: 80 }] }
  const request = (key: number, x: number, y: number, isOptional = false): LabelRequest => ({
    key,
    x,
    y,
    ux: 0,
    uy: 1,
    width: 110,
    isOptional,
  })

  it('do not overlap and stay inside the figure', () => {
    const requests = Array.from({ length: 9 }, (_, n) => request(n, 590 - n, 220 + n))
    const rects = placeMessageLabels(requests, room).map(({ left, top }) => ({
      x: left,
      y: top,
      width: 110,
      height: LABEL_HEIGHT_PX,
    }))
    expect(rects.length).toBeGreaterThan(3)
    for (const [i, rect] of rects.entries()) {
      expect(rect.x + rect.width).toBeLessThanOrEqual(600)
      for (const other of rects.slice(i + 1)) expect(rectsOverlap(rect, other)).toBe(false)
    }
  })

  it('move off a box, or are left out if the message is older', () => {
    expect(placeMessageLabels([request(1, 300, 140, true)], room)).toEqual([])
    const [{ left, top }] = placeMessageLabels([request(1, 300, 140)], room)
    const rect = { x: left, y: top, width: 110, height: LABEL_HEIGHT_PX }
    expect(room.boxes.filter((box) => rectsOverlap(box, rect))).toEqual([])
  })
})

describe('the figure at a moment', () => {
  const story = firstApp(0)
  const model = new Transcript(story.into(), SCENARIO, DEFAULT_VIEW)
  const components = new ConceptComponents(CAST, { columns: 10, expanded: [] })
  const { trace } = model
  const step = (n: number, type: string): number => {
    for (let i = 0; i < trace.count; i += 1) if (trace.stepOf(i) === n && trace.typeOf(i) === type) return i
    throw new Error(`no step ${n}`)
  }
  const at = (ordinal: number) => ({ ordinal, at: trace.at[ordinal] as number })

  it('has a message at the start of its path when it is sent, and at the end when it arrives', () => {
    const sent = flightsAtCursor(model, components, at(step(7, 'sent'))).flights.at(-1)
    expect(sent).toMatchObject({
      launchStep: 7,
      pathFraction: 0,
      phase: 'flying',
      from: { id: 'master' },
      to: { id: 'agent-1' },
    })
    const arrived = flightsAtCursor(model, components, at(step(7, 'delivered'))).flights.at(-1)
    expect(arrived).toMatchObject({ launchStep: 7, pathFraction: 1, phase: 'delivered', age: 0 })
  })

  it('has the message halfway at half of the step that delivers it', () => {
    const halfway = cursorDuringAnimation(model, at(step(7, 'sent')), step(7, 'delivered'), 0.5)
    const { flights } = flightsAtCursor(model, components, halfway)
    expect(flights.find((flight) => flight.launchStep === 7)).toMatchObject({ phase: 'flying', pathFraction: 0.5 })
  })

  it('shows the messages that have just arrived in paler colours', () => {
    const ages = flightsAtCursor(model, components, at(step(6, 'delivered'))).flights.map(({ launchStep: n, age }) => [
      n,
      age,
    ])
    expect(ages).toContainEqual([6, 0])
    expect(ages).toContainEqual([5, 1])
  })

  it('drops a lost message on its path', () => {
    const lost = new Story()
    lost.state('master', 'running')
    lost.wait(2)
    const ordinal = lost.lose('driver:marathon', 'master', 'ACCEPT')
    const broken = new Transcript(lost.into(), SCENARIO, DEFAULT_VIEW)
    const { flights } = flightsAtCursor(broken, components, { ordinal, at: 2 })
    expect(flights).toMatchObject([{ phase: 'lost', pathFraction: 0.6, from: { id: 'marathon' } }])
  })
})
