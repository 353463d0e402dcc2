/**
 * Sorts changes in the master's view of agents and frameworks into the Overview's chapters. A change goes to the latest
 * chapter about that component or about the master: "agent-1 is unreachable" goes to "Crash agent-1". A departure that
 * no chapter explains opens its own. `ordinal` is the index of the trace record being read.
 */
import { baseComponentOf } from '#model/roles.ts'
import { type StateChange, stateChangeAt } from '../../history/records.ts'
import { openDepartureChapter, showIfExplained } from './cluster.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

/** The master's state machine for an agent or a framework: `master/agent:agent-1`, with `~2` if registered anew. */
const MASTER_VIEW = /^master\/(agent|framework):([^~]+)/

/** The events for the states that those machines enter. */
const AGENT_STATES: Readonly<Record<string, ClusterEventKind>> = {
  'registered.disconnected': 'agentDisconnected',
  'registered.connected.active': 'agentActive',
  'registered.connected.deactivated': 'agentDeactivated',
  'registered.connected.draining': 'agentDraining',
  'registered.connected.drained': 'agentDrained',
  unreachable: 'agentUnreachable',
  gone: 'agentGone',
  removed: 'agentRemoved',
}
const FRAMEWORK_STATES: Readonly<Record<string, ClusterEventKind>> = {
  disconnected: 'frameworkDisconnected',
  'connected.active': 'frameworkBack',
  completed: 'frameworkRemoved',
}
export const MASTER_VIEW_STATES = [...Object.keys(AGENT_STATES), ...Object.keys(FRAMEWORK_STATES)]

const isConnected = (agentState: string): boolean => agentState.startsWith('registered.connected')

export function scanMasterView(scan: Scan, ordinal: number): void {
  const change = stateChangeAt(scan.trace, ordinal)
  const [, kind, name = ''] = MASTER_VIEW.exec(change.machine) ?? []
  if (kind === 'agent') scanAgentState(scan, ordinal, name, change)
  if (kind === 'framework') scanFrameworkState(scan, ordinal, scan.history.frameworkIdOfName(name), change)
}

function scanAgentState(scan: Scan, ordinal: number, agent: string, { oldState, newState }: StateChange): void {
  const kind = AGENT_STATES[newState]
  const isFirstRegistration = oldState === 'registering' || oldState === 'unknown'
  if (kind === undefined || isFirstRegistration) return
  const cause = scan.latest.aboutMasterOr('agent', agent)
  if (!isConnected(newState)) {
    showIfExplained(scan, cause ?? openDepartureChapter(scan, ordinal, 'agent', agent), ordinal, kind, agent)
  } else if (isConnected(oldState)) {
    showIfExplained(scan, scan.latest.chapterAbout('operatorCall', agent) ?? cause, ordinal, kind, agent)
  } else {
    // The agent may return as deactivated or draining, but the news is that it is back.
    if (cause) scan.latest.agentReturnChapter = cause
    showIfExplained(scan, cause, ordinal, 'agentBack', agent)
  }
}

function scanFrameworkState(scan: Scan, ordinal: number, framework: string, { oldState, newState }: StateChange): void {
  const kind = FRAMEWORK_STATES[newState]
  if (kind === undefined) return
  const cause = scan.latest.aboutMasterOr('framework', framework)
  if (kind === 'frameworkBack') {
    const isFirstSubscription = oldState === 'absent'
    if (!isFirstSubscription) showIfExplained(scan, cause, ordinal, kind, framework)
  } else {
    const chapter =
      cause && canExplainDeparture(cause) ? cause : openDepartureChapter(scan, ordinal, 'framework', framework)
    showIfExplained(scan, chapter, ordinal, kind, framework)
  }
}

/** A join, a suppress or a revive (kind `other`) ends no connection, but an arbitrary call of the scheduler API may. */
function canExplainDeparture({ kind, action }: ChapterLog): boolean {
  return kind !== 'other' || action?.do === 'call'
}

export function scanMasterLeads(scan: Scan, ordinal: number): void {
  const { machine } = stateChangeAt(scan.trace, ordinal)
  if (machine === 'master') showIfExplained(scan, scan.latest.masterChapter, ordinal, 'masterLeads', 'master')
}

/** Marathon exits because the leading master has changed. */
export function scanAbdication(scan: Scan, ordinal: number): void {
  const { machine } = stateChangeAt(scan.trace, ordinal)
  showIfExplained(scan, scan.latest.masterChapter, ordinal, 'abdicates', baseComponentOf(machine))
}
