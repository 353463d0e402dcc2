/**
 * Sorts changes in the master's view of agents and frameworks, and changes of the leading master, into the chapters of
 * the Overview. A chapter is a cause with its consequences: "agent-1 is unreachable" belongs to "Crash agent-1".
 *
 * A departure goes to the chapter of the only fault in force, and a return to that of its repair. Otherwise a departure
 * (a disconnection or removal) opens its own chapter, and other changes are not shown: `addEventToChapter` does
 * nothing for a null chapter. `ordinal` is the index of the trace record with the change.
 */
import { baseComponentOf } from '#model/roles.ts'
import { hasOtherRegistration, registrationAt } from '#facts/why/registrations.ts'
import { isCutFromMaster, stepAt } from '#facts/history/steps.ts'
import { drainsOf } from '#facts/history/causes.ts'
import { lastContactChange } from '#facts/history/contact.ts'
import { chapterOfAgent, chapterOfCause, chapterOfOutage, chapterOfReturn } from './causeChapters.ts'
import { openDepartureChapter, addEventToChapter } from './cluster.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import { readStateRecord, type StateChange } from '#facts/trace/stateIndex.ts'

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

/** Called when any state machine enters one of `MASTER_VIEW_STATES`. */
export function scanMasterView(scan: Scan, ordinal: number): void {
  const change = readStateRecord(scan.trace, ordinal)
  const [, memberKind, name = ''] = MASTER_VIEW_MACHINE.exec(change.of) ?? []
  if (memberKind === 'agent') scanAgentState(scan, ordinal, name, change)
  if (memberKind === 'framework') scanFrameworkState(scan, ordinal, scan.history.frameworkIdOfName(name), change)
}

function scanAgentState(scan: Scan, ordinal: number, agent: string, change: StateChange): void {
  const { before, state } = change
  const kind = agentEventKind(scan, ordinal, agent, change)
  const isFirstRegistration = before === 'registering' || before === 'unknown'
  if (before === 'registering' && isConnected(state)) scanNewAgentId(scan, ordinal, agent)
  if (kind === undefined || isFirstRegistration) return
  const causeChapter = isConnected(state)
    ? chapterOfReturn(scan, agent, ordinal)
    : chapterOfOutage(scan, agent, ordinal)
  const event = { ordinal, kind, subject: agent }
  if (!isConnected(state)) {
    addEventToChapter(scan, causeChapter ?? openDepartureChapter(scan, ordinal, agent), event)
  } else if (isConnected(before)) {
    // An operator has drained, deactivated or reactivated the agent.
    const drain = kind === 'agentDrained' ? chapterOfCause(scan, drainsOf(scan, agent, ordinal)) : null
    addEventToChapter(scan, drain ?? scan.latest.chapterAbout('operatorCall', agent) ?? causeChapter, event)
  } else if (!isCutFromMaster(stepAt(scan.history.component(agent)?.steps ?? [], ordinal))) {
    // Behind such a cut, the master would readmit an agent that never hears of it.
    // The agent may return as deactivated or draining, but we only show that it is back.
    addEventToChapter(scan, causeChapter, { ordinal, kind: 'agentBack', subject: agent })
  }
}

/** An agent that returns without its id has two state machines in the master, until the former one leaves. */
function agentEventKind(scan: Scan, ordinal: number, agent: string, { of: machine, state }: StateChange) {
  const kind = EVENT_BY_AGENT_STATE[state]
  if (kind !== 'agentUnreachable' && kind !== 'agentRemoved') return kind
  if (!hasOtherRegistration(scan.trace, agent, machine, ordinal)) return kind
  return kind === 'agentRemoved' ? 'formerIdRemoved' : 'formerIdUnreachable'
}

/** A first registration after a repair means that the agent has lost its id. */
function scanNewAgentId(scan: Scan, ordinal: number, agent: string): void {
  const chapter = chapterOfAgent(scan, agent, ordinal)
  if (chapter?.kind === 'recovery' && registrationAt(scan.trace, 'agent', agent, chapter.firstOrdinal))
    addEventToChapter(scan, chapter, { ordinal, kind: 'agentNew', subject: agent })
}

function scanFrameworkState(scan: Scan, ordinal: number, framework: string, { before, state }: StateChange): void {
  const kind = EVENT_BY_FRAMEWORK_STATE[state]
  if (kind === undefined) return
  const causeChapter =
    kind === 'frameworkBack' ? chapterOfReturn(scan, framework, ordinal) : chapterOfOutage(scan, framework, ordinal)
  if (kind === 'frameworkBack') {
    const isFirstSubscription = before === 'absent'
    if (!isFirstSubscription) addEventToChapter(scan, causeChapter, { ordinal, kind, subject: framework })
  } else {
    // A chapter of the kind `other`, such as a join, cannot explain why the framework has left. The
    // exception is the action `call`, which can send any call of the scheduler API.
    const canExplainLeaving = causeChapter && (causeChapter.kind !== 'other' || causeChapter.action?.do === 'call')
    const chapter = canExplainLeaving ? causeChapter : openDepartureChapter(scan, ordinal, framework)
    addEventToChapter(scan, chapter, { ordinal, kind, subject: framework })
  }
}

const chapterOfMaster = (scan: Scan, ordinal: number) =>
  chapterOfCause(scan, lastContactChange(scan, ['master'], ordinal))

/** Called when any state machine enters a state named `leading`. Only the Mesos master's is of interest. */
export function scanMasterLeads(scan: Scan, ordinal: number): void {
  const subject = scan.trace.machineAt(ordinal)
  if (subject === 'master')
    addEventToChapter(scan, chapterOfMaster(scan, ordinal), { ordinal, kind: 'masterLeads', subject })
}

/** Marathon exits because the leading master has changed. */
export function scanAbdication(scan: Scan, ordinal: number): void {
  const subject = baseComponentOf(scan.trace.machineAt(ordinal))
  addEventToChapter(scan, chapterOfMaster(scan, ordinal), { ordinal, kind: 'abdicates', subject })
}
