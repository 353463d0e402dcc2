/**
 * Proposes changes of how a waiting app is checked, stopped and replaced. Each change is a JSON Patch of the scenario,
 * with a label for the user and a cost for sorting (default 1). `settings` has the app's values and their paths in the
 * scenario; `podPath` is set only for a pod. `appState` is what the scheduler recorded about the app (`workload`).
 * `makeChange` takes the patch, the label's key and the label's parameters.
 */
import { instanceBehavior, isMarathonProtocol } from '#facts/why/behavior.ts'
import { hasCheckTimedOut } from '#facts/why/failures.ts'
import { actsOn } from '#model/actions/traits.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { appIdOf, addActionOp, type WaitProblem, type Change, makeChange, type ChangesByCause } from './change.ts'
import type { AppSettings } from './settings.ts'
import { containersOf } from './pod.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'
import { restartApp } from './repairs.ts'
import { rollBack, ROLLBACKS } from './upgrades.ts'

/** A check that holds up a bad upgrade is doing its job, so a rollback takes the place of its removal. */
const DROPS_CHECK = { cost: 2, isLastResort: true, supersededBy: ROLLBACKS } as const

const SHORT_KILL_GRACE_S = 3

/** Marathon's default grace period of a health check. No shorter one is proposed. */
const DEFAULT_HEALTH_GRACE_S = 300

interface HealthCheck {
  readonly protocol?: string
  readonly gracePeriodSeconds?: number
}

function resetOrDisableBackoff(problem: WaitProblem): readonly Change[] {
  const { document, settings, workload } = problem
  if (!settings) return []
  const app = appIdOf(workload)
  const reset = addActionOp(problem, { do: 'resetDelay', framework: workload.framework, app })
  const disable = setValueOp(document, settings.pathOf('backoffSeconds'), 0)
  return [makeChange([reset], 'resetDelay', { app }), makeChange([disable], 'noBackoff', { app })]
}

/** Health checks of an app, or of a pod's containers. */
function healthChecksOf(settings: AppSettings) {
  const ofApp = (settings.values['healthChecks'] ?? []) as readonly HealthCheck[]
  if (!settings.podPath) return ofApp.map((check, i) => ({ ...check, path: [...settings.pathOf('healthChecks'), i] }))
  return containersOf(settings).flatMap(({ values: { healthCheck }, path }) =>
    healthCheck ? [{ ...(healthCheck as HealthCheck), path: [...path, 'healthCheck'] }] : [],
  )
}

/** Lengthens the grace period of the health checks or, as a last resort, removes them. */
export function relaxHealthChecks({ document, moment, settings, workload }: WaitProblem): readonly Change[] {
  const checks = settings ? healthChecksOf(settings) : []
  if (!settings || checks.length === 0) return []
  const app = appIdOf(workload)
  const startupMs = workload.appState
    ? (instanceBehavior(moment, workload.framework, workload.appState).startupMs ?? 0)
    : 0
  // 1.5 times the startup time, rounded up to whole minutes.
  const graceSeconds = Math.max(DEFAULT_HEALTH_GRACE_S, Math.ceil((1.5 * startupMs) / 60_000) * 60)
  const graceOperations = checks.flatMap(({ gracePeriodSeconds = DEFAULT_HEALTH_GRACE_S, path }) =>
    gracePeriodSeconds < graceSeconds ? [setValueOp(document, [...path, 'gracePeriodSeconds'], graceSeconds)] : [],
  )
  const checkPaths = settings.podPath ? checks.map(({ path }) => path) : [settings.pathOf('healthChecks')]
  return [
    ...(graceOperations.length > 0
      ? [makeChange(graceOperations, 'longerGrace', { app, ms: graceSeconds * 1000 })]
      : []),
    makeChange(checkPaths.map(removeValueOp), 'dropHealthChecks', { app }, DROPS_CHECK),
  ]
}

export function withoutReadiness({ settings, workload }: WaitProblem): readonly Change[] {
  if (!settings || !('readinessChecks' in settings.values)) return []
  const remove = removeValueOp(settings.pathOf('readinessChecks'))
  const facts = { app: appIdOf(workload) }
  return [makeChange([remove], 'dropReadiness', facts, DROPS_CHECK)]
}

function shorterShutdown({ document, settings }: WaitProblem): readonly Change[] {
  if (!settings) return []
  const paths = settings.podPath
    ? containersOf(settings).map(({ path }) => [...path, 'lifecycle', 'killGracePeriodSeconds'])
    : [settings.pathOf('taskKillGracePeriodSeconds')]
  const operations = paths.map((path) => setValueOp(document, path, SHORT_KILL_GRACE_S))
  return [makeChange(operations, 'shorterShutdown', { ms: SHORT_KILL_GRACE_S * 1000 })]
}

