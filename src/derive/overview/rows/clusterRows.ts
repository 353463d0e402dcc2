/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about agents, frameworks and the master.
 * Each kind of event has a label `row.KIND`, a caption headline `head.KIND`, and may have an explanation `tell.KIND`. A
 * row merges events of one kind (`plan.events`); their subjects are the agents or frameworks that they are about.
 */
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { baseComponentOf } from '#model/roles.ts'
import { type OverviewContext, subjectsOf } from '../context.ts'
import { type ClusterEventKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { type RowContext, rowTexts, type RowTexts } from './rowTexts.ts'
import { unreachableRuleText } from './rules.ts'

/** The placeholder values for a text about several subjects. The time and the error message are those of `event`. */
export function clusterEventParams(context: OverviewContext, event: ChapterEvent, subjects: readonly string[]) {
  const { phrases, scan, chapter } = context
  const { kind, ordinal, messages } = event
  const sentOrdinal = messages[0] ?? ordinal // Ordinals, like the entries of `messages`, are indexes of trace records.
  const sinceChapterStartMs = scan.timeOf(ordinal) - scan.timeOf(chapter.firstOrdinal)
  const ms = kind === 'late' ? scan.delayMs(sentOrdinal) || 0 : sinceChapterStartMs // A dropped message has no delay.
  return {
    who: phrases.namesOrCount(subjects, EVENT_TRAITS[kind].subjectKind === 'framework' ? 'frameworks' : 'agents'),
    count: subjects.length,
    ms,
    time: phrases.duration(ms),
    message: kind === 'frameworkError' ? String(fieldOf(scan.trace.body(sentOrdinal), 'message')) : '',
  }
}

/** The sentences that explain an event of the cluster; empty if it needs none. */
export function eventExplanation(context: OverviewContext, { kind, ordinal }: ChapterEvent, params: Params): string {
  return kind === 'agentUnreachable'
    ? unreachableRuleText(context, ordinal)
    : context.phrases.tOrEmpty(`tell.${kind}`, params)
}

export function clusterRow(context: RowContext<ClusterEventKind>): RowTexts {
  const { phrases, plan, scan, firstEvent, chapter, kind } = context
  const { subjectKind = 'agent' } = EVENT_TRAITS[kind]
  const subjects = subjectsOf(plan.events)
  const sentOrdinal = firstEvent.messages[0] ?? firstEvent.ordinal
  const sender = scan.trace.fromAt(sentOrdinal)
  const params = {
    ...clusterEventParams(context, firstEvent, subjects),
    // The text of a rescind counts offers, not frameworks.
    ...(kind === 'rescind' && { count: plan.events.length }),
    scheduler: phrases.framework(chapter.workload?.framework ?? baseComponentOf(sender)),
  }
  const reregistersOverCutLink =
    kind === 'reregister' && scan.history.links.cutAt([sender], ['master'], sentOrdinal) !== null
  const textName = reregistersOverCutLink ? 'reregister.lost' : kind
  const texts = rowTexts(phrases, textName, params, [eventExplanation(context, firstEvent, params)])
  return { ...texts, agents: subjectKind === 'agent' ? subjects : [] }
}
