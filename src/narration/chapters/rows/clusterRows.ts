/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about agents, frameworks and the master.
 * The Overview has one diagram per chapter, which is an episode of the run such as "Crash agent-1". `scan` gives access
 * to the run's trace, and an ordinal is the index of a record in it.
 *
 * A row covers events of one kind (`plan.events`). Their subjects are the agents, frameworks or messages that they are
 * about. The kind selects the texts, for example:
 *
 *     row.reregister     the label                 "{who} registers again"
 *     head.reregister    the caption's headline    "The master hears from {who} again"
 *     tell.reregister    an optional explanation   "An agent that comes back reports the tasks…"
 */
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { baseComponentOf } from '#model/roles.ts'
import { extent } from 'd3'
import { eventsUntil, stepsUntil } from '#facts/history/steps.ts'
import { type OverviewContext, subjectsOf } from '../context.ts'
import { type ClusterEventKind, EVENT_TRAITS, isKind } from '../scan/eventKinds.ts'
import { isOfferTimeout } from '../scan/offers.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { type RowContext, rowTexts, type RowTexts } from './rowTexts.ts'
import { unreachableAfterMs, unreachableRuleText } from './rules.ts'

export function clusterRow(context: RowContext<ClusterEventKind>): RowTexts {
  const { phrases, plan, scan, firstEvent, chapter, kind } = context
  const { subjectKind = 'agent' } = EVENT_TRAITS[kind]
  const subjects = subjectsOf(plan.events)
  const sentOrdinal = sentOrdinalOf(firstEvent)
  const sender = scan.trace.fromAt(sentOrdinal)
  // The framework of the chapter's app or job (its workload), or else the sender's: `marathon` for `driver:marathon`.
  const framework = chapter.workload?.framework ?? baseComponentOf(sender)
  const params = { ...clusterEventParams(context, firstEvent, subjects), scheduler: phrases.framework(framework) }
  // An agent whose link to the master is cut only "tries to register again".
  const isLostAttempt = kind === 'reregister' && scan.history.links.cutAt([sender], ['master'], sentOrdinal) !== null
  if (kind === 'agentUnreachable')
    params.time = durationRange(
      context,
      plan.events.map((one) => silenceMs(context, one)),
    )
  // Each framework gets one message for each lost agent.
  if (kind === 'agentLost') params.count = plan.events.filter(({ subject }) => subject === firstEvent.subject).length
  if (kind === 'rescind') return rescindRow(context, params)
  const notice = noticeKindOf(context, firstEvent) ?? (isAboutFormerId(context) ? 'formerIdLost' : undefined)
  const texts = notice
    ? rowTexts(phrases, notice, params)
    : rowTexts(phrases, isLostAttempt ? 'reregister.lost' : kind, params, [
        eventExplanation(context, firstEvent, params),
      ])
  return { ...texts, agents: subjectKind === 'agent' ? subjects : [] }
}

/** `75.2 s to 76 s`, or one figure if all are alike. */
export function durationRange({ phrases }: OverviewContext, durationsMs: readonly number[]): string {
  const [least = '', most = ''] = extent(durationsMs).map((ms) => phrases.duration(ms ?? 0))
  return least === most ? least : phrases.t('range', { least, most })
}

/** The master sends one message for each offer that it rescinds. `who` names the frameworks. */
export function rescindRow({ phrases, scan, plan, firstEvent }: RowContext, { who }: { who: string }): RowTexts {
  const count = plan.events.reduce((sum, { messages }) => sum + messages.length, 0)
  const texts = { ...rowTexts(phrases, 'rescind', { who, count }), agents: [] }
  if (!isOfferTimeout(scan, firstEvent.ordinal)) return texts
  return {
    ...texts,
    drawnLabel: phrases.t('short.rescind.timeout', { label: texts.drawnLabel ?? '' }),
    shortLabel: texts.drawnLabel ?? '',
    caption: phrases.caption(texts.caption.headline, phrases.t('tell.rescind.timeout', { who })),
  }
}

