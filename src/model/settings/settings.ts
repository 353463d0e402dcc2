/** The settings that What if varies and the scenario's form shows. `types.ts` explains the keys of an entry. */
import { MAX_MS } from '../scenario/shape.ts'
import { anyOf, batchKey, marathonFlag, masterFlag, roleWeight } from './clusterPlaces.ts'
import { BACKOFF_FACTOR, CPUS, GRACE_PERIOD, HEALTH_CAPACITY, MEMORY, OVER_CAPACITY, PER_HOST } from './fields.ts'
import { marathonMillis, marathonSeconds, mesosDuration, mesosNumber, secondsField } from './flagSyntax.ts'
import type { SettingId } from './ids.ts'
import type { RunFacts, Setting, SettingValue } from './types.ts'
import { type FieldsByKind, workloadField } from './workloadPlaces.ts'

const SECOND = 1000
const MINUTE = 60 * SECOND
const WEEK = 7 * 24 * 60 * MINUTE
const MAX_NUMBER = 1_000_000

/** Includes both ends. */
function steps(from: number, to: number, step: number): readonly number[] {
  return Array.from({ length: Math.round((to - from) / step) + 1 }, (_, n) => Number((from + n * step).toFixed(3)))
}

/** A host may fall silent just after it has answered a ping, which adds one interval. */
function untilReplacedMs(pings: SettingValue, { master, replaceAfterMs }: RunFacts): number {
  return (Number(pings) + 1) * master.agentPingTimeoutMs + replaceAfterMs
}

const theTimer = (value: SettingValue): number => value ?? 0

/** Sizes around the run's own, and from a quarter of an agent to more than an agent has. */
function sizes(resource: 'cpus' | 'mem'): Pick<Setting, 'usual' | 'stops'> {
  const round = (amount: number): number => Number(amount.toFixed(resource === 'cpus' ? 2 : 0))
  return {
    usual: ({ own, largestAgent: { [resource]: agent } }) => {
      const quarter = agent >= 4 ? Math.floor(agent / 4) : agent / 4
      const size = own || quarter
      const near = size < quarter ? [size / 2, 2 * size] : [quarter / 2]
      return [...near, quarter, 2 * quarter, agent + quarter].map(round)
    },
    stops: ({ largestAgent: { [resource]: agent } }) => {
      const step = 2 ** Math.floor(Math.log2(agent / 16))
      return steps(step, agent, step).map(round)
    },
  }
}

function upgradeCapacity(fields: FieldsByKind): Setting {
  return {
    place: workloadField(fields),
    unit: 'share',
    range: { min: 0, max: 1 },
    usual: () => steps(0, 1, 0.25),
    stops: () => steps(0, 1, 0.05),
    needsMs: () => 0,
    suggestedAfter: ['upgrade'],
    governsDeployment: true,
    picture: 'track',
    figures: ['worst', 'peak', 'doneAfter'],
  }
}

const confirmTimeout = marathonFlag('taskLaunchConfirmTimeoutMs', '--task_launch_confirm_timeout', marathonMillis)
const stagingTimeout = marathonFlag('taskLaunchTimeoutMs', '--task_launch_timeout', marathonMillis)

