// @module-tag long
import { describe, expect, it } from 'vitest'
import {
  type AnyEventObject,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createActor,
  createMachine,
  SimulatedClock,
} from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import type { ChartPicture, PictureGuard } from '#model/chart.ts'
import { exportChart } from '#sim/charts/picture.ts'
import { agentMachine } from '#sim/charts/rich.fixture.ts'
import { allNodes, type Edge } from '#sim/charts/topology.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { machineFromCode } from './xstateCode.fixture.ts'
import { xstateCode } from './xstateCode.ts'

const codeOf = (kind: string): string => xstateCode(exportChart(CLUSTER.definitions.get(kind)!.machine))

/** A timer's event contains the name of its delay, which the copy replaces by its value if it is constant. */
const withoutTimerNames = ({ transitions }: ChartPicture) =>
  transitions
    .map((one) => (one.kind === 'after' ? { ...one, event: `after ${one.delay}` } : one))
    .toSorted((a, b) => `${a.from} ${a.event}`.localeCompare(`${b.from} ${b.event}`))

/** The fields that make the stubs of a guard pass. */
function fieldsFor(guard: PictureGuard | null): object {
  if (guard === null) return {}
  if ('name' in guard) return guard.params ?? { [guard.name]: true }
  return guard.operator === 'not' ? {} : Object.assign({}, ...guard.operands.map(fieldsFor))
}

const distinct = <T>(values: readonly T[]): T[] => [
  ...new Map(values.map((one) => [JSON.stringify(one), one])).values(),
]

/** Walks to every state that `xstate/graph` finds, sends it every event, and returns the transitions that were taken. */
function takenTransitions(machine: AnyStateMachine): Set<Edge> {
  const { transitions } = exportChart(machine)
  const always = transitions.filter(({ kind }) => kind === 'always')
  const inputs = distinct([{}, ...always.map(({ guardTree }) => fieldsFor(guardTree))])
  const events = distinct(
    transitions
      .filter(({ kind }) => kind !== 'always')
      .map(({ event, guardTree }) => ({ type: event === '*' ? 'anyOtherEvent' : event, ...fieldsFor(guardTree) })),
  )
  const taken = new Set<Edge>()
  const run = (input: object, sent: readonly AnyEventObject[]): void => {
    const actor = createActor(machine, {
      input,
      clock: new SimulatedClock(),
      inspect: (seen) => {
        if (seen.type === '@xstate.microstep') for (const edge of seen._transitions) taken.add(edge)
      },
    }).start()
    for (const event of sent) actor.send(event)
    if (actor.getSnapshot().status === 'error') throw actor.getSnapshot().error
    actor.stop()
  }
  const hasUntakenEdge = (state: AnyMachineSnapshot, event: AnyEventObject): boolean =>
    machine
      .getTransitionData(state, event)
      .flatMap((edge) => [edge, ...(edge.target?.[0]?.always ?? [])])
      .some((edge) => !taken.has(edge))
  for (const input of inputs)
    for (const { state, steps } of getShortestPaths(machine, { input, events })) {
      // The first step is the start of the machine.
      const path = steps.slice(1).map(({ event }) => event)
      run(input, path)
      if (state.status === 'active')
        for (const event of events) if (hasUntakenEdge(state, event)) run(input, [...path, event])
    }
  return taken
}

describe.each([...CLUSTER.definitions])('the copied code of %s', (_, { machine: original }) => {
  it('has the states and transitions of the original', () => {
    const picture = exportChart(original)
    const copy = machineFromCode(xstateCode(picture))
    // The stubs of computed delays are constants. As functions, they keep their names in the picture.
    const delays = Object.fromEntries(Object.keys(copy.implementations.delays).map((name) => [name, () => 0]))
    const copied = exportChart(copy.provide({ delays }))
    expect(copied.states).toEqual(picture.states)
    expect(withoutTimerNames(copied)).toEqual(withoutTimerNames(picture))
  })

  it('starts without input, and takes every transition', () => {
    const machine = machineFromCode(xstateCode(exportChart(original)))
    expect(createActor(machine, { clock: new SimulatedClock() }).start().getSnapshot().status).toBe('active')
    const taken = takenTransitions(machine)
    const edges = allNodes(machine.root).flatMap((node) => [node.always ?? [], ...node.transitions.values()].flat())
    const missed = edges.filter((edge) => !taken.has(edge))
    expect(missed.map(({ source, eventType }) => `${source.id}: ${eventType || 'always'}`)).toEqual([])
  })
})

describe('copied code', () => {
  it('is readable, and marks its stubs', async () => {
    await expect(codeOf('agent/executor')).toMatchFileSnapshot('__golden__/agentExecutor.txt')
  })

  it('passes the params of a guard', () => {
    const actor = createActor(machineFromCode(codeOf('marathon/instance')), { input: { condition: 'Killing' } })
    expect(actor.start().getSnapshot().value).toBe('Killing')
  })

  it('evaluates combined guards when a timer fires', () => {
    const stateAfterPull = (input: object) => {
      const clock = new SimulatedClock()
      const actor = createActor(machineFromCode(codeOf('agent/executor')), { input, clock }).start()
      expect(actor.getSnapshot().value).toEqual({ registering: 'pulling' })
      clock.increment(1000)
      return actor.getSnapshot().value
    }
    expect(stateAfterPull({ hasImage: true, hasUris: true })).toEqual({ registering: 'fetching' })
    expect(stateAfterPull({ hasImage: true, isDocker: true })).toEqual({ registering: 'starting' })
  })

  it('keeps names and descriptions that need quotes', () => {
    const odd = createMachine({
      id: 'odd',
      initial: 'it’s',
      states: { 'it’s': { description: `a 'b' "c" \\"\n`, on: { 'x-y': { guard: 'is odd', actions: "don't" } } } },
    })
    for (const picture of [odd, agentMachine].map(exportChart)) {
      const copied = exportChart(machineFromCode(xstateCode(picture)))
      expect(copied.states).toEqual(picture.states)
      expect(copied.transitions.map(({ guard }) => guard)).toEqual(picture.transitions.map(({ guard }) => guard))
    }
  })
})
