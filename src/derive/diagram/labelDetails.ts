/**
 * Lists the details that follow a message's name in the sequence diagram. For a DECLINE, they may be "agent-1",
 * "nothing to launch" and "filtered for 5 s".
 *
 * A message is given by `sent`, the index of the trace record at which it was sent. `arrival` is the index of its
 * delivery, or null if it is lost or in flight. `textsIn`, `trace.bodyString` and `trace.bodyBoolean` read fields of its body.
 */
import { fieldOf } from '#base/json.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { insufficientResource } from '#model/shortages.ts'
import { answeredOffer, appNamesIn, refuseSecondsIn, reportedState, textsIn } from '#model/trace/messageParts.ts'
import { appOfId } from '#model/taskOwner.ts'
import { type OfferPoint, offerSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { type DeclineReason, declineReasonFinder } from '../declineReason.ts'
import { parseCpusAndMemory } from '../story/amount.ts'
import { amountText } from '../text/amounts.ts'
import { frameworkName, shortTask } from '../text/names.ts'
import type { RunIndex } from './runIndex.ts'
import { acknowledgedState, forwardedState, isQueued, isRetried } from './statusUpdates.ts'
import { instancesInMessage, knownInstances } from './instances.ts'
import type { LabelContext, RowWords } from './labels.ts'

/** Maximum number of agents or apps that a label names. */
const MAX_NAMES = 3
/** Virtual ms after which an offer without an answer is called open. */
const OPEN_OFFER_MS = 500

export const hasPathParameter = (name: string): boolean => name.includes('{')

export function detailsOf(context: LabelContext, sent: number, arrival: number | null): string[] {
  const { run } = context
  const { kind, name } = run.messageTypeOf(sent)
  // The `role` of a sender or receiver is its kind of component, not a Mesos role.
  if (run.to(sent).role === 'allocator') return allocatorDetails(context, sent)
  if (name === 'UPDATE_FRAMEWORK') return [suppressionText(context, sent)]
  if (run.from(sent).role === 'client') return requestDetails(run, sent)
  if (kind === 'control') return instanceDetails(context, sent)
  if (kind === 'status') return [...instanceDetails(context, sent), ...statusDetails(context, sent, arrival)]
  const offerId = answeredOffer(run.trace, sent)
  if (offerId !== undefined)
    return [...answerDetails(context, sent, offerId), ...launchedApps(run, sent), ...instanceDetails(context, sent)]
  return kind === 'offer' ? offerDetails(context, sent) : instanceDetails(context, sent)
}

/** The app of an HTTP request, unless a path such as /v2/apps/{id} names it already. */
function requestDetails(run: RunIndex, sent: number): string[] {
  if (hasPathParameter(run.messageTypeOf(sent).name)) return []
  const [app] = appNamesIn(run.trace, sent)
  return app === undefined ? [] : [maskCredentials(app)]
}

function declineReasonText(words: RowWords, decline: DeclineReason): string {
  if (decline.kind === 'idle') return words.t('idle')
  const { subject } = decline
  if (decline.kind === 'backoff') return words.t('backoff', { subject })
  const resource = insufficientResource(decline.reason)
  if (!resource || !Number.isFinite(Number(decline.needed)))
    return words.t('misfit', { subject, reason: words.t(decline.reason) })
  return words.t('needs', { subject, needed: amountText(words, resource, Number(decline.needed)) })
}

/** An offer's history, stored under the last part of its id. The value is 1 while the offer is open. */
function seriesOfOffer({ trace }: RunIndex, id: string): Series | undefined {
  return trace.series.get(offerSeries(id.slice(id.lastIndexOf('-') + 1)))
}

function agentsText({ words }: LabelContext, agents: readonly string[]): string[] {
  const names = [...new Set(agents)]
  return names.length > MAX_NAMES ? [words.t('agents', { count: names.length })] : names
}

/** The offered agents and, for a message to a scheduler's driver, how many offers are still open at the cursor. */
function offerDetails(context: LabelContext, sent: number): string[] {
  const { run, words, cursor } = context
  const { trace } = run
  const hosts = textsIn(trace, sent, 'hostname')
  const agents = agentsText(context, hosts.length > 0 ? hosts : textsIn(trace, sent, 'agent'))
  if (run.to(sent).role !== 'driver' || run.timeOf(cursor) - run.timeOf(sent) < OPEN_OFFER_MS) return agents
  const isOpen = (series?: Series): boolean => series?.values[trace.pointIndexAt(series, cursor)] === 1
  const count = textsIn(trace, sent, 'id').filter((id) => isOpen(seriesOfOffer(run, id))).length
  return count > 0 ? [...agents, words.t('openOffers', { count })] : agents
}

function offerFilterText({ run, words }: LabelContext, sent: number): string[] {
  const seconds = refuseSecondsIn(run.trace, sent)
  return seconds ? [words.t('filter', { span: words.duration(seconds * 1000) })] : []
}

/** For an ACCEPT: the offer's agent. For a DECLINE: the agent, "nothing to launch", "filtered for 5 s". */
function answerDetails(context: LabelContext, sent: number, id: string): string[] {
  const { run, words } = context
  const { trace, scenario } = run
  const offerHistory = seriesOfOffer(run, id)
  if (!offerHistory) return []
  const { agent, framework, resources } = trace.pointBody(offerHistory, 0) as OfferPoint
  if (run.messageTypeOf(sent).kind !== 'decline' || run.isInternalCall(sent)) return [agent]
  const moment = { trace, scenario, ordinal: sent, at: run.timeOf(sent) }
  // Causes are hidden during an exercise in which the user is to find them.
  const reason = words.hidesCauses ? null : declineReasonFinder(moment, framework)({ id, resources })
  return [agent, ...(reason ? [declineReasonText(words, reason)] : []), ...offerFilterText(context, sent)]
}

/** The agent, the CPUs and the filter; for a call without an agent, the framework. */
function allocatorDetails(context: LabelContext, sent: number): string[] {
  const { run, words } = context
  const [agent] = textsIn(run.trace, sent, 'agent')
  if (agent === undefined) {
    const [framework] = textsIn(run.trace, sent, 'framework')
    return framework === undefined ? [] : [frameworkName(framework)]
  }
  const [resources] = textsIn(run.trace, sent, 'resources')
  const cpus = resources === undefined ? [] : [amountText(words, 'cpus', parseCpusAndMemory(resources).cpus)]
  return [agent, ...cpus, ...offerFilterText(context, sent)]
}

function suppressionText({ run, words }: LabelContext, sent: number): string {
  const roles = fieldOf(run.trace.body(sent), 'suppressedRoles')
  if (!Array.isArray(roles) || roles.length === 0) return words.t('wantsOffers')
  return words.t('suppresses', { count: roles.length, role: String(roles[0]) })
}

function launchedApps(run: RunIndex, sent: number): string[] {
  return [...new Set(instancesInMessage(run, sent).flatMap((id) => appOfId(id) ?? []))].slice(0, MAX_NAMES)
}

/** "3 instances", or the short id of a single one. The id is left out if the diagram shows no other instance. */
function instanceDetails({ run, words, followsOneInstance }: LabelContext, sent: number): string[] {
  const ids = instancesInMessage(run, sent)
  if (ids.length > 1) {
    const belongToApp = appOfId(ids[0] as string) !== null
    return [words.t(belongToApp ? 'instances' : 'tasks', { count: ids.length })]
  }
  if (followsOneInstance) return []
  const instancesInRun = knownInstances(run.trace).byId
  return instancesInRun.size === 1 ? [] : ids.map(shortTask)
}

function statusDetails(context: LabelContext, sent: number, arrival: number | null): string[] {
  const { run } = context
  const { isSchedulerAck, isStatusUpdate } = run.messageTypeOf(sent)
  if (isSchedulerAck) return schedulerAckDetails(context, sent, arrival)
  if (isStatusUpdate) return updateDetails(context, sent, arrival)
  // The agent's own acknowledgement to an executor names no state, so we take that of the update which caused it.
  const cause = run.causeOf(sent)
  const isAckToExecutor = run.to(sent).role === 'execdriver' && !run.isInternalCall(sent) && run.isMessage(cause)
  const state = isAckToExecutor ? reportedState(run.trace, run.sentRecordOf(cause)) : undefined
  return state === undefined ? [] : [state]
}

/** The state that a scheduler acknowledges. If that lets the agent send a queued update, we name that one instead. */
function schedulerAckDetails({ run, words }: LabelContext, sent: number, arrival: number | null): string[] {
  const released = arrival !== null && run.to(sent).role === 'agent' ? forwardedState(run, arrival) : undefined
  const text = released === undefined ? acknowledgedState(run, sent) : words.t('releases', { state: released })
  return text === undefined ? [] : [text]
}

/** For example "unhealthy", "sent again", or "queued behind the previous update". */
function updateDetails({ run, words }: LabelContext, sent: number, arrival: number | null): string[] {
  const { trace } = run
  const isFromAgent = run.from(sent).role === 'agent'
  const isFromExecutor = run.from(sent).role === 'execdriver'
  const [latest] = isFromAgent ? textsIn(trace, sent, 'latestState') : []
  const reason = words.hidesCauses ? undefined : trace.bodyString(sent, 'reason')
  const reasonWords = reason?.replace(/^REASON_/, '').replaceAll('_', ' ')
  const health = trace.bodyBoolean(sent, 'healthy')
  return [
    reasonWords !== undefined && reasonWords.toLowerCase(),
    health !== undefined && words.t(health ? 'healthy' : 'unhealthy'),
    isFromAgent && isRetried(run, sent) && words.t('retry'),
    latest !== undefined && latest !== reportedState(trace, sent) && words.t('latestState', { state: latest }),
    isFromExecutor && arrival !== null && isQueued(run, arrival) && words.t('queued'),
  ].filter((text) => text !== false)
}