export const SETTINGS: Readonly<Record<SettingId, Setting>> = {
  missedPings: {
    place: masterFlag('maxAgentPingTimeouts', '--max_agent_ping_timeouts', mesosNumber),
    unit: 'count',
    range: { min: 1, max: MAX_NUMBER, isWhole: true },
    usual: () => [1, 2, 5, 10, 20],
    stops: () => steps(1, 20, 1),
    needsMs: untilReplacedMs,
    suggestedAfter: ['silentHost'],
    picture: 'track',
    marks: 'missedPing',
    figures: ['down', 'short', 'duplicates'],
  },
  perHost: {
    place: workloadField(PER_HOST, { decidesPlacement: true }),
    unit: 'count',
    range: { min: 1, max: MAX_NUMBER, isWhole: true, allowsNone: true },
    usual: ({ instances }) => [1, Math.ceil(instances / 2), null],
    stops: ({ instances }) => steps(1, Math.min(instances, 30), 1),
    needsMs: (_, facts) => untilReplacedMs(facts.master.maxAgentPingTimeouts, facts),
    suggestedAfter: ['lostHost'],
    picture: 'track',
    figures: ['worst', 'completeAt'],
  },
  failoverTimeout: {
    place: anyOf(
      marathonFlag('failoverTimeoutMs', '--failover_timeout', marathonSeconds),
      batchKey('failoverTimeoutMs', 'FrameworkInfo.failover_timeout', secondsField),
    ),
    unit: 'ms',
    range: { min: 0, max: MAX_MS, isWhole: true },
    usual: () => [0, 30 * SECOND, 2 * MINUTE, WEEK],
    stops: () => steps(0, 2 * MINUTE, 5 * SECOND),
    needsMs: theTimer,
    suggestedAfter: ['schedulerCrash'],
    picture: 'track',
    marks: 'kill',
    figures: ['down', 'killed'],
  },
  launchTimeout: {
    place: (document, target) => (target?.isStaging ? stagingTimeout : confirmTimeout)(document, target),
    unit: 'ms',
    range: { min: 1, max: MAX_MS, isWhole: true },
    usual: () => [30 * SECOND, MINUTE, 5 * MINUTE, 30 * MINUTE],
    stops: () => [...steps(10 * SECOND, MINUTE, 10 * SECOND), ...steps(2 * MINUTE, 30 * MINUTE, MINUTE)],
    needsMs: theTimer,
    suggestedAfter: ['lostLaunch'],
    hasStagingFlag: true,
    picture: 'track',
    marks: 'failure',
    figures: ['runsAt'],
  },
  offerTimeout: {
    place: masterFlag('offerTimeoutMs', '--offer_timeout', mesosDuration),
    unit: 'ms',
    range: { min: 1, max: MAX_MS, isWhole: true, allowsNone: true },
    usual: () => [10 * SECOND, 30 * SECOND, 2 * MINUTE, null],
    stops: () => steps(5 * SECOND, 2 * MINUTE, 5 * SECOND),
    needsMs: theTimer,
    suggestedAfter: ['heldOffer'],
    picture: 'track',
    marks: 'rescind',
    figures: ['runsAt'],
  },
  declineFor: {
    place: anyOf(
      marathonFlag('declineOfferDurationMs', '--decline_offer_duration', marathonMillis),
      batchKey('refuseMs', 'Filters.refuse_seconds', secondsField),
    ),
    unit: 'ms',
    range: { min: 0, max: MAX_MS, isWhole: true },
    usual: () => [0, 5 * SECOND, 30 * SECOND, 2 * MINUTE],
    stops: () => [...steps(0, 4 * SECOND, SECOND), ...steps(5 * SECOND, 2 * MINUTE, 5 * SECOND)],
    needsMs: theTimer,
    suggestedAfter: ['filter'],
    picture: 'track',
    marks: 'decline',
    figures: ['runsAt', 'declines'],
  },
  minimumHealthCapacity: { ...upgradeCapacity(HEALTH_CAPACITY), pairedWith: 'maximumOverCapacity' },
  maximumOverCapacity: { ...upgradeCapacity(OVER_CAPACITY), pairedWith: 'minimumHealthCapacity' },
  gracePeriod: {
    place: workloadField(GRACE_PERIOD),
    unit: 'seconds',
    range: { min: 0, max: MAX_NUMBER, isWhole: true },
    usual: () => [10, 30, 60, 300],
    stops: () => [...steps(0, 90, 5), ...steps(120, 300, 30)],
    needsMs: (seconds) => Number(seconds) * SECOND,
    suggestedAfter: ['checkKills', 'processLaunch'],
    governsDeployment: true,
    isOptional: true,
    picture: 'track',
    marks: 'kill',
    figures: ['killed', 'runsAt', 'reportedAt'],
  },
  backoffFactor: {
    place: workloadField(BACKOFF_FACTOR),
    unit: 'factor',
    range: { min: 1, max: 1000 },
    usual: () => [1, 1.15, 1.5, 2],
    stops: () => steps(1, 2, 0.05),
    needsMs: (_, { isRepaired, maxBackoffMs }) => (isRepaired ? maxBackoffMs : 0),
    suggestedAfter: ['crashLoop'],
    governsDeployment: true,
    picture: 'track',
    marks: 'failure',
    figures: ['failures', 'runsAt'],
  },
  cpus: {
    place: workloadField(CPUS, { decidesPlacement: true }),
    unit: 'cpus',
    range: { min: 0.001, max: MAX_NUMBER },
    ...sizes('cpus'),
    needsMs: () => 0,
    suggestedAfter: ['launch', 'lacksCpus'],
    picture: 'agents',
    figures: ['running', 'freeCpus'],
  },
  mem: {
    place: workloadField(MEMORY, { decidesPlacement: true }),
    unit: 'mem',
    range: { min: 1, max: 1000 * MAX_NUMBER },
    ...sizes('mem'),
    needsMs: () => 0,
    suggestedAfter: ['lacksMemory'],
    picture: 'agents',
    figures: ['running', 'freeMemory'],
  },
  weight: {
    place: roleWeight,
    unit: 'factor',
    range: { min: 0.001, max: MAX_NUMBER },
    usual: () => [1, 2, 3, 5],
    stops: () => steps(0.25, 5, 0.25),
    needsMs: () => 0,
    suggestedAfter: ['contest'],
    dividesCluster: true,
    picture: 'agents',
    figures: ['teams'],
  },
}
