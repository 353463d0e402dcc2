/**
 * Proposes changes of a waiting framework (flags, role, capabilities) and of its app's checks, by the cause of the
 * wait. A change is a JSON Patch of the scenario, with a label for the user (a kind, and facts that fill it in) and a
 * cost for sorting (default 1). `../fixes.ts` simulates it to see whether it helps. `appState` is what the scheduler
 * recorded about the waiting app. `source` locates the app's settings in the scenario.
 */
import { instanceBehavior } from '#derive/why/failures.ts'
import type { FixKind, FixFacts } from '#model/fixes.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import {
  appIdOf,
  combineChanges,
  namesIn,
  setInFrameworkOp,
  addActionOp,
  actionChange,
  type WaitProblem,
  type Change,
  makeChange,
  waitingFrameworkEntry,
  removeValueOp,
  setValueOp,
  type ChangesByCause,
} from './case.ts'
import type { AppSource } from './source.ts'
import { containersOf } from './pod.ts'
import { restartApp } from './repairs.ts'

const SHORT_FILTER_MS = 5000
const SHORT_BATCH_FILTER_MS = 1000
const SHORT_KILL_GRACE_S = 3

/** Sets a flag of the waiting Marathon. */
function flagChange(problem: WaitProblem, does: FixKind, flag: string, value: unknown, cost = 1): Change {
  const { framework } = problem.pending
  return makeChange([setInFrameworkOp(problem, ['flags', flag], value)], does, { framework }, { cost })
}

/** Shortens the declines: a batch framework has a key for this, Marathon a flag. */
function shorterDecline(problem: WaitProblem): readonly Change[] {
  const { pending, moment } = problem
  const spec = moment.scenario.frameworks.find(({ id }) => id === pending.framework)
  if (spec?.kind !== 'marathon' && spec?.kind !== 'batch') return []
  const current = spec.kind === 'batch' ? spec.refuseMs : spec.flags.declineOfferDurationMs
  const shorter = spec.kind === 'batch' ? SHORT_BATCH_FILTER_MS : SHORT_FILTER_MS
  if (current <= shorter) return []
  const path = spec.kind === 'batch' ? ['refuseMs'] : ['flags', 'declineOfferDurationMs']
  const operation = setInFrameworkOp(problem, path, shorter)
  const facts = { framework: pending.framework, ms: shorter }
  return [makeChange([operation], 'shorterDecline', facts, { cost: (current - shorter) / current })]
}

/** Makes the scheduler send REVIVE. Marathon has no call for that, but revives when an app is restarted. */
function revive(problem: WaitProblem): readonly Change[] {
  const { framework, kind } = problem.pending
  return [
    kind === 'marathon'
      ? { ...restartApp(problem), cost: 2 }
      : actionChange(problem, 'revive', { do: 'revive', framework }),
  ]
}

function moreTokens(problem: WaitProblem): readonly Change[] {
  const { pending, moment } = problem
  const spec = moment.scenario.frameworks.find(({ id }) => id === pending.framework)
  if (spec?.kind !== 'marathon') return []
  const current = spec.flags.launchTokens
  const missing = Math.max(1, pending.wanted - pending.running)
  const facts = { framework: pending.framework, count: current + missing }
  const operation = setInFrameworkOp(problem, ['flags', 'launchTokens'], current + missing)
  return [makeChange([operation], 'moreTokens', facts, { cost: missing / Math.max(1, current) })]
}

function noBackoff(problem: WaitProblem): readonly Change[] {
  const { source, pending } = problem
  if (!source) return []
  const app = appIdOf(pending)
  return [
    makeChange([addActionOp(problem, { do: 'resetDelay', framework: pending.framework, app })], 'resetDelay', { app }),
    makeChange([setValueOp(problem.document, source.pathOf('backoffSeconds'), 0)], 'noBackoff', { app }),
  ]
}

/** Moves the framework to the role for which the agents are reserved. */
function joinRole(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.pending
  const isMultiRole = 'roles' in waitingFrameworkEntry(problem).entry
  const rolesWithRoom = namesIn(problem.explanation.facts.others)
  return rolesWithRoom.map((role) => {
    const join = isMultiRole ? setInFrameworkOp(problem, ['roles'], [role]) : setInFrameworkOp(problem, ['role'], role)
    return makeChange([join], 'joinRole', { framework, role })
  })
}

