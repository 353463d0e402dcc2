/**
 * The Overview lists a run as chapters, such as "Crash agent-1". This file adds the messages between the master, agents
 * and schedulers to them as events, apart from those about offers and tasks. Each handler picks the chapter that
 * explains its message. If that is null, the message is routine and is not shown.
 *
 * `scan` is the state of our pass over the trace, and `ordinal` the index of the message's record. `scan.latest` has
 * the latest chapter about each part of the cluster. Literals such as 'drain' are kinds of events (eventKinds.ts).
 */
import { ignoredAgents } from '#model/scenario/domains.ts'
import { pushTo } from '#base/collections.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { roleChangesOf } from '#facts/history/suppression.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { stateInMaster } from '#facts/why/connections.ts'
import { chapterOfAgent, chapterOfReturn } from './causeChapters.ts'
import {
  chapterOfSameInstant,
  ensureRegistrationChapter,
  isClusterStarting,
  openDepartureChapter,
  roleChangeChapterBehind,
  addEventToChapter,
} from './cluster.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

export type Handler = (scan: Scan, ordinal: number) => void

/** The chapter of the user's action (`actionName`, or the generic `call`) that made the scheduler send this call. */
function userCallChapter(scan: Scan, ordinal: number, actionName: ActionName = 'call'): ChapterLog | null {
  const causeChapter = scan.causes.chapterBehind(ordinal)
  return causeChapter?.action?.do === actionName || causeChapter?.action?.do === 'call' ? causeChapter : null
}

function chapterOfOngoingStartup(scan: Scan, ordinal: number): ChapterLog | null {
  return isClusterStarting(scan, ordinal) ? scan.startChapter : null
}

function addFromScheduler(scan: Scan, ordinal: number, kind: ClusterEventKind, chapter: ChapterLog | null): void {
  addEventToChapter(scan, chapter, { ordinal, kind, subject: scan.sendingFramework(ordinal) })
}

function addToScheduler(scan: Scan, ordinal: number, kind: ClusterEventKind, chapter: ChapterLog | null): void {
  addEventToChapter(scan, chapter, { ordinal, kind, subject: scan.receivingFramework(ordinal) })
}

function addToAgent(scan: Scan, ordinal: number, kind: ClusterEventKind, chapter: ChapterLog | null): void {
  addEventToChapter(scan, chapter, { ordinal, kind, subject: scan.receiverOf(ordinal) })
}

/**
 * With a limit of one missed ping, a slightly late ping makes a healthy agent register again. It has never left, and no
 * fault or repair is waiting for it. Source: slave.cpp, pingTimeout.
 */
function isRoutineReregistration(scan: Scan, ordinal: number, agent: string): boolean {
  const { state, since } = stateInMaster(scan.traceMomentAt(ordinal), 'agent', agent)
  if (!state?.startsWith('registered.connected')) return false
  const cause = chapterOfReturn(scan, agent, ordinal)
  return !cause || (scan.timeOf(cause.firstOrdinal) < since && scan.timeOf(ordinal) - since > LASTING_MS)
}

function scanAgentRegistration(scan: Scan, ordinal: number, kind: 'register' | 'reregister' | 'unregister'): void {
  const agent = scan.senderOf(ordinal)
  if (ignoredAgents(scan.scenario).has(agent)) return // It keeps trying, and never joins.
  if (kind === 'reregister' && isRoutineReregistration(scan, ordinal, agent)) return
  // Noted so that the end of the agent's tasks can be explained later.
  if (kind === 'unregister') pushTo(scan.unregisterOrdinals, agent, ordinal)
  addEventToChapter(scan, ensureRegistrationChapter(scan, ordinal, 'agent', agent), { ordinal, kind, subject: agent })
}

/** The master tells the schedulers at once when it loses an agent, so the cause lies in the same millisecond. */
function scanAgentLost(scan: Scan, ordinal: number): void {
  addToScheduler(scan, ordinal, 'agentLost', chapterOfSameInstant(scan, ordinal))
}

/** An error refuses or ends a subscription, so it goes to the chapter that would show the subscription. */
function scanFrameworkError(scan: Scan, ordinal: number): void {
  if (scan.senderOf(ordinal) !== 'master') return // A driver only passes the error on.
  const chapter = ensureRegistrationChapter(scan, ordinal, 'framework', scan.receivingFramework(ordinal))
  addToScheduler(scan, ordinal, 'frameworkError', chapter)
}

function scanSuppress(scan: Scan, ordinal: number): void {
  const chapter = userCallChapter(scan, ordinal, 'suppress') ?? chapterOfOngoingStartup(scan, ordinal)
  addFromScheduler(scan, ordinal, 'suppress', chapter)
}

/** The user's revive may end the wait of the framework's apps and jobs, so their chapters show it too. */
function showReviveToWaiting(scan: Scan, ordinal: number): void {
  const subject = scan.sendingFramework(ordinal)
  for (const { currentChapter: chapter } of scan.workloads.needingOffers(subject))
    if (chapter && !chapter.hasEnded)
      chapter.addEvent({ ordinal, kind: 'revive', subject, messages: [ordinal], isSkippedByNext: true })
}

