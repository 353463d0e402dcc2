import { must } from '#base/assert.ts'
import { DECLINE_THEN_LAUNCH } from '#content/scenarios/decline-then-launch.ts'
import { LaneRegistry, componentsOf } from '#derive/diagram/lanes.ts'
import { layoutOf } from '#derive/diagram/layout.ts'
import { diagramModel } from '#derive/diagram/model.ts'
import { DEFAULT_VIEW, type Cursor } from '#derive/view.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { Run } from '#sim/kernel/run.ts'
import { describe, expect, it } from 'vitest'
import { Camera, FOLLOW_AT } from './camera.ts'
import type { Input } from './controller.ts'
import { boundsOf, Following } from './following.ts'
import type { DiagramProps } from './types.ts'

const HEIGHT = 600

function aRun() {
  const parsed = parseScenario(DECLINE_THEN_LAUNCH)
  if (!parsed.ok) throw new Error(parsed.error[0]?.message)
  return { run: Run.start(parsed.value, CLUSTER), scenario: parsed.value, trace: new TraceStore() }
}

/** Input of the diagram: by default paused at a cursor, with the records that are already simulated. */
function inputOf(
  { scenario, trace }: ReturnType<typeof aRun>,
  cursor: Cursor,
  given: Partial<DiagramProps> = {},
  height = HEIGHT,
) {
  const paused = { trace, scenario, cursor, view: DEFAULT_VIEW, selection: null, playing: false, reducedMotion: true }
  const props = { ...paused, ...given }
  const model = diagramModel(trace, scenario, DEFAULT_VIEW)
  const layout = layoutOf(new LaneRegistry(componentsOf(scenario), DEFAULT_VIEW), 900)
  const input: Input = { props: props as unknown as DiagramProps, model, layout, width: 900, height }
  return input
}

describe('a run that is opened in its middle and paused', () => {
  it('shows the cursor as soon as its record has arrived, and keeps it at that height', () => {
    const whole = aRun()
    whole.run.advance()
    whole.trace.append(whole.run.takeChunk())
    const ordinal = Math.floor(whole.trace.count * 0.5)
    const cursor = { ordinal, at: must(whole.trace.at[ordinal], 'the record is there') }

    const opened = aRun()
    const camera = new Camera()
    const following = new Following(camera)
    const heights: number[] = []
    let before: Input | null = null
    while (opened.run.halted === null) {
      opened.run.advance({ events: 5 })
      opened.trace.append(opened.run.takeChunk())
      const input = inputOf(opened, cursor)
      following.follow(before, input, 0)
      before = input
      if (opened.trace.count > ordinal) heights.push(input.model.axis.yOf(cursor) - camera.y)
    }
    expect(heights.length).toBeGreaterThan(5)
    expect(Math.min(...heights)).toBeGreaterThan(0)
    expect(Math.max(...heights)).toBeLessThan(HEIGHT)
    expect(Math.max(...heights) - Math.min(...heights)).toBeLessThan(1)
  })
})

describe('a finished run', () => {
  const LOW = 200
  const run = aRun()
  run.run.advance()
  run.trace.append(run.run.takeChunk())
  const cursors = Array.from({ length: run.trace.count }, (_, ordinal) => ({
    ordinal,
    at: must(run.trace.at[ordinal], 'the record is there'),
  }))

  const lowInput = (cursor: Cursor, given: Partial<DiagramProps> = {}) => inputOf(run, cursor, given, LOW)

  /**
   * Height of the cursor on the screen after each step, as a share of the view. Only steps at which the view can scroll
   * freely.
   */
  function sharesOf(steps: readonly Cursor[], given: Partial<DiagramProps>, msBetween = 1000): number[] {
    const camera = new Camera()
    const following = new Following(camera)
    let before: Input | null = null
    return steps.flatMap((cursor, i) => {
      const input = lowInput(cursor, given)
      following.follow(before, input, i * msBetween)
      before = input
      const y = input.model.axis.yOf(cursor)
      return y > LOW ? [(y - camera.y) / LOW] : []
    })
  }

  it('keeps the cursor between 14 % and 80 % of the view at every step, forwards and backwards', () => {
    for (const steps of [cursors, cursors.toReversed()]) {
      const shares = sharesOf(steps, {})
      expect(shares.length).toBeGreaterThan(50)
      expect(Math.min(...shares)).toBeGreaterThanOrEqual(0.139)
      expect(Math.max(...shares)).toBeLessThanOrEqual(0.801)
    }
  })

  it('moves the view only when the cursor leaves that range', () => {
    const shares = sharesOf(cursors, {})
    expect(Math.min(...shares)).toBeLessThan(0.77)
    expect(Math.max(...shares)).toBeGreaterThan(0.77)
  })

  it('keeps the cursor at 75 % of the view while it plays', () => {
    const shares = sharesOf(cursors, { playing: true }, 16)
    expect(shares.length).toBeGreaterThan(50)
    for (const share of shares) expect(share).toBeCloseTo(FOLLOW_AT)
  })

  it('stays where the user scrolled to while it plays, and returns to the cursor with the next step', () => {
    const camera = new Camera()
    const following = new Following(camera)
    const [one, two, three] = [0.5, 0.51, 0.52].map((share) => cursors[Math.floor(share * cursors.length)] as Cursor)
    const first = lowInput(one as Cursor, { playing: true })
    following.follow(null, first, 0)
    camera.move(-LOW, boundsOf(first))
    const scrolled = camera.y
    const second = lowInput(two as Cursor, { playing: true })
    following.follow(first, second, 16)
    expect(camera.y).toBe(scrolled)
    const third = lowInput(three as Cursor)
    following.follow(second, third, 1000)
    expect(third.model.axis.yOf(three as Cursor) - camera.y).toBeCloseTo(FOLLOW_AT * LOW)
  })

  it('scrolls a selected record into view, and does not scroll if it is already visible', () => {
    const camera = new Camera()
    const following = new Following(camera)
    const cursor = cursors[Math.floor(cursors.length * 0.7)] as Cursor
    const plain = lowInput(cursor)
    following.follow(null, plain, 0)
    const before = camera.y
    const near = lowInput(cursor, { selection: cursor.ordinal })
    following.follow(plain, near, 1000)
    expect(camera.y).toBe(before)
    const far = cursors[Math.floor(cursors.length * 0.3)] as Cursor
    const selected = lowInput(cursor, { selection: far.ordinal })
    following.follow(near, selected, 2000)
    expect(selected.model.axis.yOf(far) - camera.y).toBeCloseTo(0.4 * LOW)
  })
})
