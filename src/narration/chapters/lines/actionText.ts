/**
 * Describes a scenario's action for the Overview, which tells a run as chapters. Each action begins a chapter, and is
 * named in the chapter's summary and in the first row of its sequence diagram:
 *
 *     actionText       the summary               "Scale /web from 2 to 4"        text keys `do.ACTION`
 *     actionRowLabel   the row                   "run /web × 4"                  text keys `row.do.ACTION`
 *     submissionText   the row of a submission   "/api × 3, each 2 CPUs, 1 GB"
 *
 * `tUnchecked` translates a text whose placeholders the compiler cannot check. `tOrEmpty` allows a missing text.
 */
import { arrivalIntervalMs } from '#model/scenario/arrivals.ts'
import { fieldInAnyCase } from '#model/bcs/keyCase.ts'
import { fieldOf } from '#base/json.ts'
import type { Params } from '#content/locales/words.ts'
import { actsOn, killsHost, TRAITS } from '#model/actions/traits.ts'
import { changesAgentResources } from '#facts/history/agentRestarts.ts'
import { isRollback, isUpgrade, simulatedFailureOf } from '#facts/history/changes.ts'
import { eventsUntil, stepAt } from '#facts/history/steps.ts'
import type { ActionBody, Version } from '#facts/history/types.ts'
import { actionRemark } from '../../text/actionRemarks.ts'
import { cpusAndMemoryText } from '../../text/amounts.ts'
import type { OverviewContext } from '../context.ts'
import { countsAt, memberChapters, versionCreatedBy } from '../facts.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionTextParams } from './actionParams.ts'
import { changesText, rescalingOf, updatedFields } from './versions.ts'

/** A brief text shortens a list of changed fields that has more characters than this. */
const MAX_CHANGES_LENGTH = 46
const COMPONENT_RESTARTS = new Set(['restartMaster', 'restartAgent', 'restartScheduler', 'restartDaemon'])
const MARATHON_DEFAULTS = { instances: 1, cpus: 1, mem: 128 }

/** `isBrief` leaves out the details that the page draws below the text: changed fields, or the agent of an instance. */
export function actionText(context: OverviewContext, { isBrief = false } = {}): string {
  const { phrases, chapter } = context
  const action = chapter.action as ActionBody
  const params = actionTextParams(context, action)
  const version = versionOfAction(context)
  const others = action.do === 'cancelDeployment' ? memberChapters(chapter, context.cursor).length : 0
  if (others > 0) return phrases.tUnchecked('do.rollBack.shared', { ...params, count: others })
  if (isRollback(version)) return phrases.tUnchecked('do.rollBack', params)
  if (action.do === 'updateApp' && version) return updateText(context, version, params, isBrief)
  if (action.do === 'scaleApp' && chapter.workload) {
    const before = countsAt(chapter.workload, chapter.firstOrdinal)?.wanted
    if (before !== undefined && before !== params['count'])
      return phrases.tUnchecked('do.scaleApp.from', { ...params, before })
  }
  const app = isBrief && actsOn(action, 'task') && !action.impossible && phrases.appOf(chapter.events[0]?.task)
  const named = app ? { ...params, task: phrases.t('anInstanceOf', { name: app }) } : params
  const text = phrases.capitalize(phrases.tUnchecked(variantTextKey(context, action) ?? `do.${action.do}`, named))
  const option = killOptionOf(chapter)
  return option ? phrases.t(`do.kill.${option}`, { kill: text }) : text
}

/** Marathon's option for the kill that began a chapter: a key of the action, or a parameter of its request. */
function killOptionOf({ action, workload }: ChapterLog): 'wipe' | 'scale' | undefined {
  if (action?.do !== 'killTask' || workload?.kind !== 'app') return undefined
  return (['wipe', 'scale'] as const).find((key) => action[key] === true || fieldOf(action['query'], key) === 'true')
}

