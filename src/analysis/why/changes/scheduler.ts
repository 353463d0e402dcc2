/**
 * Proposes changes of a waiting framework's flags, role and capabilities. Each change is a JSON Patch of the scenario,
 * with a label for the user and a cost for sorting (default 1). The table at the end lists them by the wait's cause.
 *
 * `problem.workload` is the app or batch job that waits, and its `spec` is its framework's configuration. `makeChange`
 * takes the patch, the label's key and the label's parameters. Changing an amount costs its relative difference.
 */
import type { FixKind, FixFacts } from '#model/fixes.ts'
import {
  combineChanges,
  namesIn,
  setInFrameworkOp,
  actionChange,
  type WaitProblem,
  type Change,
  makeChange,
  waitingFrameworkEntry,
  type ChangesByCause,
} from './change.ts'
import { restartApp } from './repairs.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'

const SHORT_MARATHON_DECLINE_MS = 5000
const SHORT_BATCH_DECLINE_MS = 1000

/** Sets a flag of the waiting Marathon. */
function flagChange(problem: WaitProblem, labelKey: FixKind, flag: string, value: unknown): Change {
  const { framework } = problem.workload
  return makeChange([setInFrameworkOp(problem, ['flags', flag], value)], labelKey, { framework })
}

/** Shortens the filter that a decline sets (Mesos' `refuse_seconds`), so that the agent is offered again sooner. */
function shorterDecline(problem: WaitProblem): readonly Change[] {
  const { framework, spec } = problem.workload
  if (spec?.kind !== 'marathon' && spec?.kind !== 'batch') return []
  const currentMs = spec.kind === 'batch' ? spec.refuseMs : spec.flags.declineOfferDurationMs
  const shorterMs = spec.kind === 'batch' ? SHORT_BATCH_DECLINE_MS : SHORT_MARATHON_DECLINE_MS
  if (currentMs <= shorterMs) return []
  const path = spec.kind === 'batch' ? ['refuseMs'] : ['flags', 'declineOfferDurationMs']
  const operation = setInFrameworkOp(problem, path, shorterMs)
  const facts = { framework, ms: shorterMs }
  return [makeChange([operation], 'shorterDecline', facts, { cost: (currentMs - shorterMs) / currentMs })]
}

/** Makes the scheduler send REVIVE. Marathon has no call for that, but revives when an app is restarted. */
function revive(problem: WaitProblem): readonly Change[] {
  const { framework, kind } = problem.workload
  if (kind === 'marathon') return [{ ...restartApp(problem), cost: 2 }]
  return [actionChange(problem, 'revive', { do: 'revive', framework })]
}

/** Raises Marathon's limit on launches per interval by the number of missing instances. */
function moreTokens(problem: WaitProblem): readonly Change[] {
  const { framework, spec, wanted, running } = problem.workload
  if (spec?.kind !== 'marathon') return []
  const current = spec.flags.launchTokens
  const missing = Math.max(1, wanted - running)
  const facts = { framework, count: current + missing }
  const operation = setInFrameworkOp(problem, ['flags', 'launchTokens'], current + missing)
  return [makeChange([operation], 'moreTokens', facts, { cost: missing / Math.max(1, current) })]
}

/** Moves the framework to one of the roles; by default, to those for which the agents are reserved. */
export function joinRole(problem: WaitProblem, roles = namesIn(problem.explanation.facts.others)): readonly Change[] {
  const { framework } = problem.workload
  const isMultiRole = 'roles' in waitingFrameworkEntry(problem).entry
  return roles.map((role) => {
    const join = isMultiRole ? setInFrameworkOp(problem, ['roles'], [role]) : setInFrameworkOp(problem, ['role'], role)
    return makeChange([join], 'joinRole', { framework, role })
  })
}

function addCapability(problem: WaitProblem, capability: string, labelKey: FixKind): readonly Change[] {
  const existing = (waitingFrameworkEntry(problem).entry['capabilities'] ?? []) as readonly string[]
  const operation = setInFrameworkOp(problem, ['capabilities'], [...existing, capability])
  return [makeChange([operation], labelKey, { framework: problem.workload.framework })]
}

