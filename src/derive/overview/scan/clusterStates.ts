/**
 * Sorts changes in the master's view of agents and frameworks, and changes of the leading master, into the Overview's
 * chapters. A change goes to the latest chapter about that component or about the master: "agent-1 is unreachable" goes
 * to "Crash agent-1". A departure without such a `cause` opens a chapter. `ordinal` is the index of a trace record.
 */
import { baseComponentOf } from '#model/roles.ts'
import { type StateChange, stateChangeAt } from '../../history/records.ts'
import { openDepartureChapter, addEventIfExplained } from './cluster.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'

/** The master's state machine for an agent or a framework: `master/agent:agent-1`, with `~2` if registered anew. */
const MASTER_VIEW_MACHINE = /^master\/(agent|framework):([^~]+)/

/** The events for the states that those machines enter. */
const EVENT_BY_AGENT_STATE: Readonly<Record<string, ClusterEventKind>> = {
  'registered.disconnected': 'agentDisconnected',
  'registered.connected.active': 'agentActive',
  'registered.connected.deactivated': 'agentDeactivated',
  'registered.connected.draining': 'agentDraining',
  'registered.connected.drained': 'agentDrained',
  unreachable: 'agentUnreachable',
  gone: 'agentGone',
  removed: 'agentRemoved',
}
const EVENT_BY_FRAMEWORK_STATE: Readonly<Record<string, ClusterEventKind>> = {
  disconnected: 'frameworkDisconnected',
  'connected.active': 'frameworkBack',
  completed: 'frameworkRemoved',
}
export const MASTER_VIEW_STATES = [...Object.keys(EVENT_BY_AGENT_STATE), ...Object.keys(EVENT_BY_FRAMEWORK_STATE)]

const isConnected = (agentState: string): boolean => agentState.startsWith('registered.connected')

export function scanMasterView(scan: Scan, ordinal: number): void {
  const change = stateChangeAt(scan.trace, ordinal)
  const [, memberKind, name = ''] = MASTER_VIEW_MACHINE.exec(change.machine) ?? []
  if (memberKind === 'agent') scanAgentState(scan, ordinal, name, change)
  if (memberKind === 'framework') scanFrameworkState(scan, ordinal, scan.history.frameworkIdOfName(name), change)
}

function scanAgentState(scan: Scan, ordinal: number, agent: string, { oldState, newState }: StateChange): void {
  const kind = EVENT_BY_AGENT_STATE[newState]
  const isFirstRegistration = oldState === 'registering' || oldState === 'unknown'
  if (kind === undefined || isFirstRegistration) return
  const cause = scan.latest.chapterAboutMasterOrMember('agent', agent)
  const event = { ordinal, kind, subject: agent }
  if (!isConnected(newState)) {
    addEventIfExplained(scan, cause ?? openDepartureChapter(scan, ordinal, 'agent', agent), event)
  } else if (isConnected(oldState)) {
    // An operator has drained, deactivated or reactivated the agent.
    addEventIfExplained(scan, scan.latest.chapterAbout('operatorCall', agent) ?? cause, event)
  } else {
    if (cause) scan.latest.agentReturnChapter = cause // It may explain later kills of tasks that are now surplus.
    // The agent may return as deactivated or draining, but we only show that it is back.
    addEventIfExplained(scan, cause, { ordinal, kind: 'agentBack', subject: agent })
  }
}

function scanFrameworkState(scan: Scan, ordinal: number, framework: string, { oldState, newState }: StateChange): void {
  const kind = EVENT_BY_FRAMEWORK_STATE[newState]
  if (kind === undefined) return
  const cause = scan.latest.chapterAboutMasterOrMember('framework', framework)
  if (kind === 'frameworkBack') {
    const isFirstSubscription = oldState === 'absent'
    if (!isFirstSubscription) addEventIfExplained(scan, cause, { ordinal, kind, subject: framework })
  } else {
    // A chapter of the kind `other`, such as a join or a SUPPRESS, cannot explain why the framework has left. The
    // exception is the action `call`, which can send any call of the scheduler API.
    const isExplained = cause && (cause.kind !== 'other' || cause.action?.do === 'call')
    const chapter = isExplained ? cause : openDepartureChapter(scan, ordinal, 'framework', framework)
    addEventIfExplained(scan, chapter, { ordinal, kind, subject: framework })
  }
}

export function scanMasterLeads(scan: Scan, ordinal: number): void {
  const subject = scan.trace.machineAt(ordinal)
  if (subject === 'master')
    addEventIfExplained(scan, scan.latest.masterChapter, { ordinal, kind: 'masterLeads', subject })
}

/** Marathon exits because the leading master has changed. */
export function scanAbdication(scan: Scan, ordinal: number): void {
  const subject = baseComponentOf(scan.trace.machineAt(ordinal))
  addEventIfExplained(scan, scan.latest.masterChapter, { ordinal, kind: 'abdicates', subject })
}
