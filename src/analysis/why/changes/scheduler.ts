/**
 * Proposes changes of a waiting framework (flags, role, capabilities) and of its app's checks, by the cause of the
 * wait. A change is a JSON Patch of the scenario with a label (`does`, `facts`) and a size for sorting; `../fixes.ts`
 * simulates it to see whether it helps.
 */
import { behaviorOf } from '#derive/why/failures.ts'
import { acting, actionChange, type Case, type Change, change, frameworkIn, removal, setting } from './case.ts'
import type { AppSource } from './source.ts'
import { containersOf } from './pod.ts'
import { restartApp } from './repairs.ts'

const SHORT_FILTER_MS = 5000

function flagSetting(problem: Case, flag: string, value: unknown) {
  return setting(problem.document, ['frameworks', frameworkIn(problem).index, 'flags', flag], value)
}

/** Shortens the declines: a batch framework has a key for this, Marathon a flag. */
function shorterDecline(problem: Case): readonly Change[] {
  const { pending, moment } = problem
  const spec = moment.scenario.frameworks.find(({ id }) => id === pending.framework)
  const current =
    spec?.kind === 'marathon' ? spec.flags.declineOfferDurationMs : spec?.kind === 'batch' ? spec.refuseMs : 0
  const shorter = spec?.kind === 'batch' ? SHORT_FILTER_MS / 5 : SHORT_FILTER_MS
  if (current <= shorter) return []
  const operation =
    spec?.kind === 'batch'
      ? setting(problem.document, ['frameworks', frameworkIn(problem).index, 'refuseMs'], shorter)
      : flagSetting(problem, 'declineOfferDurationMs', shorter)
  const facts = { framework: pending.framework, ms: shorter }
  return [change([operation], 'shorterDecline', facts, (current - shorter) / current)]
}

/** Adds a revive. Marathon revives by itself when a new app is submitted. */
function revive(problem: Case): readonly Change[] {
  const { framework, kind } = problem.pending
  return [
    kind === 'marathon'
      ? { ...restartApp(problem), size: 2 }
      : actionChange(problem, 'revive', { do: 'revive', framework }),
  ]
}

function moreTokens(problem: Case): readonly Change[] {
  const { pending, moment } = problem
  const spec = moment.scenario.frameworks.find(({ id }) => id === pending.framework)
  if (spec?.kind !== 'marathon') return []
  const current = spec.flags.launchTokens
  const missing = Math.max(1, pending.wanted - pending.running)
  const facts = { framework: pending.framework, count: current + missing }
  return [
    change(
      [flagSetting(problem, 'launchTokens', current + missing)],
      'moreTokens',
      facts,
      missing / Math.max(1, current),
    ),
  ]
}

function noBackoff(problem: Case): readonly Change[] {
  const { source, pending } = problem
  if (!source) return []
  const app = pending.point?.id ?? ''
  return [
    change([acting(problem, { do: 'resetDelay', framework: pending.framework, app })], 'resetDelay', { app }),
    change([setting(problem.document, source.pathOf('backoffSeconds'), 0)], 'noBackoff', { app }),
  ]
}

/** Moves the framework to the role for which the agents are reserved. */
function joinRole(problem: Case): readonly Change[] {
  const { explanation, pending, document } = problem
  const { index, entry } = frameworkIn(problem)
  const others = String(explanation.facts['others'] ?? '').split(', ')
  return others.map((role) => {
    const path = ['frameworks', index, ...('roles' in entry ? ['roles'] : ['role'])]
    const value = 'roles' in entry ? [role] : role
    return change([setting(document, path, value)], 'joinRole', { framework: pending.framework, role })
  })
}

function withCapability(problem: Case, capability: string, does: Change['does']): readonly Change[] {
  const { index, entry } = frameworkIn(problem)
  const own = (entry['capabilities'] ?? []) as readonly string[]
  const operation = setting(problem.document, ['frameworks', index, 'capabilities'], [...own, capability])
  return [change([operation], does, { framework: problem.pending.framework })]
}

export function gpuSupport(problem: Case): readonly Change[] {
  const { framework, kind } = problem.pending
  const { flags } = frameworkIn(problem)
  const features = flags['enableFeatures'] ?? []
  const own =
    typeof features === 'string' ? features.split(',').filter((name) => name !== '') : (features as readonly string[])
  const withGpus = { ...flags, enableFeatures: [...own, 'gpu_resources'].join(',') }
  const set = (value: object) => setting(problem.document, ['frameworks', frameworkIn(problem).index, 'flags'], value)
  // By default Marathon reserves agents with GPUs for apps that need them.
  const shared = { ...withGpus, gpuSchedulingBehavior: 'unrestricted' }
  const support =
    kind === 'marathon'
      ? [
          change([set(withGpus)], 'gpuSupport', { framework }),
          {
            ...change([set(shared)], 'gpuSupport', { framework }, 1.1),
            also: [{ does: 'gpuAgents', facts: { framework } } as const],
          },
        ]
      : withCapability(problem, 'GPU_RESOURCES', 'gpuSupport')
  const offers = setting(problem.document, ['master', 'filterGpuResources'], false)
  return [...support, change([offers], 'gpuOffers', {})]
}

