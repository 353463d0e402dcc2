/** Texts of the rows about actions, requests, agents, frameworks and the master. */
import { translatedRefusal } from '#content/locales/refusalText.ts'
import { refusalAt } from '#model/errors/refusal.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import type { HttpAnswer } from '#model/messages/marathonBodies.ts'
import type { LaneId } from '../chapter.ts'
import { type Context, tallyAt } from '../context.ts'
import { askedText, deedText } from '../lines/deeds.ts'
import { unique } from '../phrases.ts'
import { endsOf } from '../scan/actions.ts'
import { frameworkOf, taskCount } from '../scan/ledger.ts'
import { fieldOf, listOf } from '../scan/requests.ts'
import type { ActionBody, Workload } from '../scan/types.ts'
import type { Draft, RowContext } from './draft.ts'

export function laneOf({ ledger }: Context, component: string): LaneId {
  const role = ledger.role(component)
  if (role === 'client') return 'client'
  if (role === 'master' || role === 'allocator' || role === 'observer') return 'master'
  if (role === 'scheduler' || role === 'driver') return `framework:${frameworkOf(component)}`
  return role === 'agent' || role === 'updates' ? 'agents' : 'executors'
}

function actionLane(context: Context, action: ActionBody): LaneId {
  const { framework, agent, task, executor } = action
  if (typeof framework === 'string') return `framework:${framework}`
  if (task !== undefined || executor !== undefined) return 'executors'
  if (agent !== undefined) return /^(?:add|crash|restart|unregister)/.test(action.do) ? 'agents' : 'master'
  const end = endsOf(action).find((one) => one !== 'master')
  return end === undefined ? 'master' : laneOf(context, end)
}

function action(context: RowContext): Draft {
  const { phrases, thread, ledger } = context
  const body = thread.action as ActionBody
  const deed = deedText(context, thread)
  const lane = actionLane(context, body)
  const refusal = refusalAt(ledger.trace, thread.first)
  if (refusal) {
    const reason = translatedRefusal(phrases.words, refusal)
    const caption = phrases.caption(deed, phrases.t('tell.impossible', { reason }))
    return { label: phrases.t('row.impossible', { deed }), caption, lane, isTrouble: true }
  }
  const asked = askedText(context, thread)
  const scheduler = phrases.framework(String(body['framework']))
  const isFirstRequest = thread.first === ledger.firstSubmit
  const headline = asked === null ? deed : phrases.t('head.submit', { scheduler, what: asked })
  const caption = phrases.caption(
    headline,
    phrases.say(`about.${body.do}`, { scheduler }),
    isFirstRequest && asked !== null && phrases.t('tell.scheduler', { scheduler }),
  )
  return {
    label: asked === null ? deed : phrases.t('row.submit', { what: asked }),
    caption,
    lane,
    isTrouble: thread.kind === 'fault',
  }
}

/** The message of a refusal, or its list of errors. */
export function refusalText({ ledger }: Context, answer: number): string {
  const { body } = ledger.trace.body(answer) as HttpAnswer
  const details = listOf(body, 'details').flatMap((detail) => {
    const path = String(fieldOf(detail, 'path') ?? '/')
    return listOf(detail, 'errors').map((error) => (path === '/' ? String(error) : `${path}: ${String(error)}`))
  })
  return details.length > 0
    ? details.map(maskCredentials).join('; ')
    : String(fieldOf(body, 'message') ?? ledger.name(answer))
}

/** The first sentence of a refusal. */
export function briefRefusal(context: Context, answer: number): string {
  return refusalText(context, answer).split(/\.(?: |$)|\n/)[0] ?? ''
}

function refusal(context: RowContext): Draft {
  const { phrases, ledger, first } = context
  const status = ledger.name(first.at)
  const headline = phrases.t('head.refusal', {
    scheduler: phrases.framework(frameworkOf(ledger.from(first.at))),
    status,
  })
  const label = phrases.t('row.refusal', { status, message: briefRefusal(context, first.at) })
  return { label, caption: phrases.caption(headline, refusalText(context, first.at)), isTrouble: true }
}

function wants(context: RowContext): Draft {
  const { phrases, thread, ledger, cursor, first } = context
  const workload = thread.workload as Workload
  const scheduler = phrases.framework(workload.framework)
  const count =
    workload.id === ''
      ? taskCount(workload.specs)
      : (tallyAt(ledger, workload, Math.min(cursor, first.at + 20)).wanted ?? 1)
  const what = askedText(context, thread) ?? `${workload.id} × ${count}`
  const label = phrases.t('row.wants', { scheduler, what })
  return { label, caption: phrases.caption(label, phrases.t('tell.wants')), lane: `framework:${workload.framework}` }
}

const OF_FRAMEWORKS =
  /^(?:find|subscribe|teardown|framework\w+|reconcile|revive|request|suppress|inverse\w+|agentLost|rescind)$/
const TROUBLE =
  /^(?:agentDisconnected|agentUnreachable|agentGone|agentLost|frameworkDisconnected|frameworkError|lost|ping|probe|readinessProbe|late|shutdown)$/

/** The names in a row about agents or frameworks. */
export function subjectsOf({ phrases }: Context, kind: string, subjects: readonly string[]): string {
  return phrases.names(subjects, OF_FRAMEWORKS.test(kind) ? 'frameworks' : 'agents')
}

/** A row whose texts are found by its kind. */
export function clusterRow(context: RowContext): Draft {
  const { phrases, plan, ledger, first, thread } = context
  const { kind, events } = plan
  const subjects = unique(events.flatMap(({ subject }) => subject ?? []))
  const sent = first.messages[0] ?? first.at
  const params = {
    who: subjectsOf(context, kind, subjects),
    count: kind === 'rescind' ? events.length : subjects.length,
    time: phrases.time(
      kind === 'late'
        ? (ledger.trace.due[sent] as number) - ledger.ms(sent) || 0
        : ledger.ms(first.at) - ledger.ms(thread.first),
    ),
    message: kind === 'frameworkError' ? String(fieldOf(ledger.trace.body(sent), 'message')) : '',
    scheduler: phrases.framework(thread.workload?.framework ?? frameworkOf(ledger.from(sent))),
  }
  const label = phrases.say(`row.${kind}`, params)
  const isAgents = !OF_FRAMEWORKS.test(kind) && !/^(?:lost|late|doubled|member|masterLeads)$/.test(kind)
  const lane: LaneId = kind === 'member' ? `framework:${thread.workload?.framework ?? ''}` : 'master'
  const caption = phrases.caption(label, phrases.say(`tell.${kind}`, params))
  return { label, caption, lane, isTrouble: TROUBLE.test(kind), agents: isAgents ? subjects : [] }
}

export const CLUSTER_ROWS: Readonly<Record<string, (context: RowContext) => Draft>> = { action, refusal, wants }