/** Whether the master reports an agent as lost right after it has given up that agent's former id. */
function isAboutFormerId({ scan, chapter, kind, firstEvent: { ordinal } }: RowContext): boolean {
  const isCause = (event: ChapterEvent): boolean =>
    isKind(event.kind, 'formerIdUnreachable', 'formerIdRemoved') && scan.timeOf(event.ordinal) === scan.timeOf(ordinal)
  return kind === 'agentLost' && eventsUntil(chapter.events, ordinal).some(isCause)
}

/** Errors from the master that reject no call, by their message. Source: master.cpp, exited and failoverFramework. */
const NOTICE_BY_MESSAGE = new Map<unknown, 'disconnectNotice' | 'failoverNotice'>([
  ['Framework disconnected', 'disconnectNotice'],
  ['Framework failed over', 'failoverNotice'],
])

export function noticeKindOf({ scan }: OverviewContext, event: ChapterEvent) {
  if (event.kind !== 'frameworkError') return undefined
  return NOTICE_BY_MESSAGE.get(fieldOf(scan.trace.body(sentOrdinalOf(event)), 'message'))
}

/** For how long this master has been without the agent that it marks unreachable. That may span several faults. */
function silenceMs(context: OverviewContext, { ordinal, subject = '' }: ChapterEvent): number {
  const { scan } = context
  const stepsOf = (id: string) => stepsUntil(scan.history.component(id)?.steps ?? [], ordinal - 1)
  const steps = stepsOf(subject)
  const firstSilent = steps[steps.findLastIndex(({ down, cut }) => !down && !cut) + 1]
  // Without an outage, its pongs were lost or came too late.
  if (!firstSilent) return unreachableAfterMs(context, ordinal)
  return scan.timeOf(ordinal) - Math.max(firstSilent.atMs, stepsOf('master').at(-1)?.atMs ?? 0)
}

/** The placeholder values for a text about several subjects. The time and the error message are those of `event`. */
export function clusterEventParams(context: OverviewContext, event: ChapterEvent, subjects: readonly string[]) {
  const { phrases, scan } = context
  const { kind } = event
  const durationMs = mentionedDurationMs(context, event)
  return {
    who: phrases.namesOrCount(subjects, EVENT_TRAITS[kind].subjectKind === 'framework' ? 'frameworks' : 'agents'),
    count: subjects.length,
    ms: durationMs,
    time: phrases.duration(durationMs),
    message: kind === 'frameworkError' ? String(fieldOf(scan.trace.body(sentOrdinalOf(event)), 'message')) : '',
  }
}

/** The text of a late message mentions its time in transit. Other texts mention the time since the chapter began. */
function mentionedDurationMs(context: OverviewContext, event: ChapterEvent): number {
  const { scan, chapter } = context
  // Without an action, the chapter begins only when the master gives up, as on pongs that come too late.
  if (event.kind === 'agentUnreachable' && !chapter.action) return silenceMs(context, event)
  if (event.kind === 'late') return scan.delayMs(sentOrdinalOf(event)) || 0 // NaN if the message is dropped.
  return scan.timeOf(event.ordinal) - scan.timeOf(chapter.firstOrdinal)
}

/** The record that sends the event's first message. For an event without messages, its own record. */
const sentOrdinalOf = ({ messages: sentOrdinals, ordinal }: ChapterEvent): number => sentOrdinals[0] ?? ordinal

/** The sentences that explain an event of the cluster; empty if it needs none. */
export function eventExplanation(context: OverviewContext, { kind, ordinal }: ChapterEvent, params: Params): string {
  if (kind === 'ping') {
    const { maxAgentPingTimeouts: count, agentPingTimeoutMs } = context.scan.scenario.master
    return context.phrases.t('tell.missedPings', { count, time: context.phrases.duration(agentPingTimeoutMs) })
  }
  return kind === 'agentUnreachable'
    ? unreachableRuleText(context, ordinal)
    : context.phrases.tOrEmpty(`tell.${kind}`, params)
}
