/** Explains rules of Marathon and Mesos in the Overview, with the settings in force at the trace record `ordinal`. */
import { asObjects, fieldOf } from '#base/json.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { appAt, appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { isMarathonProtocol } from '#facts/why/behavior.ts'
import type { OverviewContext } from '../context.ts'
import type { WorkloadLog } from '../scan/types.ts'

/** How many states to look back from `unreachable` to find out whether the agent was registered or only recovered. */
const MAX_STATES_BACK = 4

/** The app's JSON definition, from Marathon's newest snapshot (`point`) of it. */
export function definitionOf({ scan }: OverviewContext, { framework, id }: WorkloadLog, ordinal: number): unknown {
  return appDefinitionAt(scan.trace, framework, id, ordinal)
}

/** What Marathon's `backoffFactor` does to the delays of an app. */
export function backoffRuleText(context: OverviewContext, workload: WorkloadLog, ordinal: number): string {
  const factor = fieldOf(definitionOf(context, workload, ordinal), 'backoffFactor')
  if (typeof factor !== 'number') return ''
  return context.phrases.t(factor > 1 ? 'tell.backoff.grows' : 'tell.backoff.stays', { factor: String(factor) })
}

/** The instances that a scale-down kills last: they wait for an offer, or for their first status update. */
export function unstartedCount({ scan }: OverviewContext, { framework, id }: WorkloadLog, ordinal: number): number {
  const { unmatched = 0, tasks = [] } = appAt(scan.trace, framework, id, ordinal)?.point ?? {}
  return unmatched + tasks.filter(({ condition, leaves }) => condition === 'Provisioned' && !leaves).length
}

/** What follows from a failed health check. With `maxConsecutiveFailures: 0`, Marathon's own checks never kill. */
export function healthCheckRuleText(context: OverviewContext, tasks: readonly Task[], ordinal: number): string {
  const { phrases, scan } = context
  const { workload } = scan.taskLog(tasks[0] as Task)
  const checks = asObjects(fieldOf(definitionOf(context, workload, ordinal), 'healthChecks'))
  const failuresUntilKill = checks.map(({ protocol = 'HTTP', maxConsecutiveFailures: limit }) => {
    if (!isMarathonProtocol(protocol)) return Math.max(1, Number(limit))
    // Marathon compares the limit with the failures before the present one. Source: HealthCheckActor.scala.
    return limit === 0 ? Infinity : Number(limit) + 1
  })
  const [count] = failuresUntilKill
  const doChecksAgree = count !== undefined && failuresUntilKill.every((limit) => limit === count)
  if (!doChecksAgree) return phrases.t('tell.unhealthy')
  if (count === Infinity) return phrases.t('tell.unhealthy.never')
  // Source: HealthCheckActor.scala, ignoreFailures; health_checker.cpp, failure.
  const graceSeconds = Math.min(...checks.map(({ gracePeriodSeconds }) => Number(gracePeriodSeconds ?? 0)))
  const hasPassed = ({ steps }: Task) => stepsUntil(steps, ordinal).some(({ state }) => state === 'running')
  const isInGrace = graceSeconds > 0 && !tasks.every(hasPassed)
  const time = phrases.timestamp(graceSeconds * 1000)
  return isInGrace ? phrases.t('tell.unhealthy.grace', { count, time }) : phrases.t('tell.unhealthy.limit', { count })
}

/** Why an agent is unreachable: it missed its pings, or did not register again in time. */
export function unreachableRuleText(context: OverviewContext, ordinal: number): string {
  const { phrases } = context
  const time = phrases.duration(unreachableAfterMs(context, ordinal))
  return phrases.t(`tell.${unreachableCause(context, ordinal)}`, { time })
}

/** For how long the master has waited for the agent that it marks unreachable at this record. */
export function unreachableAfterMs(context: OverviewContext, ordinal: number): number {
  const { agentReregisterTimeoutMs, agentPingTimeoutMs, maxAgentPingTimeouts } = context.scan.scenario.master
  const hasMissedPings = unreachableCause(context, ordinal) === 'agentUnreachable'
  return hasMissedPings ? agentPingTimeoutMs * maxAgentPingTimeouts : agentReregisterTimeoutMs
}

/** `agentMissed`: a new master had only recovered it from the registry. `agentNotBack`: it was disconnected for too long. */
function unreachableCause({ scan }: OverviewContext, ordinal: number) {
  const agentMachine = scan.trace.machineAt(ordinal) // The master's state machine for the agent.
  const newestFirst = stateIndex(scan.trace).history(agentMachine, ordinal, MAX_STATES_BACK)
  const before = newestFirst.find(({ state }) => /^(?:registered|recovered)/.test(state))
  if (before?.state.startsWith('recovered')) return 'agentMissed'
  const disconnectedMs =
    before?.state === 'registered.disconnected' ? scan.timeOf(ordinal) - scan.timeOf(before.ordinal) : -1
  return disconnectedMs >= scan.scenario.master.agentReregisterTimeoutMs ? 'agentNotBack' : 'agentUnreachable'
}