function withCapability(problem: WaitProblem, capability: string, kind: FixKind): readonly Change[] {
  const existing = (waitingFrameworkEntry(problem).entry['capabilities'] ?? []) as readonly string[]
  const operation = setInFrameworkOp(problem, ['capabilities'], [...existing, capability])
  return [makeChange([operation], kind, { framework: problem.pending.framework })]
}

/** Enables Marathon's GPU feature. A second, slightly costlier change also lets apps without GPUs use those agents. */
function enableGpuFeature(problem: WaitProblem): readonly Change[] {
  const facts = { framework: problem.pending.framework }
  const { flags } = waitingFrameworkEntry(problem)
  // The flag is a list, or a text with commas.
  const features = String(flags['enableFeatures'] ?? '').split(',')
  const enableFeatures = [...features.filter((name) => name !== ''), 'gpu_resources'].join(',')
  const enableWith = (more: object) => [setInFrameworkOp(problem, ['flags'], { ...flags, enableFeatures, ...more })]
  const forAllApps = combineChanges([
    makeChange(enableWith({ gpuSchedulingBehavior: 'unrestricted' }), 'gpuSupport', facts),
    // This part only adds to the label and the cost.
    makeChange([], 'gpuAgents', facts, { cost: 0.1 }),
  ])
  return [makeChange(enableWith({}), 'gpuSupport', facts), forAllApps]
}

/** Gets the framework offers of agents with GPUs: by its own capability, or by turning off the master's filter. */
export function gpuSupport(problem: WaitProblem): readonly Change[] {
  const isMarathon = problem.pending.kind === 'marathon'
  const inFramework = isMarathon ? enableGpuFeature(problem) : withCapability(problem, 'GPU_RESOURCES', 'gpuSupport')
  const turnOffFilter = setValueOp(problem.document, ['master', 'filterGpuResources'], false)
  return [...inFramework, makeChange([turnOffFilter], 'gpuOffers', {})]
}

/** Removes a key of the waiting framework, if it has that key. */
function dropFrameworkKey(problem: WaitProblem, key: string, does: FixKind, facts?: FixFacts): readonly Change[] {
  const { index, entry } = waitingFrameworkEntry(problem)
  const remove = removeValueOp(['frameworks', index, key])
  return key in entry ? [makeChange([remove], does, { framework: problem.pending.framework, ...facts })] : []
}

function smallerOffers(problem: WaitProblem): readonly Change[] {
  const own = dropFrameworkKey(problem, 'offerFilters', 'smallerOffers', { how: 'own' })
  const lowerMinimum = setValueOp(problem.document, ['master', 'minAllocatableResources'], ['cpus:0.01', 'mem:32'])
  return [...own, makeChange([lowerMinimum], 'smallerOffers', {})]
}

function neverSuppress(problem: WaitProblem): readonly Change[] {
  if (problem.pending.kind !== 'marathon') return []
  return [flagChange(problem, 'neverSuppress', 'disableSuppressOffers', true)]
}

function ignoreMaintenance(problem: WaitProblem): readonly Change[] {
  const isAgentInMaintenance = problem.explanation.facts.standing === 'maintenance'
  if (!isAgentInMaintenance) return []
  // This costs more than adding an agent, because the agent may be shut down at any time.
  return [flagChange(problem, 'ignoreMaintenance', 'maintenanceMode', false, 1.6)]
}

/** Cancels an upgrade, so that the old version continues while the new one does not work. */
export function cancelUpgrade(problem: WaitProblem): readonly Change[] {
  const { framework, appState, runningOld } = problem.pending
  if (!appState || runningOld === 0 || appState.deployments.length === 0) return []
  const cancel = addActionOp(problem, { do: 'cancelDeployment', framework, app: appState.id })
  return [makeChange([cancel], 'cancelUpgrade', { app: appState.id })]
}

/** Minimum grace period for a program that starts slowly and would be killed for its health checks. */
const LONG_GRACE_S = 300

interface CheckDocument {
  readonly gracePeriodSeconds?: number
}

/** Health checks of an app, or of a pod's containers. */
function checksOf(source: AppSource) {
  const own = (source.values['healthChecks'] ?? []) as readonly CheckDocument[]
  if (!source.podPath) return own.map((check, k) => ({ ...check, path: [...source.pathOf('healthChecks'), k] }))
  return containersOf(source).flatMap(({ values: { healthCheck }, path }) =>
    healthCheck ? [{ ...(healthCheck as CheckDocument), path: [...path, 'healthCheck'] }] : [],
  )
}