/** Enables Marathon's GPU feature. A second, slightly costlier change also lets apps without GPUs use those agents. */
function enableGpuFeature(problem: WaitProblem): readonly Change[] {
  const facts = { framework: problem.workload.framework }
  const { flags } = waitingFrameworkEntry(problem)
  // The flag is a list, or a text with commas.
  const features = String(flags['enableFeatures'] ?? '').split(',')
  const enableFeatures = [...features.filter((name) => name !== ''), 'gpu_resources'].join(',')
  const enableWith = (otherFlags: object) => [
    setInFrameworkOp(problem, ['flags'], { ...flags, enableFeatures, ...otherFlags }),
  ]
  const forAllApps = combineChanges([
    makeChange(enableWith({ gpuSchedulingBehavior: 'unrestricted' }), 'gpuSupport', facts),
    // The patch above sets both flags. This empty one makes the label mention the second flag too.
    makeChange([], 'gpuAgents', facts, { cost: 0.1 }),
  ])
  return [makeChange(enableWith({}), 'gpuSupport', facts), forAllApps]
}

/** Gets the framework offers of agents with GPUs: by its own capability, or by turning off the master's filter. */
export function gpuSupport(problem: WaitProblem): readonly Change[] {
  const isMarathon = problem.workload.kind === 'marathon'
  const inFramework = isMarathon ? enableGpuFeature(problem) : addCapability(problem, 'GPU_RESOURCES', 'gpuSupport')
  const turnOffFilter = setValueOp(problem.document, ['master', 'filterGpuResources'], false)
  return [...inFramework, makeChange([turnOffFilter], 'gpuOffers', {})]
}

/** Removes a key of the waiting framework, if it has that key. */
function dropFrameworkKey(problem: WaitProblem, key: string, labelKey: FixKind, facts?: FixFacts): readonly Change[] {
  const { index, entry } = waitingFrameworkEntry(problem)
  const remove = removeValueOp(['frameworks', index, key])
  return key in entry ? [makeChange([remove], labelKey, { framework: problem.workload.framework, ...facts })] : []
}

/** Drops the framework's own minimum offer size, or lowers the master's. `how: 'own'` labels the former. */
function smallerOffers(problem: WaitProblem): readonly Change[] {
  const inFramework = dropFrameworkKey(problem, 'offerFilters', 'smallerOffers', { how: 'own' })
  const lowerMinimum = setValueOp(problem.document, ['master', 'minAllocatableResources'], ['cpus:0.01', 'mem:32'])
  return [...inFramework, makeChange([lowerMinimum], 'smallerOffers', {})]
}

function neverSuppress(problem: WaitProblem): readonly Change[] {
  if (problem.workload.kind !== 'marathon') return []
  return [flagChange(problem, 'neverSuppress', 'disableSuppressOffers', true)]
}

function ignoreMaintenance(problem: WaitProblem): readonly Change[] {
  const isAgentInMaintenance = problem.explanation.facts.standing === 'maintenance'
  if (!isAgentInMaintenance) return []
  // This costs more than adding an agent, because the agent may be shut down at any time.
  return [{ ...flagChange(problem, 'ignoreMaintenance', 'maintenanceMode', false), cost: 1.6 }]
}

export const SCHEDULER_CHANGES: ChangesByCause = {
  LaunchTokens: [moreTokens],
  OffersSuppressed: [neverSuppress, revive],
  Filtered: [shorterDecline, revive],
  AgentsUnavailable: [ignoreMaintenance],
  OtherRole: [joinRole],
  Gpus: [gpuSupport],
  Region: [
    (problem) => (problem.workload.kind === 'batch' ? addCapability(problem, 'REGION_AWARE', 'regionSupport') : []),
  ],
  OfferConstraints: [(problem) => dropFrameworkKey(problem, 'offerConstraints', 'dropOfferConstraints')],
  MinAllocatable: [smallerOffers],
  DeclinedScarceResources: [(problem) => [flagChange(problem, 'gpuAgents', 'gpuSchedulingBehavior', 'unrestricted')]],
}
