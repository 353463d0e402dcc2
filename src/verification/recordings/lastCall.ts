/**
 * Removes racy messages before a real cluster's recording is compared with a simulated run. A v1 scheduler's last call
 * and the end of its stream use two connections, so a last ACKNOWLEDGE may or may not reach the agent. Source:
 * master/http.cpp, scheduler.
 */
import { isTerminal } from '#model/taskState.ts'
import { isAcknowledgement, isUpdate, type LoggedEvent, type EventLog } from './eventLog.ts'

/** The log without the effects of a last acknowledgement before `untilMs`, the end of the other log. */
export function withoutLastAcknowledgement({ items, endMs }: EventLog, untilMs = endMs): EventLog {
  const v1Frameworks = new Set<string>()
  const lastCalls = new Map<string, LoggedEvent>()
  for (const item of items) {
    if (item.kind !== 'message' || item.framework === null) continue
    if (item.name === 'SUBSCRIBED' && item.to.role === 'framework') v1Frameworks.add(item.framework)
    if (item.from.role === 'framework' && item.at <= untilMs) lastCalls.set(item.framework, item)
  }
  const forwardsLastAck = (item: LoggedEvent): boolean => {
    const call = lastCalls.get(item.framework ?? '')
    if (call?.name !== 'ACKNOWLEDGE' || !v1Frameworks.has(item.framework ?? '')) return false
    const isPassedOn = isAcknowledgement(item) && item.from.role === 'master' && item.to.role === 'agent'
    return isPassedOn && item.task === call.task && item.acknowledges === call.acknowledges && item.at >= call.at
  }
  return { items: items.filter((item) => !forwardsLastAck(item)), endMs }
}

/** An executor ends 1 s after its last task; because of latencies the agent may see it slightly earlier. */
const SELF_EXIT_MS = 900
const SHUTDOWNS: ReadonlySet<string> = new Set(['ShutdownExecutorMessage', 'SHUTDOWN'])

/** The log without shutdown orders to executors that are exiting by themselves: it is random whether those arrive. */
export function withoutLateShutdowns({ items, endMs }: EventLog): EventLog {
  const taskEndTimes = new Map<string, number>() // By `EXECUTOR@AGENT`.
  const kept: LoggedEvent[] = []
  for (const item of items) {
    const { from, to, name, state, at } = item
    const endsTask = from.role === 'executor' && isUpdate({ name }) && isTerminal(state ?? '')
    if (endsTask) taskEndTimes.set(`${from.id}@${to.id}`, at)
    const isShutdown = to.role === 'executor' && SHUTDOWNS.has(name)
    const isLate = isShutdown && at - (taskEndTimes.get(`${to.id}@${from.id}`) ?? at) >= SELF_EXIT_MS
    if (!isLate) kept.push(item)
  }
  return { items: kept, endMs }
}
