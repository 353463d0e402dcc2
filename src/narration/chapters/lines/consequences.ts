/**
 * Describes what an action did to the cluster ("After 75 s the master marks agent-1 unreachable"), from the events of
 * its chapter: the Overview's entry for the action and all that follows from it. An event's `subject` is the agent,
 * framework or message that it is about, and its `ordinal` is the index of its trace record.
 */
import { losesMessage } from '#model/actions/traits.ts'
import { type LineContext, subjectsOf } from '../context.ts'
import { tasksOf } from '#facts/history/steps.ts'
import { clusterEventParams, durationRange, eventExplanation, noticeKindOf } from '../rows/clusterRows.ts'
import { type ClusterEventKind, EVENT_TRAITS, isKind } from '../scan/eventKinds.ts'
import type { ChapterEvent } from '../scan/types.ts'
import type { Consequence } from './line.ts'

type ReportedKind = ClusterEventKind | 'sigkill'

/** The events that count as consequences. Of each group, only the kind that occurred last is reported. */
const CONSEQUENCE_GROUPS: readonly (readonly ReportedKind[])[] = [
  ['masterLeads'],
  ['abdicates'],
  ['agentDisconnected', 'agentUnreachable', 'agentGone', 'agentRemoved'],
  ['formerIdUnreachable', 'formerIdRemoved'],
  ['agentDrained', 'agentBack', 'agentNew'],
  ['shutdown'],
  ['frameworkDisconnected', 'frameworkBack', 'frameworkRemoved', 'frameworkError'],
  // What became of single messages, checks and signals.
  ['lost', 'late', 'doubled', 'probe', 'readinessProbe', 'inverseDecline', 'sigkill'],
]
/** Their brief texts leave the agent to the chapter's label, which may name more hosts. */
const BRIEFS_WITHOUT_AGENT = [
  'agentDisconnected',
  'agentUnreachable',
  'agentGone',
  'agentRemoved',
  'agentDrained',
  'agentNew',
] as const
/** A consequence that follows its action by at least this time is reported with its delay. */
const MIN_MENTIONED_DELAY_MS = 1000

export function clusterConsequences(context: LineContext): readonly Consequence[] {
  const { chapter, events } = context
  // In a chapter such as a 'fault', the scheduler has crashed and cannot receive the master's error, so we omit it.
  const canReceiveError = chapter.kind === 'recovery' || chapter.kind === 'other'
  const isRejection = (event: ChapterEvent): boolean => canReceiveError && !noticeKindOf(context, event)
  const reported = events.filter((event) => event.kind !== 'frameworkError' || isRejection(event))
  const isLoss = losesMessage(chapter.action)
  return CONSEQUENCE_GROUPS.flatMap((kinds) => {
    const newest = reported.findLast(({ kind }) => isKind(kind, ...kinds))
    // Every fault loses messages, so we report a loss only if the action was to lose one.
    if (!newest || (newest.kind === 'lost' && !isLoss)) return []
    // A shutdown is news only as the answer to an agent that tries to come back.
    if (newest.kind === 'shutdown' && chapter.kind !== 'recovery') return []
    const sameKind = reported.filter(({ kind }) => kind === newest.kind)
    // What repeats, such as a lost health check, is dated by its first occurrence.
    const firstOccurrence = sameKind.find(({ subject }) => subject === newest.subject) ?? newest
    return describeEvents(context, firstOccurrence, sameKind)
  })
}

/** The master repeats the order to drain only when the agent registers again. */
export function lostDrainConsequences({ scan, phrases, events, cursor }: LineContext): readonly Consequence[] {
  const orders = events.filter(({ kind }) => kind === 'drain')
  const [first] = orders
  if (!first || orders.some(({ ordinal }) => scan.deliveryAt(ordinal, cursor) !== 'lost')) return []
  const text = phrases.t('result.drainLost', { agent: phrases.agents(subjectsOf(orders)) })
  return [
    { kind: 'drain', text, headline: text, brief: phrases.t('requestLost'), isTrouble: true, ordinal: first.ordinal },
  ]
}

/** Describes all events of one kind together. `event` is the one whose time is reported. */
function describeEvents(context: LineContext, event: ChapterEvent, sameKind: readonly ChapterEvent[]): Consequence {
  const { phrases, scan, chapter } = context
  const { kind } = event
  const params = {
    ...clusterEventParams(context, event, subjectsOf(sameKind)),
    what: phrases.tasks(tasksOf(sameKind)),
    subject: kind === 'sigkill' ? phrases.tasksAsSubject(tasksOf(sameKind)) : '',
    at: phrases.timestamp(scan.timeOf(event.ordinal)),
  }
  const delayOf = ({ ordinal }: ChapterEvent): number => scan.timeOf(ordinal) - scan.timeOf(chapter.firstOrdinal)
  if (kind === 'agentUnreachable' && chapter.isHostGroup) params.time = durationRange(context, sameKind.map(delayOf))
  // Some texts have a variant `.later`, which mentions the delay since the action, `params.ms`.
  const laterVariant = (key: string) =>
    params.ms < MIN_MENTIONED_DELAY_MS ? '' : phrases.tOrEmpty(`${key}.later`, params)
  const textFor = (key: string): string => laterVariant(key) || phrases.tOrEmpty(key, params)
  // After a restart of the master, an unreachable agent is reported as one that has not come back.
  const hasNotReturned = kind === 'agentUnreachable' && chapter.action?.do === 'restartMaster'
  const lastOrdinal = sameKind.at(-1)?.ordinal ?? event.ordinal
  const last = phrases.timestamp(scan.timeOf(lastOrdinal))
  const several = sameKind.length > 1 && phrases.tOrEmpty(`result.${kind}.several`, { messages: sameKind.length, last })
  const brief = textFor(hasNotReturned ? 'brief.agentMissed' : `brief.${kind}`)
  const total = chapter.subjectsAt(context.cursor).length
  const isPartial = params.count < total && isKind(kind, ...BRIEFS_WITHOUT_AGENT)
  return {
    kind,
    // A kind without a sentence of its own uses the label of its row in the diagram.
    text: several || textFor(`result.${kind}`) || phrases.tOrEmpty(`row.${kind}`, params),
    brief: isPartial ? phrases.t('brief.someHosts', { count: params.count, total, brief }) : brief,
    headline: phrases.tOrEmpty(`head.${kind}`, params),
    explanation: eventExplanation(context, event, params),
    isTrouble: EVENT_TRAITS[kind].isTrouble ?? false,
    ordinal: event.ordinal,
  }
}
