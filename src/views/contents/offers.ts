/** The contents of offers and of the answers to them. */
import { asObjects, fieldOf } from '#base/json.ts'
import type { Operation, TaskInfo } from '#model/messages/objects.ts'
import { appOfId } from '#model/taskOwner.ts'
import { greatest } from 'd3'
import { NO_AMOUNTS, parseAmounts, mapAmounts, subtractAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { type DeclineReason, mainReason, reasonsOfDeclines } from '#narration/refusals/declineReason.ts'
import { filterDurations } from '#facts/history/filters.ts'
import { groupBy } from '#base/collections.ts'
import { findOffer } from '#facts/trace/offers.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { reviveFacts } from '#facts/why/refusals.ts'
import { answeredOffers, offersOfMessage } from '#facts/records/offers.ts'
import { grouped, instanceOf } from './instances.ts'
import { frameworkOf, payloadOf } from '#facts/records/cargo.ts'
import type {
  AcceptContents,
  ContentsContext,
  DeclineContents,
  OfferContents,
  Offered,
  SizedInstances,
} from './types.ts'

/** A row may have an answer for each of 10,000 agents. Those beyond this number are only counted. */
const MAX_READ_ANSWERS = 200
/** Declines are much smaller than accepts. */
const MAX_READ_DECLINES = 1000

/** An agent can have an offer for each role. */
function byAgent(offers: readonly { readonly agent: string; readonly resources: string }[]): Offered[] {
  return [...groupBy(offers, ({ agent }) => agent)].map(([agent, own]) => ({
    agent,
    amounts:
      own.length === 1 ? parseAmounts(own[0].resources) : sumAmounts(own.map((one) => parseAmounts(one.resources))),
  }))
}

/** The allocator's own message to the master names the framework in its body. */
export function receivingFramework({ run, history }: ContentsContext, sent: number): string {
  return frameworkOf(run, sent) ?? history.frameworkIdOfName(String(fieldOf(payloadOf(run, sent), 'framework')))
}

export function offerContents(
  context: ContentsContext,
  messages: readonly [number, ...number[]],
): OfferContents | null {
  const offers = messages
    .flatMap((sent) => asObjects(fieldOf(payloadOf(context.run, sent), 'offers')))
    .map(({ hostname, agent, resources }) => ({ agent: String(hostname ?? agent), resources: String(resources) }))
  if (offers.length === 0) return null
  return { kind: 'offer', framework: receivingFramework(context, messages[0]), offers: byAgent(offers) }
}

/** The instances of one ACCEPT. A task group is one instance, together with its executor. */
function launchedInstances(context: ContentsContext, framework: string, answer: unknown): SizedInstances[] {
  const { history, ordinal } = context
  const sized = ({ taskId }: TaskInfo, resources: readonly string[]): SizedInstances => {
    const task = history.task(taskId, framework)
    const app = appOfId(taskId, context.trace)
    const instance = task
      ? instanceOf(task, ordinal)
      : { owner: { framework, app }, name: app ?? taskId, version: null }
    return { ...instance, count: 1, each: sumAmounts(resources.map(parseAmounts)) }
  }
  const operations = (fieldOf(answer, 'operations') ?? [
    { type: 'LAUNCH', taskInfos: fieldOf(answer, 'tasks') ?? [] },
  ]) as readonly Operation[]
  return operations.flatMap((operation) => {
    if (operation.type === 'LAUNCH') return operation.taskInfos.map((task) => sized(task, [task.resources]))
    if (operation.type !== 'LAUNCH_GROUP') return []
    const { tasks } = operation.taskGroup
    return tasks[0]
      ? [
          sized(
            tasks[0],
            [operation.executor, ...tasks].map(({ resources }) => resources),
          ),
        ]
      : []
  })
}

/** What the master has found an ACCEPT to use. Only it knows whether a task's own executor was running already. */
function usedByAccept({ trace, ordinal }: ContentsContext, offerId: string): string | undefined {
  return findOffer(trace, offerId)?.outcomeAt(ordinal)?.used
}

export function acceptContents(
  context: ContentsContext,
  messages: readonly [number, ...number[]],
): AcceptContents | null {
  const framework = frameworkOf(context.run, messages[0]) ?? ''
  const accepts = messages.slice(0, MAX_READ_ANSWERS).flatMap((sent) => {
    const answer = payloadOf(context.run, sent)
    const offers = answeredOffers(context.run, sent)
    const [offered] = byAgent(offers)
    const instances = launchedInstances(context, framework, answer)
    if (!offered || instances.length === 0) return []
    const asked = sumAmounts(instances.map(({ each }) => each))
    const used = usedByAccept(context, offers[0]?.id ?? '')
    const found = used ? parseAmounts(used) : NO_AMOUNTS
    const taken = mapAmounts((measure) => Math.max(asked[measure], found[measure]))
    return [{ ...offered, groups: grouped(instances), rest: subtractAmounts(offered.amounts, taken) }]
  })
  if (accepts.length === 0) return null
  return { kind: 'accept', framework, offers: accepts, unread: Math.max(0, messages.length - MAX_READ_ANSWERS) }
}

/** Of an agent's offers for several roles, one in a role that the app accepts says most. */
function rankOf(reason: DeclineReason): number {
  if (reason.kind !== 'misfit') return 0
  return reason.reason === 'UnfulfilledRole' ? 1 : 2
}

/** One reason for each app that has declined an agent's offers; only that of `app` if it is among them. */
function reasonsOfAgent(all: readonly DeclineReason[], app: string | null): readonly DeclineReason[] {
  const byApp = groupBy(
    all.filter((reason) => reason.kind !== 'idle'),
    ({ subject }) => subject,
  )
  if (byApp.size === 0) return all.slice(0, 1)
  const own = byApp.get(app ?? '')
  return (own ? [own] : [...byApp.values()]).flatMap((reasons) => greatest(reasons, rankOf) ?? [])
}

/** When the scheduler plans to clear the filters of its declines. */
export function plannedReviveMs(moment: TraceMoment, framework: string, declines: readonly number[]) {
  const role = offersOfMessage(moment.trace, declines[0] ?? 0)[0]?.created.role ?? '*'
  return reviveFacts(moment, framework, role).revivesAtMs
}

export function declineContents(
  context: ContentsContext,
  messages: readonly [number, ...number[]],
  accepts: readonly number[] = [],
): DeclineContents | null {
  const framework = frameworkOf(context.run, messages[0]) ?? ''
  const { run, owner, ordinal } = context
  const answers = messages.slice(0, MAX_READ_DECLINES)
  const app = owner?.framework === framework ? owner.app : null
  const declined = reasonsOfDeclines(run, answers)
  if (declined.length === 0) return null
  const explained = groupBy(context.hidesCauses ? [] : declined, ({ agent }) => agent)
  const offers = byAgent(declined).map((offer) => {
    const all = (explained.get(offer.agent) ?? []).flatMap(({ reasons }) => reasons)
    const reasons = reasonsOfAgent(all, app)
    const reason = mainReason(reasons)
    return { ...offer, reason, otherReasons: reasons.filter((one) => one !== reason) }
  })
  const subjects = offers.flatMap(({ reason }) => (reason?.kind === 'misfit' ? reason.subject : []))
  const subject = greatest(groupBy(subjects, String).values(), (alike) => alike.length)?.[0]
  const isJob = context.scenario.frameworks.find(({ id }) => id === framework)?.kind === 'batch'
  const unmet = subject === undefined ? null : { framework, app: isJob ? null : subject }
  const [first, ...more] = accepts.filter((sent) => sent <= ordinal)
  const accepted = unmet?.app && first !== undefined ? acceptContents(context, [first, ...more]) : null
  const all = accepted?.unread === 0 ? accepted.offers : []
  return {
    kind: 'decline',
    framework,
    offers,
    unread: messages.length - answers.length,
    unmet,
    namesApps:
      offers.some(({ otherReasons }) => otherReasons.length > 0) || (!isJob && subjects.some((one) => one !== app)),
    filterDurationsMs: filterDurations(run, answers, ordinal),
    revivesAtMs: unmet && first === undefined ? plannedReviveMs(context, framework, answers) : undefined,
    taken: all.filter(({ groups }) => groups.every((group) => group.owner.app !== unmet?.app)),
  }
}
