/**
 * Lists the details that follow a message's name in the sequence diagram. For a DECLINE, they may be "agent-1",
 * "nothing to launch" and "filtered for 5 s".
 *
 * A message is given by `sent`, the index (ordinal) of the trace record of its sending. `arrival` is the index of its
 * delivery, or null if it is lost or in flight. `textsIn` returns all values of one key in the message's body.
 */
import { parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { insufficientResource } from '#model/shortages.ts'
import { answeredOffer, appNamesIn, textsIn } from '#model/trace/messageParts.ts'
import { appOfId } from '#model/taskOwner.ts'
import { type DeclineReason, mainReason, reasonsOfDeclines } from '#narration/refusals/declineReason.ts'
import { filterDurations } from '#facts/history/filters.ts'
import { roleChangesOf } from '#facts/history/suppression.ts'
import { parseCpusAndMemory } from '#narration/launchSteps/amount.ts'
import { amountText } from '#narration/text/amounts.ts'
import { filterSpanText } from '#narration/text/filterText.ts'
import { frameworkName, shortTaskId } from '#narration/text/names.ts'
import { findOffer } from '#facts/trace/offers.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { isAckCall, statusDetails } from './statusDetails.ts'
import { instancesInMessage, knownInstances } from '#facts/records/instances.ts'
import type { LabelContext, RowWords } from './labels.ts'

/** Maximum number of agents or apps that a label names. */
const MAX_NAMES = 3
/** A label mentions unanswered (open) offers only after this simulated time, because most are answered at once. */
const OPEN_OFFER_MS = 500

export const hasPathParameter = (name: string): boolean => name.includes('{')

export function detailsOf(context: LabelContext, sent: number, arrival: number | null): string[] {
  const { run } = context
  const { kind, name } = run.messageTypeOf(sent)
  // The `role` of a sender or receiver is its kind of component, not a Mesos role.
  if (run.to(sent).role === 'allocator') return allocatorDetails(context, sent)
  if (name === 'UPDATE_FRAMEWORK') return roleChangeDetails(context, sent)
  if (run.from(sent).role === 'client') return requestDetails(run, sent)
  if (kind === 'status' || isAckCall(run, sent))
    return [...instanceDetails(context, sent), ...statusDetails(context, sent, arrival)]
  const answeredOfferId = kind === 'control' ? undefined : answeredOffer(run.trace, sent)
  if (answeredOfferId !== undefined) {
    const answer = answerDetails(context, sent, arrival, answeredOfferId)
    return [...answer, ...launchedApps(run, sent), ...instanceDetails(context, sent)]
  }
  if (kind === 'offer') return offerDetails(context, sent)
  return instanceDetails(context, sent)
}

/** The app of an HTTP request, unless a path such as /v2/apps/{id} names it already. */
function requestDetails(run: RunIndex, sent: number): string[] {
  const { name } = run.messageTypeOf(sent)
  if (hasPathParameter(name) || name.endsWith('/v2/leader')) return []
  const [app] = appNamesIn(run.trace, sent)
  return app === undefined ? [] : [maskCredentials(app)]
}

/** The offered agents, by name or as a count, and how many of the offers are unanswered. */
function offerDetails(context: LabelContext, sent: number): string[] {
  const { run, words } = context
  // Depending on the message, an agent's name is under the key `hostname` or `agent`.
  const hostnames = textsIn(run.trace, sent, 'hostname')
  const agents = [...new Set(hostnames.length > 0 ? hostnames : textsIn(run.trace, sent, 'agent'))]
  const agentDetails = agents.length > MAX_NAMES ? [words.t('agents', { count: agents.length })] : agents
  return [...agentDetails, ...openOfferDetails(context, sent)]
}

/** For a message to a scheduler's driver: how many of its offers are still open at the playback position (`cursor`). */
function openOfferDetails({ run, words, cursor }: LabelContext, sent: number): string[] {
  const ageMs = run.timeOf(cursor) - run.timeOf(sent)
  if (run.to(sent).role !== 'driver' || ageMs < OPEN_OFFER_MS) return []
  const offers = textsIn(run.trace, sent, 'id').flatMap((id) => findOffer(run.trace, id) ?? [])
  const count = offers.filter(({ endOrdinal }) => endOrdinal > cursor).length
  return count > 0 ? [words.t('openOffers', { count })] : []
}

/** "filtered for 5 s", once the message has installed a filter. */
function filterDetails({ run, words }: LabelContext, sent: number, arrival: number | null): string[] {
  const span = filterSpanText(words, filterDurations(run, [sent], arrival ?? sent))
  return span ? [words.t('filter', { span })] : []
}

/** For an ACCEPT: the offer's agent. For a DECLINE: the agent, "nothing to launch", "filtered for 5 s". */
function answerDetails(context: LabelContext, sent: number, arrival: number | null, offerId: string): string[] {
  const { run, words } = context
  const agent = findOffer(run.trace, offerId)?.agent
  if (agent === undefined) return []
  if (run.messageTypeOf(sent).kind !== 'decline' || run.isInternalCall(sent)) return [agent]
  // Causes are hidden during an exercise in which the user is to find them.
  if (words.hidesCauses) return [agent, ...filterDetails(context, sent, arrival)]
  const reason = mainReason(reasonsOfDeclines(run, [sent])[0]?.reasons ?? [])
  return [agent, ...(reason ? [declineReasonText(words, reason)] : []), ...filterDetails(context, sent, arrival)]
}

/** Says that there is nothing to launch, or that an app (`subject`) is in backoff or does not fit the offer. */
function declineReasonText(words: RowWords, decline: DeclineReason): string {
  if (decline.kind === 'idle') return words.t('idle')
  if (decline.kind === 'backoff') return words.t('backoff', { subject: decline.subject })
  const subject = decline.isOldVersion ? words.t('oldVersionOf', { name: decline.subject }) : decline.subject
  const resource = insufficientResource(decline.reason)
  if (!resource || !Number.isFinite(Number(decline.needed)))
    return words.t('misfit', { subject, reason: words.t(decline.reason) })
  return words.t('needs', { subject, needed: amountText(words, resource, Number(decline.needed)) })
}

/** For a call to the allocator: its agent, CPUs and refuse filter, or the framework if it names no agent. */
function allocatorDetails(context: LabelContext, sent: number): string[] {
  const { run, words } = context
  const [agent] = textsIn(run.trace, sent, 'agent')
  if (agent === undefined) {
    const [framework] = textsIn(run.trace, sent, 'framework')
    return framework === undefined ? [] : [frameworkName(framework)]
  }
  const [resources] = textsIn(run.trace, sent, 'resources')
  const cpus = resources === undefined ? [] : [amountText(words, 'cpus', parseCpusAndMemory(resources).cpus)]
  return [agent, ...cpus, ...filterDetails(context, sent, null)]
}

function roleChangeDetails({ run, words }: LabelContext, sent: number): string[] {
  const { subscription, wanting, newlySuppressed } = roleChangesOf(run, sent)
  const detail = (key: 'wantsOffersFor' | 'suppresses', roles: readonly string[]): string[] =>
    roles[0] === undefined ? [] : [words.t(key, { count: roles.length, role: roles[0] })]
  if (subscription.size === 1 && wanting.length === 1) return [words.t('wantsOffers')]
  const details = [...detail('wantsOffersFor', wanting), ...detail('suppresses', newlySuppressed)]
  if (details.length > 0) return details
  return [words.t([...subscription.values()].every(Boolean) ? 'stillSuppresses' : 'stillWantsOffers')]
}

function launchedApps(run: RunIndex, sent: number): string[] {
  return [...new Set(instancesInMessage(run, sent).flatMap((id) => appOfId(id, run.trace) ?? []))].slice(0, MAX_NAMES)
}

/** "3 instances", or the short id of a single one. The id is left out if the diagram shows no other instance. */
function instanceDetails({ run, words, followsOneInstance }: LabelContext, sent: number): string[] {
  const ids = instancesInMessage(run, sent)
  if (ids.length > 1) {
    const belongToApp = appOfId(ids[0] as string) !== null
    return [words.t(belongToApp ? 'instances' : 'tasks', { count: ids.length })]
  }
  const isOnlyInstance = followsOneInstance || knownInstances(run.trace).byId.size === 1
  return [...(isOnlyInstance ? [] : ids.map(shortTaskId)), ...(ids.length > 0 ? containerDetails(run, sent) : [])]
}

/** Each container of a pod is a task with its own updates, so a message about one of them names it. */
function containerDetails(run: RunIndex, sent: number): string[] {
  // The box at the end of this arrow has the name.
  if (run.trace.nameAt(sent) === 'fork') return []
  const process = [run.from(sent), run.to(sent)].find(({ role }) => role === 'task')
  const [task = '', ...others] = process
    ? [process.component.slice('task:'.length)]
    : new Set(textsIn(run.trace, sent, 'taskId'))
  const container = others.length === 0 && !parseTaskId(task) && parsePodTaskId(task)?.container
  return container ? [container] : []
}
