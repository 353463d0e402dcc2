/** Explains rules of Marathon and Mesos in the Overview's captions, with the settings of the app at hand. */
import { asObjects, fieldOf } from '#base/json.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { stateIndex } from '../../trace/stateIndex.ts'
import type { OverviewContext } from '../context.ts'
import type { WorkloadLog } from '../scan/types.ts'

/** Protocols of the health checks that Marathon runs itself. */
const BY_MARATHON = /^(?:HTTPS?|TCP)$/
/** How many states to look back from `unreachable` to find out whether the agent was registered or only recovered. */
const MAX_STATES = 4

export function definitionOf({ scan }: OverviewContext, { framework, id }: WorkloadLog, ordinal: number): unknown {
  return appAt(scan.trace, framework, id, ordinal)?.point.app
}

/** What Marathon's `backoffFactor` does to the delays of an app. */
export function backoffRuleText(context: OverviewContext, workload: WorkloadLog, ordinal: number): string {
  const factor = fieldOf(definitionOf(context, workload, ordinal), 'backoffFactor')
  if (typeof factor !== 'number') return ''
  return context.phrases.t(factor > 1 ? 'tell.backoff.grows' : 'tell.backoff.stays', { factor: String(factor) })
}

/** What follows from a failed health check. With `maxConsecutiveFailures: 0`, Marathon's own checks never kill. */
export function healthCheckRuleText(context: OverviewContext, workload: WorkloadLog, ordinal: number): string {
  const checks = asObjects(fieldOf(definitionOf(context, workload, ordinal), 'healthChecks'))
  const limits = checks.map(({ protocol = 'HTTP', maxConsecutiveFailures: limit }) =>
    limit === 0 && BY_MARATHON.test(String(protocol)) ? Infinity : Math.max(1, Number(limit)),
  )
  // The text names a number of failures only if all checks agree on it.
  const [count = NaN] = limits
  if (Number.isNaN(count) || limits.some((limit) => limit !== count)) return context.phrases.t('tell.unhealthy')
  return count === Infinity
    ? context.phrases.t('tell.unhealthy.never')
    : context.phrases.t('tell.unhealthy.limit', { count })
}

/** Why the master marks an agent unreachable. A new master does not ping an agent that has not registered with it. */
export function unreachableRuleText({ scan, phrases }: OverviewContext, ordinal: number): string {
  const states = stateIndex(scan.trace).history(scan.trace.fromAt(ordinal), ordinal, MAX_STATES)
  const before = states.find(({ state }) => /^(?:registered|recovered)/.test(state))?.state
  const time = phrases.duration(scan.scenario.master.agentReregisterTimeoutMs)
  return before?.startsWith('recovered') ? phrases.t('tell.agentMissed', { time }) : phrases.t('tell.agentUnreachable')
}
