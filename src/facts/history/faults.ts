/** Records which faults are in force at each record, and which action has repaired each. */
import { getOrAdd, pushTo } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { actsOn, actsOnLaunches, takesDown, TRAITS } from '#model/actions/traits.ts'
import { scopeIncludes } from '#model/launchFaults.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { stepsUntil } from './steps.ts'
import type { History, UserAction } from './types.ts'

export type Run = Pick<TraceMoment, 'trace' | 'scenario'>
type Action = UserAction['action']

/** Stands for the target of launch faults, and of a latency for all links. No component has this id. */
export const WHOLE_CLUSTER = ''

/** The components that an action hits. A link or a message counts for its ends, apart from the master. */
export function targetsOf(action: Action): readonly string[] {
  const { agent, framework, from, to, of, peer, message } = action as Readonly<Record<string, string | undefined>>
  if (actsOn(action, 'master')) return ['master']
  if (actsOn(action, 'scheduler')) return [String(framework)]
  if (actsOn(action, 'agent', 'agentUse', 'machine', 'daemon')) return [String(fieldOf(agent, 'id') ?? agent)]
  if (!actsOn(action, 'link', 'message', 'latency', 'launches')) return []
  // A message's id is `SENDER#n`, and the master pings each agent from `observer:AGENT`.
  const ends = [...listOf(action, 'between'), from, to, of, peer, message?.split('#')[0]]
    .filter((end) => typeof end === 'string')
    .map((end) => baseComponentOf(end).replace(/^observer:/, ''))
  return ends.length === 0 ? [WHOLE_CLUSTER] : [...new Set(ends)].filter((end) => end !== 'master').sort()
}

function isEndedBy(fault: Action, later: Action): boolean {
  if (actsOnLaunches(fault)) return later.do === 'repairLaunches' && scopeIncludes(later, fault)
  const { repair } = TRAITS[fault.do]
  if (repair) return later.do === repair && targetsOf(later).join() === targetsOf(fault).join()
  // A removal cannot be repaired, but the restarted component may register under a new id.
  return actsOn(fault, 'machine', 'scheduler') && (later.do === 'restartAgent' || later.do === 'restartScheduler')
}

/** Whether an action can break or restore the contact with the master. A raw `call` may be a SUBSCRIBE or a TEARDOWN. */
function changesContact(action: Action): boolean {
  if (actsOn(action, 'scheduler')) return TRAITS[action.do].kind !== 'other' || action.do === 'call'
  return actsOn(action, 'master', 'agent', 'machine', 'link') && targetsOf(action).length === 1
}

class FaultLog {
  readonly contactActionsByTarget = new Map<string, UserAction[]>()
  readonly faultsByTarget = new Map<string, UserAction[]>()
  readonly endOrdinals = new Map<UserAction, number>()
  readonly faultsByRepair = new Map<UserAction, UserAction[]>()
  actionsRead = 0

  add(step: UserAction): void {
    const { action, ordinal } = step
    if (action.impossible !== undefined) return
    for (const target of targetsOf(action)) {
      for (const fault of this.faultsByTarget.get(target) ?? []) {
        if (this.endOrdinals.has(fault) || !isEndedBy(fault.action, action)) continue
        this.endOrdinals.set(fault, ordinal)
        if (TRAITS[action.do].kind === 'recovery' && TRAITS[fault.action.do].repair)
          pushTo(this.faultsByRepair, step, fault)
      }
      if (changesContact(action)) pushTo(this.contactActionsByTarget, target, step)
      if (takesDown(action) || actsOn(action, 'latency')) pushTo(this.faultsByTarget, target, step)
    }
  }
}

const LOGS = new WeakMap<History, FaultLog>()

function logOf(run: Run): FaultLog {
  const history = historyOf(run)
  const log = getOrAdd(LOGS, history, () => new FaultLog())
  for (; log.actionsRead < history.actions.length; log.actionsRead += 1)
    log.add(history.actions[log.actionsRead] as UserAction)
  return log
}

/** The faults that an action undoes, oldest first. */
export const faultsRepairedBy = (run: Run, repair: UserAction): readonly UserAction[] =>
  logOf(run).faultsByRepair.get(repair) ?? []

/** The faults and repairs of a component, or of its link to the master, up to a record. Oldest first. */
export const contactActionsOn = (run: Run, id: string, ordinal: number): readonly UserAction[] =>
  stepsUntil(logOf(run).contactActionsByTarget.get(id) ?? [], ordinal)

/** The faults on a component that are in force at a record, or at any record from `fromOrdinal` to it. Oldest first. */
export function faultsOn(run: Run, target: string, ordinal: number, fromOrdinal = ordinal): readonly UserAction[] {
  const { faultsByTarget, endOrdinals } = logOf(run)
  return stepsUntil(faultsByTarget.get(target) ?? [], ordinal).filter(
    (fault) => (endOrdinals.get(fault) ?? Infinity) > fromOrdinal,
  )
}

/** Whether a fault keeps its agent or scheduler from the master at a time. */
function breaksContact({ scenario }: Run, { action, atMs }: UserAction, nowMs: number): boolean {
  const pingMs = scenario.master.agentPingTimeoutMs
  if (targetsOf(action).length > 1) return false
  if (action.do === 'setLatency') return 2 * Math.max(...[action.latencyMs].flat()) >= pingMs
  if (!actsOn(action, 'message') && action.do !== 'closeConnection')
    return actsOn(action, 'agent', 'machine', 'scheduler', 'link')
  // These have no repair. Each ping uses up one lost message, and reopens a closed connection.
  const { name = 'Ping', count = 1 } = action as { readonly name?: string; readonly count?: number }
  return action.do !== 'duplicateNext' && /^P[io]ng/.test(name) && nowMs <= atMs + (count + 1) * pingMs
}

/** Those of `faultsOn` that stop an agent or a scheduler, remove it, or cut it off from the master. */
export function outageFaultsOn(run: Run, id: string, ordinal: number, fromOrdinal = ordinal): readonly UserAction[] {
  return [WHOLE_CLUSTER, id]
    .flatMap((target) => faultsOn(run, target, ordinal, fromOrdinal))
    .filter((fault) => breaksContact(run, fault, run.trace.at[fromOrdinal] ?? 0))
}
