// @module-tag long
/**
 * Compares the shipped charts with the output of XState's own graph tools: every state is reachable and every edge is
 * exported correctly.
 */
import { getAdjacencyMap, toDirectedGraph } from 'xstate/graph'
import { describe, expect, it } from 'vitest'
import type { AnyStateMachine } from 'xstate'
import { exportChart } from '../charts/picture.ts'
import { CLUSTER } from './index.ts'

const SHIPPED = [...CLUSTER.definitions].map(([kind, { machine }]) => [kind, machine] as const)

interface GuardedEvent {
  readonly type: string
  /** Guards that are true for the event. */
  readonly holding: readonly string[]
  readonly body: object
}

/** Data for machines that read their input or the body of an event. */
const INPUT = { behaviour: { exitCode: 0 } }
const BODY = { command: 'sleep 1', exitCode: 0, task: { command: 'sleep 1' } }

/** The machine with guards that are true if the event lists them; `first` lists those of the start. */
function openedUp(machine: AnyStateMachine, first: readonly string[]): AnyStateMachine {
  const names = Object.keys(machine.implementations.guards)
  const holds =
    (name: string) =>
    ({ event }: { readonly event: Partial<GuardedEvent> }) =>
      (event.holding ?? first).includes(name)
  const delays = exportChart(machine).transitions.flatMap(({ delay }) => (typeof delay === 'string' ? [delay] : []))
  return machine.provide({
    guards: Object.fromEntries(names.map((name) => [name, holds(name)])) as never,
    delays: Object.fromEntries(delays.map((delay) => [delay, 1])),
  })
}

/** Combinations of true guards: all, none, each one alone, all but each one. */
function waysToHold(machine: AnyStateMachine): (readonly string[])[] {
  const names = Object.keys(machine.implementations.guards)
  const others = (name: string): string[] => names.filter((other) => other !== name)
  return [[], names, ...names.map((name) => [name]), ...names.map(others)]
}

function pathOf(value: unknown): string {
  if (typeof value === 'string') return value
  const [[key, inner]] = Object.entries(value as object) as [[string, unknown]]
  return `${key}.${pathOf(inner)}`
}

/** Leaves that can be reached by any events. */
function reached(machine: AnyStateMachine): ReadonlySet<string> {
  const ways = waysToHold(machine)
  const events = [...machine.events].flatMap((type) =>
    ways.map((holding): GuardedEvent => ({ type, holding, body: BODY })),
  )
  const found = new Set<string>()
  for (const first of ways) {
    const map = getAdjacencyMap(
      openedUp(machine, first) as never,
      {
        events,
        input: INPUT,
        serializeState: ({ value }: { readonly value: unknown }) => pathOf(value),
        serializeEvent: ({ type, holding }: GuardedEvent) => `${type} ${holding?.join() ?? ''}`,
        limit: 100_000,
      } as never,
    )
    for (const path of Object.keys(map)) found.add(path)
  }
  return found
}

describe.each(SHIPPED)('the chart of %s', (kind, machine) => {
  const chart = exportChart(machine)

  it('has the same states and edges as XState’s graph', () => {
    const states: string[] = []
    const edges: string[] = []
    const visit = (node: ReturnType<typeof toDirectedGraph>): void => {
      states.push(node.stateNode.path.join('.'))
      for (const { source, target, label } of node.edges)
        edges.push(`${source.path.join('.')} ${label.text} ${target.path.join('.')}`)
      for (const child of node.children) visit(child)
    }
    visit(toDirectedGraph(machine))
    const listened = chart.transitions.filter(({ event }) => event !== '')
    expect(chart.states.map(({ path }) => path).toSorted()).toEqual(states.toSorted())
    expect(listened.map(({ from, event, to }) => `${from} ${event} ${to ?? from}`).toSorted()).toEqual(edges.toSorted())
  })

  it('has no unreachable state', () => {
    const passedThrough = new Set(
      chart.transitions.flatMap((t) => (t.event === '' && t.guard === null ? [t.from] : [])),
    )
    const leaves = chart.states
      .filter(({ kind: of, path }) => (of === 'atomic' || of === 'final') && !passedThrough.has(path))
      .map(({ path }) => path)
    const found = reached(machine)
    expect(
      leaves.filter((path) => !found.has(path)),
      kind,
    ).toEqual([])
  })
})
