/** Proposes changes for an upgrade that fails or has no room. Source: docs/reference/marathon.md#rolling-upgrade. */
import { asObject, type Fields, listOf } from '#base/json.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import { canRollBack, updateToDefinition } from '#narration/repairs/repairs.ts'
import { withForce } from '#model/marathon/appRequest.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { instanceBehavior } from '#facts/why/behavior.ts'
import type { FixKind } from '#model/fixes.ts'
import { addActionOp, appIdOf, type Change, makeChange, type WaitProblem } from './change.ts'
import { appDefinitions } from '#model/scenario/definitions.ts'
import { actionsRefusedByLock } from './locked.ts'
import { setValueOp } from './patchOps.ts'
import type { AppSettings } from './settings.ts'

export const ROLLBACKS: readonly FixKind[] = ['cancelUpgrade', 'rollBack']

/** A program such as `sleep 1000` ends too, but only one that finishes sooner than this counts as failing. */
const MIN_GOOD_RUN_MS = 30_000

const historyOfApp = ({ moment, workload }: WaitProblem) =>
  historyOf(moment).workload(appIdOf(workload), workload.framework)

/** Cancels the upgrade's deployment or, if that is over or does not help, deploys the last good definition again. */
export function rollBack(problem: WaitProblem): readonly Change[] {
  if (problem.workload.kind !== 'marathon') return []
  return [...cancelUpgrade(problem), ...redeployGoodVersion(problem)]
}

function cancelUpgrade(problem: WaitProblem): readonly Change[] {
  const { framework, appState, runningOld } = problem.workload
  if (!appState || appState.deployments.length === 0) return []
  const app = historyOfApp(problem)
  if (runningOld === 0 && !(app && canRollBack(app, problem.moment.ordinal))) return []
  const cancel = addActionOp(problem, { do: 'cancelDeployment', framework, app: appState.id })
  return [makeChange([cancel], 'cancelUpgrade', { app: appState.id })]
}

/** The newest earlier version that served when it was replaced, and whose program does not fail by itself. */
function lastGoodVersion(problem: WaitProblem): { readonly version: number; readonly definition: Fields } | null {
  const { moment, workload } = problem
  const versions = stepsUntil(historyOfApp(problem)?.versions ?? [], moment.ordinal)
  for (const successor of versions.toReversed()) {
    if (successor.cause === 'created') break
    const app = appAt(moment.trace, workload.framework, appIdOf(workload), successor.ordinal - 1)?.point
    const definition = asObject(app?.app)
    if (!app?.serving || !definition || successor.changes.length === 0) continue
    const { exit } = instanceBehavior(moment, workload.framework, app)
    const staysUp = exit === null || (exit.exitCode === 0 && exit.afterMs > MIN_GOOD_RUN_MS)
    if (staysUp) return { version: successor.number - 1, definition }
  }
  return null
}

/** Whether the newest version would not work on any agent. */
export function isVersionFailing({
  moment,
  workload: { framework, appState },
  explanation: { failures },
}: WaitProblem): boolean {
  const neverComesUp = appState !== null && instanceBehavior(moment, framework, appState).startupMs === null
  return neverComesUp || failures?.broken === true || failures?.looping === true
}

function redeployGoodVersion(problem: WaitProblem): readonly Change[] {
  const { workload } = problem
  const { framework, wanted } = workload
  const good = isVersionFailing(problem) ? lastGoodVersion(problem) : null
  if (!good) return []
  const app = appIdOf(workload)
  const action = withForce(updateToDefinition(framework, good.definition, wanted), true)
  const options = { cost: 1.1, supersededBy: ROLLBACKS }
  return [makeChange([addActionOp(problem, action)], 'rollBack', { app, version: good.version }, options)]
}

/** The highest `minimumHealthCapacity`, in few digits, with which Marathon keeps only `kept` of `wanted` instances. */
function capacityKeeping(kept: number, wanted: number): number {
  const scale = 10 ** (String(wanted).length + 1)
  const steps = Math.floor((kept * scale) / wanted)
  // Marathon rounds up, also an error of floating point: 25 × 0.56 gives 15.
  return (Math.ceil(wanted * (steps / scale)) > kept ? steps - 1 : steps) / scale
}

/** Lets an upgrade stop `count` of the running instances before it starts new ones. */
export function stopFirst({ document, workload }: WaitProblem, settings: AppSettings, count: number): Change {
  const present = Math.min(workload.wanted, workload.running)
  const capacity = capacityKeeping(Math.max(0, present - count), workload.wanted)
  // Marathon requires both keys, so the other one repeats the value that the app has now.
  const current = asObject(asObject(workload.appState?.app)?.['upgradeStrategy'])
  const strategy = { minimumHealthCapacity: capacity, maximumOverCapacity: current?.['maximumOverCapacity'] ?? 1 }
  const operation = setValueOp(document, settings.pathOf('upgradeStrategy'), strategy)
  const facts = capacity === 0 ? {} : { how: 'some', count, capacity: String(capacity) }
  // The fallbacks are tried after an added agent.
  const cost = (count === 1 ? 0 : 2) + count / present
  return makeChange([operation], 'oldFirst', facts, { cost, supersededBy: ['oldFirst'] })
}

/** Makes room by stopping old instances before new ones start: one, or if that is not enough two, half, or all. */
export function stopOldInstancesFirst(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  const { wanted, running, runningOld } = problem.workload
  if (runningOld === 0) return []
  const present = Math.min(wanted, running)
  const counts = [...new Set([1, 2, Math.ceil(present / 2), present])].filter((count) => count > 0 && count <= present)
  const changes = counts.map((count) => stopFirst(problem, settings, count))
  return [...changes, ...correctUpdate(problem, settings, counts), ...killOldOccupant(problem)]
}

/**
 * With a health check, a new strategy makes Marathon stop the queued instances first, which frees nothing. So the
 * strategy had to be in the update itself. Source: TaskReplaceActor.scala.
 */
function correctUpdate(problem: WaitProblem, settings: AppSettings, counts: readonly number[]): readonly Change[] {
  const { document, moment, workload, explanation } = problem
  if (!explanation.facts.oldOn || listOf(workload.appState?.app, 'healthChecks').length === 0) return []
  const update = appDefinitions(document, appIdOf(workload), moment.at, actionsRefusedByLock(document, moment)).at(-1)
  if (!update) return []
  const inUpdate = { ...settings, pathOf: (key: string) => [...update.path, key] }
  return counts
    .slice(0, 1)
    .map((count) => ({ ...stopFirst(problem, inUpdate, count), cost: 4.5, correctsRequest: true }))
}

/** The only way to free the resources now, where a new strategy comes too late. It helps only this upgrade. */
function killOldOccupant(problem: WaitProblem): readonly Change[] {
  const { framework, placed } = problem.workload
  const old = placed.find(({ isOutgoing, agent }) => isOutgoing && agent === problem.explanation.facts.oldOn)
  if (!old) return []
  const kill = addActionOp(problem, { do: 'killTask', framework, task: old.task })
  return [makeChange([kill], 'killOld', { agent: old.agent, how: 'kept' }, { cost: 4, supersededBy: ['oldFirst'] })]
}
