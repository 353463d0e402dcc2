/**
 * Describes a scenario's action for the Overview, as in "Scale /web from 2 to 4". Each action begins a chapter, whose
 * `topic` is the app or job that it acts on. The texts `do.ACTION` are for the chapter's summary line, and the texts
 * `row.do.ACTION` for the first row of its sequence diagram. `actionTextParams` fills their placeholders.
 */
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { baseComponentOf } from '#model/roles.ts'
import { changedFields } from '../../history/changes.ts'
import { cpusAndMemoryText } from '../../text/amounts.ts'
import { shortTask } from '../../text/names.ts'
import { eventsUntil, type OverviewContext } from '../context.ts'
import { instanceCountsAt, versionCreatedBy } from '../facts.ts'
import { endpointsOfAction } from '../scan/actions.ts'
import { appOfAction, groupOfAction } from '../scan/requests.ts'
import type { ActionBody, ChapterLog } from '../scan/types.ts'
import { changesText } from './versions.ts'
import { capacityText } from '../../text/factText.ts'

/** Length of the longest list of changes in a line. */
const MAX_CHANGES_LENGTH = 46
/** Marathon's defaults. */
const DEFAULTS = { instances: 1, cpus: 1, mem: 128 }

function endpointName({ phrases, scan }: OverviewContext, component: string): string {
  const role = scan.role(component)
  if (role === 'master') return phrases.t('master')
  return role === 'driver' || role === 'scheduler' ? phrases.framework(baseComponentOf(component)) : component
}

/** `cpus:2;ports:[80-80]` becomes `2 CPUs, ports:[80-80]`. */
function resourceListText({ phrases }: OverviewContext, resources: unknown): string {
  if (typeof resources !== 'string' || resources === '') return phrases.t('none')
  const isPlainScalar = (part: string): boolean => /^(?:cpus|mem|disk|gpus):[\d.]+$/.test(part)
  return phrases.words.series(
    resources.split(';').map((part) => (isPlainScalar(part) ? capacityText(phrases.words, part) : part)),
  )
}

/** The task that an action has hit, or else the id that the action names. */
function targetText({ phrases, cursor, chapter }: OverviewContext, action: ActionBody): string {
  const task = eventsUntil(chapter.events, cursor)[0]?.task
  const wasPerformed = action.impossible === undefined
  if (!task || !wasPerformed) return shortTask(String(action['task'] ?? action['executor']))
  return task.app
    ? phrases.t('instanceOf', { name: task.app, agent: task.agent })
    : phrases.t('task', { id: task.id, count: 1 })
}

/** The placeholders that only certain actions have. */
function specificParams(context: OverviewContext, action: ActionBody): Params {
  const { phrases, scan, cursor, chapter } = context
  switch (action.do) {
    case 'addAgent': {
      // Agents that are added together share one chapter.
      const additions = eventsUntil(chapter.events, cursor).filter(({ kind }) => kind === 'action')
      const ids = additions.map(({ ordinal }) => String(fieldOf(fieldOf(scan.trace.body(ordinal), 'agent'), 'id')))
      return { agent: phrases.agents(ids), count: ids.length }
    }
    case 'crashExecutor':
      // An executor's id ends in `@AGENT`.
      return { agent: String(action['agent'] ?? action['executor']).replace(/^.*@/, '') }
    case 'failLaunches':
    case 'repairLaunches': {
      const scope = [action['app'], action['agent']].filter((part) => typeof part === 'string').join(', ')
      return { step: phrases.tOrEmpty(`step.${String(action['step'])}`), scope: scope || phrases.t('everywhere') }
    }
    case 'call':
      return { what: String(fieldOf(action['call'], 'type') ?? phrases.t('message')) }
    case 'loseNext':
    case 'duplicateNext':
    case 'delayNext':
      return {
        what: String(action['name'] ?? phrases.t('message')),
        time: phrases.duration(Number(action['byMs'] ?? 0)),
      }
    case 'deliverAt':
      return { at: phrases.timestamp(Number(action['deliverMs'])) }
    case 'scheduleMaintenance':
      return { at: phrases.timestamp(Number(action['startMs'] ?? 0)) }
    case 'setLatency':
      return { latency: [action['latencyMs']].flat().join('–') }
    case 'reserve':
    case 'unreserve':
      return { resources: resourceListText(context, action['resources']) }
    case 'setQuota':
      return {
        guarantees: resourceListText(context, action['guarantees']),
        limits: resourceListText(context, action['limits']),
      }
    default:
      return {}
  }
}

/**
 * The action's own fields, such as `agent` and `role`, and readable names for what it acts on. A text uses those that
 * apply.
 */
