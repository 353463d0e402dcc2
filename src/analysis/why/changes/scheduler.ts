/**
 * Proposes changes of a waiting framework (flags, role, capabilities) and of its app's checks, by the cause of the
 * wait. A change is a JSON Patch of the scenario with a label (`does`, `facts`) and a size for sorting; `../fixes.ts`
 * simulates it to see whether it helps. The size is the last argument of `makeChange`: 1 by default, more for a more
 * drastic change. `pending.point` is the recorded state of the waiting app, and `source` locates it in the scenario.
 */
import { behaviorOf } from '#derive/why/failures.ts'
import {
  addActionOp,
  actionChange,
  type WaitProblem,
  type Change,
  makeChange,
  waitingFrameworkEntry,
  removeValueOp,
  setValueOp,
} from './case.ts'
import type { AppSource } from './source.ts'
import { containersOf } from './pod.ts'
import { restartApp } from './repairs.ts'

const SHORT_FILTER_MS = 5000
const SHORT_BATCH_FILTER_MS = 1000
const SHORT_KILL_GRACE_S = 3

function flagSetting(problem: WaitProblem, flag: string, value: unknown) {
  return setValueOp(problem.document, ['frameworks', waitingFrameworkEntry(problem).index, 'flags', flag], value)
}

/** Shortens the declines: a batch framework has a key for this, Marathon a flag. */
function shorterDecline(problem: WaitProblem): readonly Change[] {
  const { pending, moment } = problem
  const spec = moment.scenario.frameworks.find(({ id }) => id === pending.framework)
  const current =
    spec?.kind === 'marathon' ? spec.flags.declineOfferDurationMs : spec?.kind === 'batch' ? spec.refuseMs : 0
  const shorter = spec?.kind === 'batch' ? SHORT_BATCH_FILTER_MS : SHORT_FILTER_MS
  if (current <= shorter) return []
  const operation =
    spec?.kind === 'batch'
      ? setValueOp(problem.document, ['frameworks', waitingFrameworkEntry(problem).index, 'refuseMs'], shorter)
      : flagSetting(problem, 'declineOfferDurationMs', shorter)
  const facts = { framework: pending.framework, ms: shorter }
  return [makeChange([operation], 'shorterDecline', facts, (current - shorter) / current)]
}