/** "Update /web: mem 128 → 256", or in brief "Update /web: mem and 3 more changed" and "Upgrade /web". */
function updateText(context: OverviewContext, version: Version, params: Params, isBrief: boolean): string {
  const { phrases } = context
  const [first, ...others] = updatedFields(context, version)
  if (!first) return phrases.tUnchecked('do.updateApp', params)
  const failure = phrases.words.hidesCauses || rescalingOf(context, version) ? undefined : simulatedFailureOf(version)
  if (failure) return phrases.tUnchecked(`do.updateApp.${failure}`, params)
  if (isBrief && isUpgrade(version) && !rescalingOf(context, version)) return phrases.tUnchecked('do.upgrade', params)
  const changes = changesText(context, version)
  return isBrief && others.length > 0 && changes.length > MAX_CHANGES_LENGTH
    ? phrases.tUnchecked('do.updateApp.many', { ...params, first: first.name, count: others.length })
    : phrases.tUnchecked('do.updateApp.changes', { ...params, changes })
}

/** The app version that the action has created, if it has done so by the playback position (`cursor`). */
function versionOfAction({ cursor, chapter }: OverviewContext) {
  // We look only at the trace records before the app's next chapter, because later versions stem from other requests.
  const lastOwnOrdinal = chapter.next ? chapter.next.firstOrdinal - 1 : Infinity
  return versionCreatedBy(chapter, Math.min(cursor, lastOwnOrdinal))
}

/** The key of the text for a variant of an action; null if the action's plain text applies. */
function variantTextKey({ scan, chapter, cursor }: OverviewContext, action: ActionBody) {
  switch (action.do) {
    case 'restartAgent': {
      if (action['newId']) return 'do.restartAgent.new'
      const first = { ordinal: chapter.firstOrdinal, agent: String(action['agent']) }
      const restarts = [first, ...eventsUntil(chapter.joinedActions, cursor)]
      const wasOff = ({ agent, ordinal }: typeof first): boolean =>
        stepAt(scan.history.component(agent)?.steps ?? [], ordinal)?.down === 'powerOff'
      if (!action['rebooted'] && !restarts.every(wasOff)) return null
      // An agent that comes back from a reboot with other resources gets a new id too.
      const isResized = restarts.every(({ ordinal }) => changesAgentResources(scan.history, scan.scenario, ordinal))
      return isResized ? 'do.restartAgent.new' : 'do.restartAgent.rebooted'
    }
    case 'crashAgent':
    case 'cutLink':
    case 'healLink':
      return chapter.subjectsAt(cursor).length > 1 ? (`do.${action.do}.hosts` as const) : null
    case 'cancelDeployment':
      return action['force'] ? null : 'do.rollBack'
    case 'setHealth':
      return action['healthy'] ? 'do.setHealth.yes' : null
    case 'restartScheduler':
      if (!action['takeover']) return action['forgets'] ? 'do.restartScheduler.empty' : null
      // Without the stored framework id, the second scheduler registers as another framework, and takes over nothing.
      return action['forgets'] ? 'do.restartScheduler.forgets' : 'do.restartScheduler.yes'
    case 'killTask': {
      // An HTTP request (it has a `method`) can kill all tasks of an app. `task` is then the app's path.
      const targetsWholeApp = action['method'] !== undefined && String(action['task']).startsWith('/')
      return targetsWholeApp ? 'do.killTasks' : null
    }
    case 'crashExecutor': {
      const [crashEvent] = chapter.events
      return crashEvent?.task ? null : 'do.crashExecutor.idle' // The executor has no task by which to name it.
    }
    default:
      return null
  }
}