export function actionTextParams(context: OverviewContext, action: ActionBody): Params {
  const { phrases, chapter } = context
  const ownFields = Object.entries(action).filter(
    (entry): entry is [string, string | number] => typeof entry[1] === 'string' || typeof entry[1] === 'number',
  )
  // For an action on a link or a message: its two ends.
  const [one = '', other = ''] = endpointsOfAction(action).map((end) => endpointName(context, end))
  return {
    ...Object.fromEntries(ownFields),
    name: chapter.topic?.id || appOfAction(action) || groupOfAction(action) || phrases.t('anApp'),
    scheduler: phrases.framework(String(action['framework'])),
    count: Number(action['instances'] ?? action['count'] ?? 1),
    task: targetText(context, action),
    one,
    other,
    ...specificParams(context, action),
  }
}

function demandText({ phrases }: OverviewContext, name: string, count: number, cpus: number, mem: number): string {
  const amount = cpusAndMemoryText(phrases.words, cpus, mem)
  return count === 1 ? phrases.t('asked.one', { name, amount }) : phrases.t('asked.many', { name, count, amount })
}

/** What a submission asks for: `/api × 3, each 2 CPUs, 1 GB`; null for other chapters. */
export function submissionText(context: OverviewContext): string | null {
  const { action, topic, kind } = context.chapter
  if (topic?.kind === 'job')
    return context.phrases.truncatedList(
      topic.parts.map(({ spec: { id, count, cpus, mem } }) => demandText(context, id, count ?? 1, cpus, mem)),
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
  return isValid ? demandText(context, topic.id, count, cpus, mem) : topic.id
}

/** The key of an action's text, if that depends on more than its name. */
function specialTextKey({ events }: ChapterLog, action: ActionBody) {
  const hasNewId = action['newId'] === true || (action['rebooted'] === true && action['resources'] !== undefined)
  if (action.do === 'restartAgent' && hasNewId) return 'do.restartAgent.new'
  if (action.do === 'restartAgent' && action['rebooted'] === true) return 'do.restartAgent.rebooted'
  if (action.do === 'setHealth' && action['healthy'] === true) return 'do.setHealth.yes'
  if (action.do === 'restartScheduler' && action['takeover'] === true) return 'do.restartScheduler.yes'
  // An HTTP request (it has a `method`) can kill all tasks of an app. `task` is then the app's path.
  if (action.do === 'killTask' && action['method'] !== undefined && String(action['task']).startsWith('/'))
    return 'do.killTasks'
  const hasHitTask = events[0]?.task !== undefined
  return action.do === 'crashExecutor' && !hasHitTask ? 'do.crashExecutor.idle' : null
}

/** The version that a chapter's own request made. A later request may have made one too. */
function ownVersion({ cursor, chapter }: OverviewContext) {
  return versionCreatedBy(chapter, Math.min(cursor, (chapter.next?.chapter.firstOrdinal ?? Infinity) - 1))
}

/** The label of an action's row, which stands right under the line that names the action; empty if it has none. */
export function actionRowText(context: OverviewContext): string {
  const action = context.chapter.action as ActionBody
  const params = actionTextParams(context, action)
  const version = ownVersion(context)
  if (version && version.cause !== 'restart')
    return context.phrases.tUnchecked('row.do.version', { ...params, number: version.number })
  // All crashes share one text, and so do all cuts and all restarts.
  const { fault } = TRAITS[action.do]
  if (fault === 'crash' || fault === 'cut') return context.phrases.tOrEmpty(`row.do.${fault}`, params)
  const isRestart = Object.values(TRAITS).some((other) => other.fault === 'crash' && other.repair === action.do)
  return context.phrases.tOrEmpty(`row.do.${isRestart ? 'restart' : action.do}`, params)
}

/** `isBrief` shortens a long list of changed fields, for which the page has no room. */
export function actionText(context: OverviewContext, { isBrief = false } = {}): string {
  const { phrases, chapter } = context
  const action = chapter.action as ActionBody
  const params = actionTextParams(context, action)
  const version = ownVersion(context)
  if (version?.cause === 'rollback') return phrases.tUnchecked('do.rollBack', params)
  if (action.do === 'scaleApp' && chapter.topic) {
    const before = instanceCountsAt(chapter.topic, chapter.firstOrdinal)?.wanted
    if (before !== undefined && before !== params['count'])
      return phrases.tUnchecked('do.scaleApp.from', { ...params, before })
  }
  if (action.do === 'updateApp' && version) {
    const changes = changesText(context, version)
    const [first, ...others] = changedFields(version)
    if (isBrief && first && others.length > 0 && changes.length > MAX_CHANGES_LENGTH)
      return phrases.tUnchecked('do.updateApp.many', { ...params, first: first.name, count: others.length })
    if (first) return phrases.tUnchecked('do.updateApp.changes', { ...params, changes })
  }
  return phrases.tUnchecked(specialTextKey(chapter, action) ?? `do.${action.do}`, params)
}