/** The variants of the cause Unreachable in which the app's `unreachableStrategy` delays or forbids a replacement. */
const WAITS_FOR_STRATEGY = new Set<WhyFacts['how']>(['strategy', 'overdue', 'expunge', 'forever'])

/** Sets the `unreachableStrategy` so that unreachable instances are replaced at once. */
function replaceAtOnce({ document, settings, explanation, workload }: WaitProblem): readonly Change[] {
  if (!settings || !WAITS_FOR_STRATEGY.has(explanation.facts.how)) return []
  const value = { inactiveAfterSeconds: 0, expungeAfterSeconds: 0 }
  const operation = setValueOp(document, settings.pathOf('unreachableStrategy'), value)
  return [makeChange([operation], 'replaceAtOnce', { app: appIdOf(workload) })]
}

/** A restart replaces unreachable instances whatever their strategy. A pod cannot be restarted, only wiped. */
function replaceNow(problem: WaitProblem): readonly Change[] {
  const { facts, instances } = problem.explanation
  // An instance with a persistent volume has the variant 'volume', so no data is at stake here.
  const isOnFormerAgent = facts.how === 'missed' && facts.returned
  if (!(WAITS_FOR_STRATEGY.has(facts.how) || isOnFormerAgent) || instances.serving >= instances.wanted) return []
  if (!problem.settings?.podPath) return [restartApp(problem)]
  const { framework } = problem.workload
  const wipes = (facts.tasks ?? []).map((task) => addActionOp(problem, { do: 'killTask', framework, task, wipe: true }))
  return [makeChange(wipes, 'wipeUnreachable', { count: wipes.length })]
}

/** Points the health checks that cannot reach their port at one of the app's ports. Null if there is no such check. */
export function correctCheckPorts({ document, moment, settings, workload }: WaitProblem): Change | null {
  if (!settings || settings.podPath) return null
  const app = appIdOf(workload)
  const warnings = hostWarningsAt(moment.scenario, app, moment.at)
  const operations = healthChecksOf(settings).flatMap(({ path }, index) => {
    const unmapped = warnings.find((one) => one.path === `/healthChecks/${index}/port`)
    if (!unmapped && !warnings.some((one) => one.path === `/healthChecks/${index}`)) return []
    const setIndex = setValueOp(document, [...path, 'portIndex'], unmapped?.params['index'] ?? 0)
    return unmapped ? [removeValueOp([...path, 'port']), setIndex] : [setIndex]
  })
  return operations.length === 0 ? null : makeChange(operations, 'checkPortIndex', { app })
}

/** Turns HTTP into MESOS_HTTP, and so on. */
function mesosChecks({ document, settings, workload }: WaitProblem): readonly Change[] {
  const operations = (settings && !settings.podPath ? healthChecksOf(settings) : []).flatMap(
    ({ protocol = 'HTTP', path }) =>
      isMarathonProtocol(protocol) ? setValueOp(document, [...path, 'protocol'], `MESOS_${protocol}`) : [],
  )
  return operations.length === 0 ? [] : [makeChange(operations, 'mesosChecks', { app: appIdOf(workload) })]
}

/** Mesos checks on the agent, so a slow or cut link to Marathon does not make its checks fail. */
export function checkOnAgent(problem: WaitProblem): readonly Change[] {
  const { moment, explanation } = problem
  const hasSlowLink = moment.scenario.actions.some((action) => action.atMs <= moment.at && actsOn(action, 'latency'))
  const mayBeNetwork = hasSlowLink || explanation.facts.check === 'unseen' || hasCheckTimedOut(explanation.failures)
  return mayBeNetwork ? mesosChecks(problem) : []
}

/** The end of one old instance makes room for a new one, and from then on the upgrade goes on by itself. */
function killOldInstance(problem: WaitProblem): readonly Change[] {
  const { framework = '', task = '', agent = '' } = problem.explanation.facts
  return [makeChange([addActionOp(problem, { do: 'killTask', framework, task })], 'killOld', { agent }, { cost: 2 })]
}

/** By the cause of the wait, or `cause.variant`. */
export const LIFECYCLE_CHANGES: ChangesByCause = {
  Backoff: [resetOrDisableBackoff],
  Unhealthy: [rollBack, checkOnAgent, relaxHealthChecks],
  NotReady: [rollBack, withoutReadiness],
  'KillUnanswered.slow': [shorterShutdown],
  'KillUnanswered.stuck': [shorterShutdown],
  Unreachable: [replaceNow, replaceAtOnce],
  'OldVersion.stalled': [killOldInstance],
  'OldVersion.unchecked': [mesosChecks, killOldInstance],
}