/** Lengthens the grace period of the health checks or, as a last resort, removes them. */
export function relaxHealthChecks({ document, moment, source, pending }: WaitProblem): readonly Change[] {
  const checks = source ? checksOf(source) : []
  if (!source || checks.length === 0) return []
  const paths = source.podPath ? checks.map(({ path }) => path) : [source.pathOf('healthChecks')]
  const app = appIdOf(pending)
  const startupMs = pending.appState ? (instanceBehavior(moment, pending.appState).startupMs ?? 0) : 0
  // Half as much again as the start takes, in whole minutes.
  const seconds = Math.max(LONG_GRACE_S, Math.ceil((1.5 * startupMs) / 60_000) * 60)
  const graceOperations = checks.flatMap(({ gracePeriodSeconds = LONG_GRACE_S, path }) =>
    gracePeriodSeconds < seconds ? [setValueOp(document, [...path, 'gracePeriodSeconds'], seconds)] : [],
  )
  return [
    ...(graceOperations.length > 0 ? [makeChange(graceOperations, 'longerGrace', { app, ms: seconds * 1000 })] : []),
    makeChange(paths.map(removeValueOp), 'dropHealthChecks', { app }, { cost: 2, isLastResort: true }),
  ]
}

export function withoutReadiness({ source, pending }: WaitProblem): readonly Change[] {
  if (!source || !('readinessChecks' in source.values)) return []
  const remove = removeValueOp(source.pathOf('readinessChecks'))
  const facts = { app: appIdOf(pending) }
  return [makeChange([remove], 'dropReadiness', facts, { cost: 2, isLastResort: true })]
}

function shorterShutdown({ document, source }: WaitProblem): readonly Change[] {
  if (!source) return []
  const paths = source.podPath
    ? containersOf(source).map(({ path }) => [...path, 'lifecycle', 'killGracePeriodSeconds'])
    : [source.pathOf('taskKillGracePeriodSeconds')]
  const operations = paths.map((path) => setValueOp(document, path, SHORT_KILL_GRACE_S))
  return [makeChange(operations, 'shorterShutdown', { ms: SHORT_KILL_GRACE_S * 1000 })]
}

/** The variants of the cause Unreachable in which the app's `unreachableStrategy` delays or forbids a replacement. */
const WAITS_FOR_STRATEGY = new Set<WhyFacts['how']>(['strategy', 'overdue', 'expunge', 'forever'])

/** Replaces lost instances at once. Not possible with a volume, which binds the instance to its agent. */
function replaceAtOnce({ document, source, explanation, pending }: WaitProblem): readonly Change[] {
  if (!source || !WAITS_FOR_STRATEGY.has(explanation.facts.how)) return []
  const value = { inactiveAfterSeconds: 0, expungeAfterSeconds: 0 }
  const operation = setValueOp(document, source.pathOf('unreachableStrategy'), value)
  return [makeChange([operation], 'replaceAtOnce', { app: appIdOf(pending) })]
}

export const SCHEDULER_CHANGES: ChangesByCause = {
  Backoff: [noBackoff],
  LaunchTokens: [moreTokens],
  OffersSuppressed: [neverSuppress, revive],
  Filtered: [shorterDecline, revive],
  AgentsUnavailable: [ignoreMaintenance],
  OtherRole: [joinRole],
  Gpus: [gpuSupport],
  Region: [
    (problem) => (problem.pending.kind === 'batch' ? withCapability(problem, 'REGION_AWARE', 'regionSupport') : []),
  ],
  OfferConstraints: [(problem) => dropFrameworkKey(problem, 'offerConstraints', 'dropOfferConstraints')],
  MinAllocatable: [smallerOffers],
  DeclinedScarceResources: [(problem) => [flagChange(problem, 'gpuAgents', 'gpuSchedulingBehavior', 'unrestricted')]],
  Unhealthy: [cancelUpgrade, relaxHealthChecks],
  NotReady: [cancelUpgrade, withoutReadiness],
  'KillUnanswered.slow': [shorterShutdown],
  'KillUnanswered.stuck': [shorterShutdown],
  Unreachable: [replaceAtOnce],
}
