/**
 * Writes the label and the caption of the rows in the Overview's sequence diagram that are about actions, requests,
 * agents, frameworks and the master. A lane is a lifeline of the diagram; `first` is the first of a row's events.
 */
import { fieldOf } from '#base/json.ts'
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import type { Params } from '#content/locales/words.ts'
import { actsOn } from '#model/actions/traits.ts'
import { refusalAt } from '#model/errors/refusal.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { errorsOf } from '../../why/rejectedSubmission.ts'
import type { LaneId } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import { actionRowText, actionText, submissionText, actionTextParams } from '../lines/actionText.ts'
import { unique } from '../phrases.ts'
import { endpointsOfAction, isFault } from '../scan/actions.ts'
import { type ClusterEventKind, type OpeningEventKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { ActionBody, ChapterEvent, ChapterLog, Topic } from '../scan/types.ts'
import type { RowTexts, RowDescribers, RowContext } from './rowTexts.ts'
import { unreachableText } from './rules.ts'

export function overviewLaneOf({ scan }: OverviewContext, component: string): LaneId {
  const role = scan.role(component)
  if (role === 'client') return 'client'
  if (role === 'master' || role === 'allocator' || role === 'observer') return 'master'
  if (role === 'scheduler' || role === 'driver') return `framework:${baseComponentOf(component)}`
  return role === 'agent' || role === 'updates' ? 'agents' : 'executors'
}

function actionLane(context: OverviewContext, action: ActionBody): LaneId {
  const { framework, agent, task, executor } = action
  if (typeof framework === 'string') return `framework:${framework}`
  if (task !== undefined || executor !== undefined) return 'executors'
  if (agent !== undefined) return actsOn(action, 'agent', 'daemon') ? 'agents' : 'master'
  const end = endpointsOfAction(action).find((one) => one !== 'master')
  return end === undefined ? 'master' : overviewLaneOf(context, end)
}

function actionRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan } = context
  const body = chapter.action as ActionBody
  const text = actionText(context, chapter)
  const lane = actionLane(context, body)
  const refusal = refusalAt(scan.trace, chapter.first)
  if (refusal) {
    const reason = phrases.refusal(refusal)
    const caption = phrases.caption(phrases.t('head.impossible'), phrases.sentence(reason))
    return { label: phrases.t('row.impossible', { action: text }), caption, lane, isTrouble: true }
  }
  const submission = submissionText(context, chapter)
  const scheduler = phrases.framework(String(body['framework']))
  const isFirstRequest = chapter.first === scan.firstSubmit
  const params = actionTextParams(context, chapter, body)
  const headline =
    submission === null
      ? phrases.optional(`after.${body.do}`, params) ||
        phrases.t(typeof body['framework'] === 'string' ? 'head.request.sent' : 'after.other', { scheduler })
      : phrases.t('head.submit', { scheduler, what: submission })
  const caption = phrases.caption(
    headline,
    phrases.optional(`about.${body.do}`, params),
    isFirstRequest && submission !== null && phrases.t('tell.scheduler', { scheduler }),
  )
  return {
    label:
      submission === null ? actionRowText(context, chapter) || text : phrases.t('row.submit', { what: submission }),
    caption,
    lane,
    isTrouble: isFault(chapter),
  }
}

/** The message of a refusal, or its list of errors. */
export function refusalText({ scan, phrases }: OverviewContext, answer: number): string {
  return explainErrorKeys(phrases.words, maskCredentials(errorsOf(scan.trace, answer).message)) || scan.name(answer)
}

/** The first sentence of a refusal. */
export function briefRefusal(context: OverviewContext, answer: number): string {
  return refusalText(context, answer).split(/\.(?: |$)|\n/)[0] ?? ''
}

function refusalRow(context: RowContext): RowTexts {
  const { phrases, scan, first } = context
  const status = scan.name(first.at)
  const headline = phrases.t('head.refusal', {
    scheduler: phrases.framework(baseComponentOf(scan.from(first.at))),
    status,
  })
  const label = phrases.t('row.refusal', { status, message: briefRefusal(context, first.at) })
  return { label, caption: phrases.caption(headline, refusalText(context, first.at)), isTrouble: true }
}

