/**
 * Measures one periodic allocation run: all frameworks in role `*`, equal agents with cpus, mem, disk and a range of
 * ports. Two cases: every agent is offered, and every framework has declined every offer permanently. Each row is
 * followed by the time of a fixed loop, so that machines can be compared.
 */
import { assert } from '#base/assert.ts'
import { median } from '#base/collections.ts'
import { makeRng } from '#base/rng.ts'
import { resourcesOf } from '#model/resources.ts'
import { addAgent } from './agents.ts'
import { LONGEST_REFUSE_MS } from '#model/filterDuration.ts'
import { setFilter } from './filters.ts'
import { addFramework, recoverResources } from './frameworks.ts'
import type { AllocationPlan } from './plan.ts'
import { queueBatch } from './queue.ts'
import { runAllocation } from './run.ts'
import { type AllocatorState, requireAgentRow, clientRowByNames, makeAllocator } from './state.ts'

const AGENTS = [1000, 5000, 10_000, 50_000]
const FRAMEWORKS = [50, 200]
const REPEATS = 7
const TOTAL = resourcesOf('cpus:24;mem:4096;disk:4096;ports:[31000-32000]')

export interface BenchCluster {
  readonly state: AllocatorState
  readonly agents: readonly string[]
  readonly frameworks: readonly string[]
}

/** Creates the benchmark's cluster, with every agent free. */
export function makeBenchCluster(agentCount: number, frameworkCount: number): BenchCluster {
  const state = makeAllocator()
  const agents = Array.from({ length: agentCount }, (_, i) => `agent-${i + 1}`)
  const frameworks = Array.from({ length: frameworkCount }, (_, i) => `framework-${i + 1}`)
  for (const agent of agents) addAgent(state, { agent, resources: TOTAL })
  for (const framework of frameworks) addFramework(state, { framework, roles: ['*'] })
  return { state, agents, frameworks }
}

/** Releases every offer of a plan, without filters. */
export function giveBackAll(state: AllocatorState, plan: AllocationPlan): void {
  for (const grant of plan.grants) recoverResources(state, /* nowMs */ 0, grant)
}

/** Sets the filters that declining every offer would leave: each framework filters each whole agent. */
export function declineEverything({ state, agents, frameworks }: BenchCluster): void {
  const agentRows = agents.map((agent) => requireAgentRow(state, agent))
  for (const framework of frameworks) {
    const client = clientRowByNames(state, framework, '*')
    for (const agent of agentRows) setFilter(state, agent, client, TOTAL, LONGEST_REFUSE_MS)
  }
}

/** Time of a fixed loop of 4 million integer steps, in ms, to compare machines. */
export function calibration(nowMs: () => number): number {
  const began = nowMs()
  let x = 1
  for (let i = 0; i < 4_000_000; i += 1) x = (Math.imul(x ^ (x >>> 15), 0x2c1b3c6d) + i) | 0
  const took = nowMs() - began
  assert(Number.isInteger(x), 'the loop ran') // Uses `x`, so that the loop is not optimised away.
  return took
}

/** Median time of an allocation run, in ms. Its offers are released afterwards, outside the measured time. */
function timeRuns({ state }: BenchCluster, nowMs: () => number, repeats: number): number {
  const rng = makeRng(/* seed */ 1, 'allocator')
  const times: number[] = []
  for (let i = 0; i < repeats; i += 1) {
    queueBatch(state) // Requests the periodic run over all agents.
    const began = nowMs()
    const plan = runAllocation(state, rng)
    times.push(nowMs() - began)
    if (plan) giveBackAll(state, plan)
  }
  return median(times)
}

function row(name: string, value: number) {
  return { bench: 'allocator', case: name, unit: 'ms', value: Math.round(value * 1000) / 1000 }
}

/** Runs the measured code first, so that the engine compiles it. */
function warmUp(nowMs: () => number): void {
  const cluster = makeBenchCluster(500, 100)
  timeRuns(cluster, nowMs, 60)
  declineEverything(cluster)
  timeRuns(cluster, nowMs, 60)
  calibration(nowMs)
}

/** Measures all cases, in about 15 seconds. The caller passes the clock: this layer has none. */
export function benchAllocator(nowMs: () => number) {
  warmUp(nowMs)
  const rows = []
  for (const agents of AGENTS) {
    for (const frameworks of FRAMEWORKS) {
      const cluster = makeBenchCluster(agents, frameworks)
      const name = `${agents} agents × ${frameworks} frameworks`
      rows.push(row(`${name}, ${agents} offers`, timeRuns(cluster, nowMs, REPEATS)))
      rows.push(row(`${name}, calibration loop`, calibration(nowMs)))
      declineEverything(cluster)
      rows.push(row(`${name}, all filtered`, timeRuns(cluster, nowMs, REPEATS)))
      rows.push(row(`${name}, calibration loop`, calibration(nowMs)))
    }
  }
  return rows
}
