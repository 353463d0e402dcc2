// @module-tag long
import { describe, expect, it } from 'vitest'
import { createActor, createMachine } from 'xstate'
import type { ChartPicture } from '#model/chart.ts'
import { exportChart } from '#sim/charts/picture.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { xstateConfig } from './xstateConfig.ts'

const edges = ({ transitions }: ChartPicture): string[] =>
  transitions
    .map(({ from, to, kind, event, guard, delay }) => {
      const trigger = { event, always: 'when', after: `after ${delay}` }[kind]
      return [from, to, trigger, guard].join(' ').trim()
    })
    .toSorted()

describe.each([...CLUSTER.definitions])('the copied definition of %s', (_, { machine }) => {
  it('starts in XState, and has the states and transitions of the original', () => {
    const original = exportChart(machine)
    const copy = createMachine(JSON.parse(JSON.stringify(xstateConfig(original))))
    const actor = createActor(copy)
    actor.subscribe({ error: () => undefined })
    const { status, error } = actor.start().getSnapshot()
    actor.stop()
    expect([status, error]).toEqual(['active', undefined])
    const copied = exportChart(copy)
    expect(copied.states).toEqual(original.states)
    expect(edges(copied)).toEqual(edges(original))
  })
})
