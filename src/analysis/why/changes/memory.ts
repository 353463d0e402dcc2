/**
 * Proposes scenario patches that give more memory to an app or pod whose processes run out of it. Cheaper changes
 * (`cost`) are tried first. A process has a request (`mem`), which an offer must cover, and may have a higher limit.
 * `problem.workload` is the app, and its `demand.scalars` are the requests of one instance, in thousandths.
 */
import { behaviorPerProcess } from '#facts/why/behavior.ts'
import { objectAt, textAt } from '#model/import/dump/values.ts'
import { type WaitProblem, type Change, makeChange, combineChanges } from './change.ts'
import { anotherAgent, withAddedAgent } from './cluster.ts'
import { amountOf, containersOf } from './pod.ts'
import type { AppSettings } from './settings.ts'
import { type Path, setValueOp } from './patchOps.ts'

const MARGIN_FACTOR = 1.1
const ROUND_TO_MB = 128

/** The process of an app or of a pod's container, with its settings (`values`) and their paths in the scenario. */
interface Process extends AppSettings {
  /** Name of the container; empty for an app. */
  readonly container: string
  readonly requestedMb: number
  readonly requestPath: Path
}

/** A process that outgrows its limit or, if it has none, its request. */
interface Overuse extends Process {
  readonly usedMb: number
  readonly hasLimit: boolean
}

/**
 * Proposes the used amount plus a margin. In case that fits on no agent, there are two fallbacks: exactly the used
 * amount, or the margin together with a new agent.
 */
export function moreMemory(problem: WaitProblem): readonly Change[] {
  const overuses = overusesOf(problem)
  if (overuses.length === 0) return []
  const generous = raiseMemory(problem, overuses, withMargin)
  const exact = raiseMemory(problem, overuses, Math.ceil)
  const agentAdditions = anotherAgent(withHigherRequests(problem, overuses))
  const onNewAgent = agentAdditions.map((addition) => withAddedAgent(generous, addition))
  // `supersededBy` drops a fallback if another change of the kind 'moreMemory' helps.
  return [
    generous,
    { ...exact, cost: 2, supersededBy: ['moreMemory'] },
    ...onNewAgent.map((change): Change => ({ ...change, cost: 3, supersededBy: ['moreMemory'] })),
  ]
}

function processesOf({ settings, workload: { demand } }: WaitProblem): readonly Process[] {
  if (!settings || !demand) return []
  if (!settings.podPath)
    return [{ ...settings, container: '', requestedMb: demand.scalars.mem / 1000, requestPath: settings.pathOf('mem') }]
  return containersOf(settings).map(({ values, path }) => ({
    values,
    pathOf: (key) => [...path, key],
    container: textAt(values, 'name'),
    requestedMb: amountOf({ values, path }, 'mem'),
    requestPath: [...path, 'resources', 'mem'],
  }))
}

/** Processes that use too much. One that leaks (`memoryMb` is infinite) is left out, because no amount is enough. */
function overusesOf(problem: WaitProblem): readonly Overuse[] {
  const { framework, appState } = problem.workload
  // How each process is simulated to behave, in the order of `processesOf`.
  const behaviors = appState ? behaviorPerProcess(problem.moment, framework, appState) : []
  return processesOf(problem).flatMap((process, index) => {
    const usedMb = behaviors[index]?.memoryMb ?? 0
    const limit = objectAt(process.values, 'resourceLimits')['mem']
    if (limit === 'unlimited') return []
    const hasLimit = typeof limit === 'number'
    const allowedMb = hasLimit ? limit : process.requestedMb
    return usedMb > allowedMb && usedMb < Infinity ? [{ ...process, usedMb, hasLimit }] : []
  })
}

function withMargin(mb: number): number {
  return Math.ceil((mb * MARGIN_FACTOR) / ROUND_TO_MB) * ROUND_TO_MB
}

function raiseMemory({ document }: WaitProblem, overuses: readonly Overuse[], roundUp: (mb: number) => number): Change {
  const changes = overuses.map(({ container, usedMb, hasLimit, requestPath, pathOf }): Change => {
    const mb = roundUp(usedMb)
    const operation = setValueOp(document, hasLimit ? [...pathOf('resourceLimits'), 'mem'] : requestPath, mb)
    // `how` selects the wording of the change's label.
    const facts = container
      ? { mb, how: hasLimit ? 'limit.container' : 'container', container }
      : { mb, ...(hasLimit && { how: 'limit' }) }
    return makeChange([operation], 'moreMemory', facts)
  })
  // Combining adds up the costs, but this should count as one change however many containers it touches.
  return { ...combineChanges(changes), cost: 1 }
}

/** To size the new agent, pretends that all instances wait with the raised requests. A raised limit needs no room. */
function withHigherRequests(problem: WaitProblem, overuses: readonly Overuse[]): WaitProblem {
  const { demand, wanted } = problem.workload
  const withoutLimit = overuses.filter(({ hasLimit }) => !hasLimit)
  const addedMb = withoutLimit.reduce((sum, { usedMb, requestedMb }) => sum + withMargin(usedMb) - requestedMb, 0)
  const raisedDemand = demand && { ...demand, scalars: { ...demand.scalars, mem: demand.scalars.mem + addedMb * 1000 } }
  const workload = { ...problem.workload, demand: raisedDemand, awaitingOfferCount: wanted, serving: 0, placedOn: [] }
  return { ...problem, workload }
}
