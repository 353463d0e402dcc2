/**
 * Describes a scenario's action for the Overview, as in "Scale /web from 2 to 4". Each action begins a chapter, whose
 * `topic` is the app or job that it acts on. The texts have the keys `do.ACTION` and `row.do.ACTION`.
 */
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { changedFields } from '../../history/changes.ts'
import { capacityText } from '../../text/whyText.ts'
import type { OverviewContext } from '../context.ts'
import { eventsUntil } from '../context.ts'
import { instanceCountsAt, versionCreatedBy } from '../facts.ts'
import { endpointsOfAction } from '../scan/actions.ts'
import { baseComponentOf } from '#model/roles.ts'
import { appOfAction, groupOfAction } from '../scan/requests.ts'
import type { ActionBody, ChapterLog } from '../scan/types.ts'

import { changesText } from './versions.ts'
import { shortTask } from '../../text/names.ts'

/** Length of the longest list of changes in a line. */
const MAX_CHANGES_LENGTH = 46
/** Marathon's defaults. */
const DEFAULTS = { instances: 1, cpus: 1, mem: 128 }

function sizeText({ phrases }: OverviewContext, name: string, count: number, cpus: number, mem: number): string {
  const amount = phrases.words.series([phrases.amount('cpus', cpus), phrases.amount('mem', mem)])
  return count === 1 ? phrases.t('asked.one', { name, amount }) : phrases.t('asked.many', { name, count, amount })
}

/** What a submission asks for: `/api × 3, each 2 CPUs, 1 GB`; null for other chapters. */
export function submissionText(context: OverviewContext, { action, topic, kind }: ChapterLog): string | null {
  if (topic?.kind === 'job')
    return context.phrases.truncatedList(
      topic.parts.map(({ spec: { id, count, cpus, mem } }) => sizeText(context, id, count ?? 1, cpus, mem)),
    )
  if (!action || !topic || kind !== 'launch') return null
  if (topic.kind === 'process') {
    const count = Number(fieldOf(fieldOf(action['process'], 'spec'), 'instance') ?? 1)
    return count === 1 ? topic.id : `${topic.id} × ${count}`
  }
  const [count, cpus, mem] = (['instances', 'cpus', 'mem'] as const).map(
    (key) => fieldOf(action['app'], key) ?? DEFAULTS[key],
  )
  const isValid =
    typeof count === 'number' && typeof cpus === 'number' && typeof mem === 'number' && Math.min(count, cpus, mem) >= 0
  return isValid ? sizeText(context, topic.id, count, cpus, mem) : topic.id
}

function endpointName({ phrases, scan }: OverviewContext, component: string): string {
  const role = scan.role(component)
  if (role === 'master') return phrases.t('master')
  return role === 'driver' || role === 'scheduler' ? phrases.framework(baseComponentOf(component)) : component
}

