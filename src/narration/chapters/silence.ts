/** Estimates how long playback should wait for the next consequence of an action, such as a timeout after a crash. */
import { crashes, TRAITS } from '#model/actions/traits.ts'
import { isKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'

const DEFAULT_SILENCE_MS = 2500
/** For actions such as restarts, after which components take their time to register again. */
const LONG_SILENCE_MS = 15_000
/** Playback does not wait for a longer failover timeout. */
const MAX_AWAITED_FAILOVER_MS = 70_000
/** An agent whose link is repaired may first have to miss the master's pings, and then backs off for up to this long. */
const AGENT_BACKOFF_MS = 65_000

/** `chapter` is the action's part of the Overview, and `events` are its events so far. */
export function maxSilenceMs(scan: Scan, chapter: ChapterLog, events: readonly ChapterEvent[]): number {
  const { action, subject: target } = chapter
  if (!action) return DEFAULT_SILENCE_MS
  const { master, frameworks } = scan.scenario
  const seen = new Set(events.map(({ kind }) => kind))
  const agentsWithout = (...kinds: ChapterEvent['kind'][]): readonly string[] => {
    const done = new Set(events.flatMap(({ kind, subject }) => (kinds.includes(kind) ? subject : [])))
    return chapter.subjectsAt().filter((agent) => !done.has(agent))
  }
  const { fault, hasLateEffects } = TRAITS[action.do]
  const framework = frameworks.find(({ id }) => id === target)
  const isAboutAgent = target !== null && target !== 'master' && !framework

  const awaitsPingTimeouts =
    isAboutAgent && (crashes(action, 'agent') || fault === 'cut') && agentsWithout('agentUnreachable').length > 0
  if (awaitsPingTimeouts) return master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1) + DEFAULT_SILENCE_MS

  const awaited = isAboutAgent && action.do === 'healLink' ? agentsWithout('agentBack', 'shutdown') : []
  if (awaited.some((agent) => wasMarkedUnreachableBefore(scan, chapter, agent)))
    return master.agentPingTimeoutMs * master.maxAgentPingTimeouts + AGENT_BACKOFF_MS

  const awaitsFailover = crashes(action, 'scheduler') && framework?.kind === 'batch' && !seen.has('frameworkRemoved')
  if (awaitsFailover && framework.failoverTimeoutMs <= MAX_AWAITED_FAILOVER_MS)
    return framework.failoverTimeoutMs + DEFAULT_SILENCE_MS

  // A restarted Marathon learns what has become of its tasks only at its first reconciliation.
  if (action.do === 'restartScheduler' && framework?.kind === 'marathon' && !seen.has('reconcile'))
    return LONG_SILENCE_MS + DEFAULT_SILENCE_MS

  // Marathon exits when the master changes, and returns only after its supervisor's delay.
  if (action.do === 'restartMaster' && seen.has('masterLeads')) {
    const isBack = (id: string): boolean =>
      events.some(({ kind, subject }) => kind === 'frameworkBack' && subject === id)
    const restartDelaysMs = frameworks.map((spec) =>
      spec.kind === 'marathon' && !isBack(spec.id) ? spec.restartDelayMs : 0,
    )
    return LONG_SILENCE_MS + Math.max(0, ...restartDelaysMs)
  }
  return hasLateEffects ? LONG_SILENCE_MS : DEFAULT_SILENCE_MS
}

function wasMarkedUnreachableBefore(scan: Scan, chapter: ChapterLog, agent: string): boolean {
  const last = scan.chapters
    .filter((other) => other.firstOrdinal < chapter.firstOrdinal && other.subjectsAt().includes(agent))
    .flatMap(({ events }) => events.filter(({ subject }) => subject === agent))
    .findLast(({ kind }) => isKind(kind, 'agentUnreachable', 'agentGone', 'agentBack', 'agentNew'))
  return last?.kind === 'agentUnreachable' || last?.kind === 'agentGone'
}
