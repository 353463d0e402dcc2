/**
 * The state chart of each kind of machine, as plain data. The served page's build replaces this module with its
 * value (`tools/precompute.mjs`), so the page can import it without loading the simulator.
 */
import type { Chart } from '#model/chart.ts'
import type { AnyStateMachine } from 'xstate'
import { exportChart, possibleTransitions } from '../charts/picture.ts'
import { CLUSTER } from './index.ts'

function chartFrom(kind: string, machine: AnyStateMachine): Chart {
  const picture = exportChart(machine)
  const parents = new Set(picture.states.map(({ parent }) => parent))
  const leaves = picture.states.filter(({ path }) => !parents.has(path))
  const exitsOf = (path: string) => possibleTransitions(machine, path).filter(({ to }) => to !== null)
  return {
    kind,
    picture,
    next: Object.fromEntries(leaves.map(({ path }) => [path, exitsOf(path)])),
  }
}

export const CHARTS: Readonly<Record<string, Chart>> = Object.fromEntries(
  [...CLUSTER.definitions].map(([kind, { machine }]) => [kind, chartFrom(kind, machine)]),
)