/** Returns values for every placeholder that the text of any action may use. Each text picks those that it needs. */
export function actionTextParams(context: OverviewContext, chapter: ChapterLog, action: ActionBody): Params {
  const { phrases, scan, cursor } = context
  const scalarFields = Object.entries(action).filter((entry): entry is [string, string | number] =>
    /^(?:string|number)$/.test(typeof entry[1]),
  )
  const [one = '', other = ''] = endpointsOfAction(action).map((end) => endpointName(context, end))
  const events = eventsUntil(chapter.events, cursor)
  const task = action.impossible === undefined ? events[0]?.task : undefined
  const addedAgents =
    action.do === 'addAgent'
      ? events
          .filter(({ kind }) => kind === 'action')
          .map(({ at }) => String(fieldOf(fieldOf(scan.trace.body(at), 'agent'), 'id')))
      : []
  const resourcesText = (key: string): string =>
    typeof action[key] === 'string' && action[key] !== ''
      ? phrases.words.series(
          action[key]
            .split(';')
            .map((part) => (/^(?:cpus|mem|disk|gpus):[\d.]+$/.test(part) ? capacityText(phrases.words, part) : part)),
        )
      : phrases.t('none')
  const executorAgent = String(action['executor']).split('@').at(-1)
  const instance = task?.app ? phrases.t('instanceOf', { name: task.app, agent: task.agent }) : null
  return {
    ...Object.fromEntries(scalarFields),
    name: chapter.topic?.id || appOfAction(action) || groupOfAction(action) || phrases.t('anApp'),
    scheduler: phrases.framework(String(action['framework'])),
    agent: addedAgents.length > 0 ? phrases.agents(addedAgents) : String(action['agent'] ?? executorAgent),
    count: addedAgents.length > 0 ? addedAgents.length : Number(action['instances'] ?? action['count'] ?? 1),
    task:
      instance ??
      (task ? phrases.t('task', { id: task.id, count: 1 }) : shortTask(String(action['task'] ?? action['executor']))),
    step: phrases.optional(`step.${String(action['step'])}`),
    scope:
      [action['app'], action['agent']].filter((part) => typeof part === 'string').join(', ') || phrases.t('everywhere'),
    one,
    other,
    what: String(action['name'] ?? fieldOf(action['call'], 'type') ?? phrases.t('message')),
    time: phrases.duration(Number(action['byMs'] ?? 0)),
    at: phrases.timestamp(Number(action['deliverMs'] ?? action['startMs'] ?? 0)),
    latency: [action['latencyMs']].flat().join('–'),
    ...Object.fromEntries(['resources', 'guarantees', 'limits'].map((key) => [key, resourcesText(key)])),
  }
}

/** The key of an action's text, if that depends on more than its name. */
function specialTextKey({ events }: ChapterLog, action: ActionBody) {
  if (action.do === 'setHealth' && action['healthy'] === true) return 'do.setHealth.yes'
  if (action.do === 'restartScheduler' && action['takeover'] === true) return 'do.restartScheduler.yes'
  if (action.do === 'killTask' && action['method'] !== undefined && String(action['task']).startsWith('/'))
    return 'do.killTasks'
  return action.do === 'crashExecutor' && !events[0]?.task ? 'do.crashExecutor.idle' : null
}

/** The version that a chapter's own request made. A later request may have made one too. */
function ownVersion({ cursor }: OverviewContext, chapter: ChapterLog) {
  return versionCreatedBy(chapter, Math.min(cursor, (chapter.next?.chapter.first ?? Infinity) - 1))
}

/** The label of an action's row, which stands right under the line that names the action; empty if it has none. */
export function actionRowText(context: OverviewContext, chapter: ChapterLog): string {
  const action = chapter.action as ActionBody
  const params = actionTextParams(context, chapter, action)
  const version = ownVersion(context, chapter)
  if (version && version.cause !== 'restart')
    return context.phrases.say('row.do.version', { ...params, number: version.number })
  const { fault } = TRAITS[action.do]
  const isRestart = Object.values(TRAITS).some((other) => other.fault === 'crash' && other.repair === action.do)
  const name = fault === 'crash' || fault === 'cut' ? fault : isRestart ? 'restart' : action.do
  return context.phrases.optional(`row.do.${name}`, params)
}

/** `isBrief`: for the line on the page, which has no room for a long list of changes. */
export function actionText(context: OverviewContext, chapter: ChapterLog, isBrief = false): string {
  const { phrases } = context
  const action = chapter.action as ActionBody
  const params = actionTextParams(context, chapter, action)
  const version = ownVersion(context, chapter)
  if (version?.cause === 'rollback') return phrases.say('do.rollBack', params)
  const before =
    chapter.topic && action.do === 'scaleApp' ? instanceCountsAt(chapter.topic, chapter.first)?.wanted : undefined
  if (before !== undefined && before !== params['count']) return phrases.say('do.scaleApp.from', { ...params, before })
  const changes = version && action.do === 'updateApp' ? changesText(context, version) : ''
  const [first, ...others] = version ? changedFields(version) : []
  if (isBrief && first && others.length > 0 && changes.length > MAX_CHANGES_LENGTH)
    return phrases.say('do.updateApp.many', { ...params, first: first.name, count: others.length })
  if (changes !== '') return phrases.say('do.updateApp.changes', { ...params, changes })
  return phrases.say(specialTextKey(chapter, action) ?? `do.${action.do}`, params)
}