function scanInverseOffer(scan: Scan, ordinal: number): void {
  const chapter = scan.chapters.findLast(({ action }) => action?.do === 'scheduleMaintenance')
  addToScheduler(scan, ordinal, 'inverseOffer', chapter ?? null)
}

/** Handlers by the name of the message. Some messages have two names: the driver's, and that of the HTTP API. */
export const CLUSTER_MESSAGES: Readonly<Record<string, Handler>> = {
  // Between the master and an agent
  RegisterSlaveMessage: (scan, ordinal) => scanAgentRegistration(scan, ordinal, 'register'),
  ReregisterSlaveMessage: (scan, ordinal) => scanAgentRegistration(scan, ordinal, 'reregister'),
  UnregisterSlaveMessage: (scan, ordinal) => scanAgentRegistration(scan, ordinal, 'unregister'),
  ShutdownMessage: (scan, ordinal) =>
    addToAgent(scan, ordinal, 'shutdown', chapterOfAgent(scan, scan.receiverOf(ordinal), ordinal)),
  DrainSlaveMessage: (scan, ordinal) =>
    addToAgent(scan, ordinal, 'drain', scan.latest.chapterAbout('operatorCall', scan.receiverOf(ordinal))),
  ApplyOperationMessage(scan, ordinal) {
    const chapter = scan.latest.chapterAbout('operatorCall', scan.receiverOf(ordinal))
    const isReservation = chapter?.action?.do === 'reserve' || chapter?.action?.do === 'unreserve'
    if (isReservation) addToAgent(scan, ordinal, 'operation', chapter)
  },

  // To a scheduler. With `GET /v2/info`, the user's client finds out whether Marathon is there.
  'GET /v2/info': (scan, ordinal) => addToScheduler(scan, ordinal, 'find', chapterOfOngoingStartup(scan, ordinal)),
  LostSlaveMessage: scanAgentLost,
  FAILURE(scan, ordinal) {
    const isAboutAgent = scan.trace.bodyString(ordinal, 'executorId') === undefined
    if (isAboutAgent) scanAgentLost(scan, ordinal)
  },
  FrameworkErrorMessage: scanFrameworkError,
  ERROR: scanFrameworkError,
  InverseOffersMessage: scanInverseOffer,
  INVERSE_OFFERS: scanInverseOffer,

  // From a scheduler
  SUBSCRIBE(scan, ordinal) {
    // Executors subscribe too, but to their agent.
    if (scan.receiverOf(ordinal) !== 'master') return
    const chapter = ensureRegistrationChapter(scan, ordinal, 'framework', scan.sendingFramework(ordinal))
    addFromScheduler(scan, ordinal, 'subscribe', chapter)
  },
  TEARDOWN(scan, ordinal) {
    // A framework that leaves on its own gets a new chapter about its departure.
    const userChapter = userCallChapter(scan, ordinal, 'teardown')
    const chapter = userChapter ?? openDepartureChapter(scan, ordinal, scan.sendingFramework(ordinal))
    addFromScheduler(scan, ordinal, 'teardown', chapter)
  },
  RECONCILE(scan, ordinal) {
    const causeChapter = scan.causes.chapterBehind(ordinal)
    const followsRecovery = causeChapter?.kind === 'recovery'
    const chapter = followsRecovery ? causeChapter : userCallChapter(scan, ordinal, 'reconcile')
    addFromScheduler(scan, ordinal, 'reconcile', chapter)
  },
  REVIVE(scan, ordinal) {
    // Even a routine revive is noted, because the text about a wait for an offer may refer to it.
    pushTo(scan.reviveOrdinals, scan.sendingFramework(ordinal), ordinal)
    const chapter = userCallChapter(scan, ordinal, 'revive')
    addFromScheduler(scan, ordinal, 'revive', chapter)
    if (chapter) showReviveToWaiting(scan, ordinal)
  },
  REQUEST(scan, ordinal) {
    const chapter = userCallChapter(scan, ordinal) ?? chapterOfOngoingStartup(scan, ordinal)
    addFromScheduler(scan, ordinal, 'request', chapter)
  },
  SUPPRESS: scanSuppress,
  // Marathon revives and suppresses offers by updating its list of suppressed roles. After startup, that is routine.
  UPDATE_FRAMEWORK(scan, ordinal) {
    const framework = scan.sendingFramework(ordinal)
    const { wanting, newlySuppressed } = roleChangesOf(scan, ordinal)
    if (wanting.length > 0) pushTo(scan.reviveOrdinals, framework, ordinal)
    else if (newlySuppressed.length > 0 && isClusterStarting(scan, ordinal)) scanSuppress(scan, ordinal)
  },
  ACCEPT_INVERSE_OFFERS: (scan, ordinal) =>
    addFromScheduler(scan, ordinal, 'inverseAccept', scan.causes.chapterBehind(ordinal)),
  DECLINE_INVERSE_OFFERS: (scan, ordinal) =>
    addFromScheduler(scan, ordinal, 'inverseDecline', scan.causes.chapterBehind(ordinal)),
}

/** A new weight or quota has reached the allocator. */
export function scanRoleChangeArrival(scan: Scan, ordinal: number): void {
  roleChangeChapterBehind(scan, ordinal)?.addEvent({ ordinal, kind: 'applied' })
}
