import type { Chart, PictureState, PictureTransition } from '#model/chart.ts'
import { describe, expect, it } from 'vitest'
import { Story } from '#facts/trace/trace.fixture.ts'
import { buildDrawing } from './drawing.ts'
import { layOutChart } from './layout.ts'
import { markedLines } from './path.ts'
import { machineSteps } from './transitions.ts'

function goes(from: string, to: string | null, event: string): PictureTransition {
  return { from, to, kind: 'event', event, guard: null, guardTree: null, actions: [], delay: null, reenter: false }
}

function state(path: string, parent: string | null, initial: string | null = null): PictureState {
  return {
    path,
    name: path,
    parent,
    kind: initial ? 'compound' : 'atomic',
    initial,
    entry: [],
    exit: [],
    description: null,
  }
}

const CHART: Chart = {
  kind: 'unplanned',
  picture: {
    machine: 'm',
    states: [
      state('', null, 'out'),
      state('out', ''),
      state('in', '', 'in.idle'),
      state('in.idle', 'in'),
      state('left', ''),
    ],
    transitions: [],
  },
  next: {
    out: [
      goes('out', 'in', 'register'),
      goes('out', 'in', 'reregister'),
      goes('out', 'out', 'retry'),
      goes('out', null, 'ping'),
    ],
    'in.idle': [goes('in', 'left', 'leave')],
    left: [],
  },
}
const drawing = buildDrawing(CHART)
const layout = layOutChart(
  drawing,
  { width: 700, height: 300 },
  { name: ({ id }) => id, members: () => '', title: () => '', label: () => 'any' },
)

describe('the drawing of a machine', () => {
  it('has one arrow for each pair of boxes, and none for events that change no state', () => {
    expect(drawing.arrows.map(({ from, to, moves }) => [from, to, moves.length])).toEqual([
      ['out', 'in.idle', 2],
      ['in.idle', 'left', 1],
    ])
  })
})

describe('the path on a chart', () => {
  const story = new Story()
  story.state('agent-1', 'out')
  const entered = story.state('agent-1', 'in.idle', 'reregister')
  const thrownOut = story.state('agent-1', 'out', 'unheardOf')
  story.state('agent-1', '', 'gone')
  const restarted = story.state('agent-1', 'out')
  const trace = story.into()
  const linesAt = (ordinal: number) =>
    markedLines(CHART, drawing, layout, machineSteps(trace, CHART, 'agent-1', ordinal), ({ event }) => event)
  const marksAt = (ordinal: number) =>
    linesAt(ordinal).map(({ arrow, role, label }) => `${arrow.from}>${arrow.to} ${role} ${label?.lines}`)

  it('names the last step by its own event, and marks what can follow', () => {
    expect(marksAt(entered)).toEqual(['out>in.idle last reregister', 'in.idle>left next any'])
  })

  it('adds an arrow for a step that has none, and moves no other', () => {
    expect(marksAt(thrownOut)).toEqual([
      'out>in.idle taken any',
      'in.idle>left other any',
      'in.idle>out last unheardOf',
    ])
    expect(
      linesAt(thrownOut)
        .slice(0, 2)
        .map(({ points }) => points),
    ).toEqual(layout.lines.map(({ points }) => points))
  })

  it('begins anew after a restart', () => {
    expect(marksAt(restarted)).toEqual(['out>in.idle next any', 'in.idle>left other any'])
  })
})