function gpuAgents(problem: Case): readonly Change[] {
  const { framework } = problem.pending
  return [change([flagSetting(problem, 'gpuSchedulingBehavior', 'unrestricted')], 'gpuAgents', { framework })]
}

function dropOfferConstraints(problem: Case): readonly Change[] {
  const { index, entry } = frameworkIn(problem)
  if (!('offerConstraints' in entry)) return []
  const remove = removal(['frameworks', index, 'offerConstraints'])
  return [change([remove], 'dropOfferConstraints', { framework: problem.pending.framework })]
}

function smallerOffers(problem: Case): readonly Change[] {
  const { index, entry } = frameworkIn(problem)
  const remove = removal(['frameworks', index, 'offerFilters'])
  const own =
    'offerFilters' in entry
      ? [change([remove], 'smallerOffers', { framework: problem.pending.framework, how: 'own' })]
      : []
  const least = setting(problem.document, ['master', 'minAllocatableResources'], ['cpus:0.01', 'mem:32'])
  return [...own, change([least], 'smallerOffers', {})]
}

function neverSuppress(problem: Case): readonly Change[] {
  const { framework, kind } = problem.pending
  if (kind !== 'marathon') return []
  return [change([flagSetting(problem, 'disableSuppressOffers', true)], 'neverSuppress', { framework })]
}

function ignoreMaintenance(problem: Case): readonly Change[] {
  const { framework } = problem.pending
  if (problem.explanation.facts['standing'] !== 'maintenance') return []
  // Another agent is preferable, because this one may be shut down at any time.
  return [change([flagSetting(problem, 'maintenanceMode', false)], 'ignoreMaintenance', { framework }, 1.6)]
}

/** Cancels an upgrade, so that the old version continues while the new one does not work. */
export function cancelUpgrade(problem: Case): readonly Change[] {
  const { framework, point, old } = problem.pending
  if (!point || old === 0 || point.deployments.length === 0) return []
  return [
    change([acting(problem, { do: 'cancelDeployment', framework, app: point.id })], 'cancelUpgrade', { app: point.id }),
  ]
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

export function otherChecks({ document, moment, source, pending }: Case): readonly Change[] {
  const checks = source ? checksOf(source) : []
  if (!source || checks.length === 0) return []
  const paths = source.podPath ? checks.map(({ path }) => path) : [source.pathOf('healthChecks')]
  const app = pending.point?.id ?? ''
  const startupMs = pending.point ? (behaviorOf(moment, pending.point).startupMs ?? 0) : 0
  // Half as much again as the start takes, in whole minutes.
  const seconds = Math.max(LONG_GRACE_S, Math.ceil((1.5 * startupMs) / 60_000) * 60)
  const graceOperations = checks.flatMap(({ gracePeriodSeconds = LONG_GRACE_S, path }) =>
    gracePeriodSeconds < seconds ? [setting(document, [...path, 'gracePeriodSeconds'], seconds)] : [],
  )
  return [
    ...(graceOperations.length > 0 ? [change(graceOperations, 'longerGrace', { app, ms: seconds * 1000 })] : []),
    { ...change(paths.map(removal), 'dropHealthChecks', { app }, 2), isLastResort: true },
  ]
}

export function withoutReadiness({ source, pending }: Case): readonly Change[] {
  if (!source || !('readinessChecks' in source.values)) return []
  const remove = removal(source.pathOf('readinessChecks'))
  const facts = { app: pending.point?.id ?? '' }
  return [{ ...change([remove], 'dropReadiness', facts, 2), isLastResort: true }]
}

function shorterShutdown({ document, source, explanation }: Case): readonly Change[] {
  if (!source || !/^(?:slow|stuck)$/.test(explanation.facts.how ?? '')) return []
  const paths = source.podPath
    ? containersOf(source).map(({ path }) => [...path, 'lifecycle', 'killGracePeriodSeconds'])
    : [source.pathOf('taskKillGracePeriodSeconds')]
  const operations = paths.map((path) => setting(document, path, 3))
  return [change(operations, 'shorterShutdown', { ms: 3000 })]
}

/** Replaces lost instances at once. Not possible with a volume, which binds the instance to its agent. */
function replaceAtOnce({ document, source, explanation, pending }: Case): readonly Change[] {
  if (!source || !/^(?:strategy|overdue|expunge|forever)$/.test(String(explanation.facts['how'] ?? ''))) return []
  const value = { inactiveAfterSeconds: 0, expungeAfterSeconds: 0 }
  const operation = setting(document, source.pathOf('unreachableStrategy'), value)
  return [change([operation], 'replaceAtOnce', { app: pending.point?.id ?? '' })]
}

/** Changes by cause. */
export const SCHEDULER_CHANGES: Readonly<Record<string, readonly ((problem: Case) => readonly Change[])[]>> = {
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