/** Adds a revive. Marathon revives by itself when a new app is submitted. */
function revive(problem: WaitProblem): readonly Change[] {
  const { framework, kind } = problem.pending
  return [
    kind === 'marathon'
      ? { ...restartApp(problem), size: 2 }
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
  const operation = flagSetting(problem, 'launchTokens', current + missing)
  return [makeChange([operation], 'moreTokens', facts, missing / Math.max(1, current))]
}

function noBackoff(problem: WaitProblem): readonly Change[] {
  const { source, pending } = problem
  if (!source) return []
  const app = pending.point?.id ?? ''
  return [
    makeChange([addActionOp(problem, { do: 'resetDelay', framework: pending.framework, app })], 'resetDelay', { app }),
    makeChange([setValueOp(problem.document, source.pathOf('backoffSeconds'), 0)], 'noBackoff', { app }),
  ]
}

/** Moves the framework to the role for which the agents are reserved. */
function joinRole(problem: WaitProblem): readonly Change[] {
  const { explanation, pending, document } = problem
  const { index, entry } = waitingFrameworkEntry(problem)
  const others = String(explanation.facts['others'] ?? '').split(', ')
  return others.map((role) => {
    const path = ['frameworks', index, ...('roles' in entry ? ['roles'] : ['role'])]
    const value = 'roles' in entry ? [role] : role
    return makeChange([setValueOp(document, path, value)], 'joinRole', { framework: pending.framework, role })
  })
}

function withCapability(problem: WaitProblem, capability: string, does: Change['does']): readonly Change[] {
  const { index, entry } = waitingFrameworkEntry(problem)
  const own = (entry['capabilities'] ?? []) as readonly string[]
  const operation = setValueOp(problem.document, ['frameworks', index, 'capabilities'], [...own, capability])
  return [makeChange([operation], does, { framework: problem.pending.framework })]
}

export function gpuSupport(problem: WaitProblem): readonly Change[] {
  const { framework, kind } = problem.pending
  const { flags } = waitingFrameworkEntry(problem)
  const features = flags['enableFeatures'] ?? []
  const own =
    typeof features === 'string' ? features.split(',').filter((name) => name !== '') : (features as readonly string[])
  const withGpus = { ...flags, enableFeatures: [...own, 'gpu_resources'].join(',') }
  const setFlags = (value: object) =>
    setValueOp(problem.document, ['frameworks', waitingFrameworkEntry(problem).index, 'flags'], value)
  // By default Marathon reserves agents with GPUs for apps that need them.
  const shared = { ...withGpus, gpuSchedulingBehavior: 'unrestricted' }
  const support =
    kind === 'marathon'
      ? [
          makeChange([setFlags(withGpus)], 'gpuSupport', { framework }),
          {
            ...makeChange([setFlags(shared)], 'gpuSupport', { framework }, 1.1),
            also: [{ does: 'gpuAgents', facts: { framework } } as const],
          },
        ]
      : withCapability(problem, 'GPU_RESOURCES', 'gpuSupport')
  const offers = setValueOp(problem.document, ['master', 'filterGpuResources'], false)
  return [...support, makeChange([offers], 'gpuOffers', {})]
}

function gpuAgents(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.pending
  return [makeChange([flagSetting(problem, 'gpuSchedulingBehavior', 'unrestricted')], 'gpuAgents', { framework })]
}

function dropOfferConstraints(problem: WaitProblem): readonly Change[] {
  const { index, entry } = waitingFrameworkEntry(problem)
  if (!('offerConstraints' in entry)) return []
  const remove = removeValueOp(['frameworks', index, 'offerConstraints'])
  return [makeChange([remove], 'dropOfferConstraints', { framework: problem.pending.framework })]
}

function smallerOffers(problem: WaitProblem): readonly Change[] {
  const { index, entry } = waitingFrameworkEntry(problem)
  const remove = removeValueOp(['frameworks', index, 'offerFilters'])
  const own =
    'offerFilters' in entry
      ? [makeChange([remove], 'smallerOffers', { framework: problem.pending.framework, how: 'own' })]
      : []
  const lowerMinimum = setValueOp(problem.document, ['master', 'minAllocatableResources'], ['cpus:0.01', 'mem:32'])
  return [...own, makeChange([lowerMinimum], 'smallerOffers', {})]
}

function neverSuppress(problem: WaitProblem): readonly Change[] {
  const { framework, kind } = problem.pending
  if (kind !== 'marathon') return []
  return [makeChange([flagSetting(problem, 'disableSuppressOffers', true)], 'neverSuppress', { framework })]
}

function ignoreMaintenance(problem: WaitProblem): readonly Change[] {
  const { framework } = problem.pending
  if (problem.explanation.facts['standing'] !== 'maintenance') return []
  // Another agent is preferable, because this one may be shut down at any time.
  return [makeChange([flagSetting(problem, 'maintenanceMode', false)], 'ignoreMaintenance', { framework }, 1.6)]
}

/** Cancels an upgrade, so that the old version continues while the new one does not work. */
export function cancelUpgrade(problem: WaitProblem): readonly Change[] {
  const { framework, point, old } = problem.pending
  if (!point || old === 0 || point.deployments.length === 0) return []
  const cancel = addActionOp(problem, { do: 'cancelDeployment', framework, app: point.id })
  return [makeChange([cancel], 'cancelUpgrade', { app: point.id })]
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

export function otherChecks({ document, moment, source, pending }: WaitProblem): readonly Change[] {
  const checks = source ? checksOf(source) : []
  if (!source || checks.length === 0) return []
  const paths = source.podPath ? checks.map(({ path }) => path) : [source.pathOf('healthChecks')]
  const app = pending.point?.id ?? ''
  const startupMs = pending.point ? (behaviorOf(moment, pending.point).startupMs ?? 0) : 0
  // Half as much again as the start takes, in whole minutes.
  const seconds = Math.max(LONG_GRACE_S, Math.ceil((1.5 * startupMs) / 60_000) * 60)
  const graceOperations = checks.flatMap(({ gracePeriodSeconds = LONG_GRACE_S, path }) =>
    gracePeriodSeconds < seconds ? [setValueOp(document, [...path, 'gracePeriodSeconds'], seconds)] : [],
  )
  return [
    ...(graceOperations.length > 0 ? [makeChange(graceOperations, 'longerGrace', { app, ms: seconds * 1000 })] : []),
    { ...makeChange(paths.map(removeValueOp), 'dropHealthChecks', { app }, 2), isLastResort: true },
  ]
}

export function withoutReadiness({ source, pending }: WaitProblem): readonly Change[] {
  if (!source || !('readinessChecks' in source.values)) return []
  const remove = removeValueOp(source.pathOf('readinessChecks'))
  const facts = { app: pending.point?.id ?? '' }
  return [{ ...makeChange([remove], 'dropReadiness', facts, 2), isLastResort: true }]
}

function shorterShutdown({ document, source, explanation }: WaitProblem): readonly Change[] {
  if (!source || !/^(?:slow|stuck)$/.test(explanation.facts.how ?? '')) return []
  const paths = source.podPath
    ? containersOf(source).map(({ path }) => [...path, 'lifecycle', 'killGracePeriodSeconds'])
    : [source.pathOf('taskKillGracePeriodSeconds')]
  const operations = paths.map((path) => setValueOp(document, path, SHORT_KILL_GRACE_S))
  return [makeChange(operations, 'shorterShutdown', { ms: SHORT_KILL_GRACE_S * 1000 })]
}

/** Replaces lost instances at once. Not possible with a volume, which binds the instance to its agent. */
function replaceAtOnce({ document, source, explanation, pending }: WaitProblem): readonly Change[] {
  if (!source || !/^(?:strategy|overdue|expunge|forever)$/.test(String(explanation.facts['how'] ?? ''))) return []
  const value = { inactiveAfterSeconds: 0, expungeAfterSeconds: 0 }
  const operation = setValueOp(document, source.pathOf('unreachableStrategy'), value)
  return [makeChange([operation], 'replaceAtOnce', { app: pending.point?.id ?? '' })]
}

/** Changes by cause. */
export const SCHEDULER_CHANGES: Readonly<Record<string, readonly ((problem: WaitProblem) => readonly Change[])[]>> = {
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
  OfferConstraints: [dropOfferConstraints],
  MinAllocatable: [smallerOffers],
  DeclinedScarceResources: [gpuAgents],
  Unhealthy: [cancelUpgrade, otherChecks],
  NotReady: [cancelUpgrade, withoutReadiness],
  KillUnanswered: [shorterShutdown],
  Unreachable: [replaceAtOnce],
}
