/**
 * Describes a scenario's action for the Overview, as in "Scale /web from 2 to 4". Each action begins a chapter. The
 * texts `do.ACTION` are for the chapter's summary, and `row.do.ACTION` for the first row of its sequence diagram.
 * `tUnchecked` translates a text whose placeholders the compiler cannot check.
 */
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { changedFields } from '../../history/changes.ts'
import type { Version } from '../../history/types.ts'
import { cpusAndMemoryText } from '../../text/amounts.ts'
import type { OverviewContext } from '../context.ts'
import { countsAt, versionCreatedBy } from '../facts.ts'
import type { ActionBody, ChapterLog } from '../scan/types.ts'
import { actionTextParams } from './actionParams.ts'
import { changesText } from './versions.ts'

/** A brief text shortens a list of changed fields that has more characters than this. */
const MAX_CHANGES_LENGTH = 46
const MARATHON_DEFAULTS = { instances: 1, cpus: 1, mem: 128 }

/** `isBrief` shortens a long list of changed fields, for which the page has no room. */
export function actionText(context: OverviewContext, { isBrief = false } = {}): string {
  const { phrases, chapter } = context
  const action = chapter.action as ActionBody
  const params = actionTextParams(context, action)
  const version = versionOfOwnRequest(context)
  if (version?.cause === 'rollback') return phrases.tUnchecked('do.rollBack', params)
  if (action.do === 'updateApp' && version) return updateText(context, version, params, isBrief)
  if (action.do === 'scaleApp' && chapter.workload) {
    const before = countsAt(chapter.workload, chapter.firstOrdinal)?.wanted
    if (before !== undefined && before !== params['count'])
      return phrases.tUnchecked('do.scaleApp.from', { ...params, before })
  }
  return phrases.tUnchecked(specialTextKey(chapter, action) ?? `do.${action.do}`, params)
}

/** Describes an update by the fields that the app's new version changes. */
function updateText(context: OverviewContext, version: Version, params: Params, isBrief: boolean): string {
  const { phrases } = context
  const [first, ...others] = changedFields(version)
  if (!first) return phrases.tUnchecked('do.updateApp', params)
  const changes = changesText(context, version)
  return isBrief && others.length > 0 && changes.length > MAX_CHANGES_LENGTH
    ? phrases.tUnchecked('do.updateApp.many', { ...params, first: first.name, count: others.length })
    : phrases.tUnchecked('do.updateApp.changes', { ...params, changes })
}

/** The app version that the action has created by the playback position, and before the app's next chapter. */
function versionOfOwnRequest({ cursor, chapter }: OverviewContext) {
  return versionCreatedBy(chapter, chapter.next ? Math.min(cursor, chapter.next.firstOrdinal - 1) : cursor)
}

/** The key of an action's text, if that depends on more than its name. */
function specialTextKey({ events }: ChapterLog, action: ActionBody) {
  const hasNewId = action['newId'] === true || (action['rebooted'] === true && action['resources'] !== undefined)
  if (action.do === 'restartAgent' && hasNewId) return 'do.restartAgent.new'
  if (action.do === 'restartAgent' && action['rebooted'] === true) return 'do.restartAgent.rebooted'
  if (action.do === 'setHealth' && action['healthy'] === true) return 'do.setHealth.yes'
  if (action.do === 'restartScheduler' && action['takeover'] === true) return 'do.restartScheduler.yes'
  // An HTTP request (it has a `method`) can kill all tasks of an app. `task` is then the app's path.
  const targetsWholeApp = action['method'] !== undefined && String(action['task']).startsWith('/')
  if (action.do === 'killTask' && targetsWholeApp) return 'do.killTasks'
  const hasHitTask = events[0]?.task !== undefined
  return action.do === 'crashExecutor' && !hasHitTask ? 'do.crashExecutor.idle' : null
}

/** The label of an action's row, which stands right under the summary that names the action; empty if it has none. */
export function actionRowLabel(context: OverviewContext): string {
  const action = context.chapter.action as ActionBody
  const params = actionTextParams(context, action)
  const version = versionOfOwnRequest(context)
  if (version && version.cause !== 'restart')
    return context.phrases.tUnchecked('row.do.version', { ...params, number: version.number })
  // All crashes share one text, and so do all cuts and all restarts.
  const { fault } = TRAITS[action.do]
  if (fault === 'crash' || fault === 'cut') return context.phrases.tOrEmpty(`row.do.${fault}`, params)
  const isRestart = Object.values(TRAITS).some((other) => other.fault === 'crash' && other.repair === action.do)
  return context.phrases.tOrEmpty(`row.do.${isRestart ? 'restart' : action.do}`, params)
}

/** What a submitted batch job, BCS process or app asks for: `/api × 3, each 2 CPUs, 1 GB`; null for other chapters. */
export function submissionText(context: OverviewContext): string | null {
  const { action, workload, kind } = context.chapter
  if (workload?.kind === 'job')
    return context.phrases.truncatedList(
      workload.jobParts.map(({ spec: { id, count, cpus, mem } }) => demandText(context, id, count ?? 1, cpus, mem)),
    )
  if (!action || !workload || kind !== 'launch') return null
  if (workload.kind === 'process') {
    const count = Number(fieldOf(fieldOf(action['process'], 'spec'), 'instance') ?? 1)
    return count === 1 ? workload.id : `${workload.id} × ${count}`
  }
  const [count, cpus, mem] = (['instances', 'cpus', 'mem'] as const).map(
    (key) => fieldOf(action['app'], key) ?? MARATHON_DEFAULTS[key],
  )
  const isValid =
    typeof count === 'number' && typeof cpus === 'number' && typeof mem === 'number' && Math.min(count, cpus, mem) >= 0
  return isValid ? demandText(context, workload.id, count, cpus, mem) : workload.id
}

function demandText({ phrases }: OverviewContext, name: string, count: number, cpus: number, mem: number): string {
  const amount = cpusAndMemoryText(phrases.words, cpus, mem)
  return count === 1 ? phrases.t('asked.one', { name, amount }) : phrases.t('asked.many', { name, count, amount })
}