/** Empty for an action that has no text for its row. */
export function actionRowLabel(context: OverviewContext): string {
  const action = context.chapter.action as ActionBody
  const hosts = context.chapter.subjectsAt(context.cursor).length
  const params = { ...actionTextParams(context, action), ...(hosts > 1 && { count: hosts }) }
  const version = versionOfAction(context)
  // "run version 2 of /web". An app's restart creates a version too, but its definition is the same as before.
  if (version && version.cause !== 'restart')
    return context.phrases.tUnchecked('row.do.version', { ...params, number: version.number })
  if (action.do === 'scaleApp' && action['instances'] === 0)
    return context.phrases.tUnchecked('row.scaleToZero', params)
  if (killsHost(action)) return context.phrases.t('row.do.powerOff', { count: hosts })
  // All crashes share one text ("the process dies"), and so do all cuts of links and all restarts of components.
  const { fault } = TRAITS[action.do]
  if (fault === 'crash' || fault === 'cut') return context.phrases.tOrEmpty(`row.do.${fault}`, params)
  return context.phrases.tOrEmpty(`row.do.${COMPONENT_RESTARTS.has(action.do) ? 'restart' : action.do}`, params)
}

/** What the diagram draws for an action without `actionRowLabel`, whose full label repeats the chapter's line. */
export function drawnActionLabel(context: OverviewContext, params: Params): string {
  const action = context.chapter.action as ActionBody
  const drawn = (key: string): string => context.phrases.tOrEmpty(`drawn.${key.slice('do.'.length)}`, params)
  if (actsOn(action, 'message')) return context.phrases.t('drawn.messageFault')
  return drawn(variantTextKey(context, action) ?? '') || drawn(`do.${action.do}`)
}

interface SubmissionOptions {
  readonly hasAmounts?: boolean
  /** The id of a recurring job: only its task that has just arrived is described. */
  readonly arrivedJob?: string | undefined
}

/** What a submitted batch job, app or process (an app of Tencent's scheduler BCS) asks for; null for other chapters. */
export function submissionText(
  context: OverviewContext,
  { hasAmounts = true, arrivedJob }: SubmissionOptions = {},
): string | null {
  const { phrases } = context
  const { action, workload, kind } = context.chapter
  const textOf = (name: string, count: number, cpus: number, mem: number): string =>
    hasAmounts ? demandText(context, name, count, cpus, mem) : timesText(name, count)
  const arrived = workload?.jobParts.find(({ spec }) => spec.id === arrivedJob)?.spec
  if (arrived) return textOf(arrived.id, 1, arrived.cpus, arrived.mem)
  if (workload?.kind === 'job')
    return phrases.truncatedList(
      workload.jobParts.map(({ spec }) => {
        const intervalMs = arrivalIntervalMs(spec)
        if (intervalMs === null) return textOf(spec.id, spec.count ?? 1, spec.cpus, spec.mem)
        const name = phrases.t('asked.every', { name: spec.id, time: phrases.duration(intervalMs) })
        return textOf(name, 1, spec.cpus, spec.mem)
      }),
    )
  if (!action || !workload || kind !== 'launch') return null
  if (workload.kind === 'process') {
    const count = Number(fieldInAnyCase(action['process'], 'spec', 'instance') ?? 1)
    return timesText(phrases.nameOf(workload), count)
  }
  const [count, cpus, mem] = (['instances', 'cpus', 'mem'] as const).map(
    (key) => fieldOf(action['app'], key) ?? MARATHON_DEFAULTS[key],
  )
  const isValid =
    typeof count === 'number' && typeof cpus === 'number' && typeof mem === 'number' && Math.min(count, cpus, mem) >= 0
  return isValid ? textOf(phrases.nameOf(workload), count, cpus, mem) : phrases.nameOf(workload)
}

const timesText = (name: string, count: number): string => (count === 1 ? name : `${name} × ${count}`)

function demandText({ phrases }: OverviewContext, name: string, count: number, cpus: number, mem: number): string {
  const amount = cpusAndMemoryText(phrases.words, cpus, mem)
  return count === 1 ? phrases.t('asked.one', { name, amount }) : phrases.t('asked.many', { name, count, amount })
}

/** The remark about a chapter's action, if it holds for all its hosts. */
export function chapterRemark({ scan, phrases, chapter, cursor }: OverviewContext): string {
  const remark = actionRemark(scan, phrases, chapter.firstOrdinal)
  const others = eventsUntil(chapter.joinedActions, cursor)
  return others.every(({ ordinal }) => actionRemark(scan, phrases, ordinal) === remark) ? remark : ''
}