/** A scheduler wants to launch tasks without a request, as for a batch job that is due. */
function demandRow(context: RowContext): RowTexts {
  const { phrases, chapter, scan, cursor, first } = context
  const topic = chapter.topic as Topic
  const scheduler = phrases.framework(topic.framework)
  const count = instanceCountsAt(topic, Math.min(cursor, scan.trace.ordinalAt(scan.timeOf(first.at))))?.wanted ?? 1
  const what = submissionText(context, chapter) ?? `${topic.id} × ${count}`
  const label = phrases.t('row.wants', { scheduler, what })
  return {
    label,
    caption: phrases.caption(phrases.t('head.wants', { scheduler }), phrases.t('tell.wants')),
    lane: `framework:${topic.framework}`,
  }
}

function runsAgainRow({ phrases, chapter }: RowContext): RowTexts {
  const topic = chapter.topic as Topic
  const label = phrases.t('row.runsAgain', { name: phrases.name(topic) })
  return {
    label,
    caption: phrases.caption(phrases.t('head.runsAgain', { name: phrases.name(topic) })),
    lane: `framework:${topic.framework}`,
  }
}

/** Returns the placeholder values for the texts about a cluster event, and the others of its kind with `subjects`. */
export function clusterEventParams(
  { phrases, scan }: OverviewContext,
  chapter: ChapterLog,
  event: ChapterEvent,
  subjects: readonly string[],
) {
  const { kind, at, messages } = event
  const sent = messages[0] ?? at
  const ms = kind === 'late' ? scan.delayMs(sent) || 0 : scan.timeOf(at) - scan.timeOf(chapter.first)
  return {
    who: phrases.names(subjects, EVENT_TRAITS[kind].about === 'framework' ? 'frameworks' : 'agents'),
    count: subjects.length,
    ms,
    time: phrases.duration(ms),
    message: kind === 'frameworkError' ? String(fieldOf(scan.trace.body(sent), 'message')) : '',
  }
}

/** The sentences that explain an event of the cluster; empty if it needs none. */
export function eventExplanation(context: OverviewContext, { kind, at }: ChapterEvent, params: Params): string {
  return kind === 'agentUnreachable' ? unreachableText(context, at) : context.phrases.optional(`tell.${kind}`, params)
}

/** A row whose texts are found by its kind. */
export function clusterRow(context: RowContext<ClusterEventKind>): RowTexts {
  const { phrases, plan, scan, first, chapter, kind } = context
  const { events } = plan
  const { about, isTrouble = false } = EVENT_TRAITS[kind]
  const subjects = unique(events.flatMap(({ subject }) => subject ?? []))
  const sent = first.messages[0] ?? first.at
  const params = {
    ...clusterEventParams(context, chapter, first, subjects),
    ...(kind === 'rescind' && { count: events.length }),
    scheduler: phrases.framework(chapter.topic?.framework ?? baseComponentOf(scan.from(sent))),
  }
  const isCutOff = kind === 'reregister' && scan.history.links.cutAt([scan.from(sent)], ['master'], sent) !== null
  const key = isCutOff ? 'reregister.lost' : kind
  const label = phrases.t(`row.${key}`, params)
  const laneFramework = kind === 'member' ? chapter.topic?.framework : kind === 'abdicates' ? first.subject : undefined
  const lane: LaneId = laneFramework === undefined ? 'master' : `framework:${laneFramework}`
  const caption = phrases.caption(phrases.t(`head.${key}`, params), eventExplanation(context, first, params))
  return { label, caption, lane, isTrouble, agents: about === undefined ? subjects : [] }
}

export const OPENING_ROWS: RowDescribers<OpeningEventKind> = {
  action: actionRow,
  refusal: refusalRow,
  wants: demandRow,
  runsAgain: runsAgainRow,
}
