/** Finds the change that a result is about, and says what it was: "After agent-1 lost power". */
import { losesMessage } from '#model/actions/traits.ts'
import { isRecurring } from '#model/scenario/arrivals.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { isRollback } from '#facts/history/changes.ts'
import { eventsUntil, IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { RecordStamp, UserAction } from '#facts/history/types.ts'
import { SAME_CHANGE_MS, submitsApps } from '../pauses/outcome.ts'
import { unique } from '#base/collections.ts'
import { isFault, memberChapters, versionCreatedBy } from '../chapters/facts.ts'
import { actionTextParams } from '../chapters/lines/actionParams.ts'
import { actionText } from '../chapters/lines/actionText.ts'
import type { Phrases } from '../text/phrases.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { ChapterLog } from '../chapters/scan/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** Frameworks that start earlier are a part of the cluster's start. */
const MIN_LATE_START_MS = 5000
/** More actions than this are counted instead of named. */
const MAX_NAMED_ACTIONS = 3

export interface Change extends RecordStamp {
  /** The chapters of the actions at that time. Empty for the start of the run or of frameworks. */
  readonly actions: readonly ChapterLog[]
  readonly frameworks: readonly string[]
}

/** The start of a framework with only recurring jobs does not take the place of an action. */
const isBackground = (spec: FrameworkSpec): boolean =>
  spec.kind === 'batch' && spec.tasks.length > 0 && spec.tasks.every(isRecurring)

/** The record of the scheduler's error response to a chapter's request, if there is one up to a record. */
export const refusalOf = ({ events }: ChapterLog, cursor: number): number | undefined =>
  eventsUntil(events, cursor).find(({ kind }) => kind === 'refusal')?.ordinal

/** A request that a deployment has locked out changes nothing. After a few seconds, the deployment is the news again. */
export function isOldConflict(scan: Scan, chapter: ChapterLog, cursor: number): boolean {
  const refusal = chapter.kind === 'launch' ? undefined : refusalOf(chapter, cursor)
  if (refusal === undefined || scan.trace.nameAt(refusal) !== '409') return false
  return scan.timeOf(cursor) - scan.timeOf(refusal) >= LASTING_MS
}

export function lastChangeAt(scan: Scan, ordinal: number): Change {
  const { chapters, scenario, trace } = scan
  const isAction = (chapter: ChapterLog): boolean =>
    chapter.action !== null && chapter.origin === 'action' && chapter.visibleFromOrdinal <= ordinal
  const lastAction = chapters.findLast((chapter) => isAction(chapter) && !isOldConflict(scan, chapter, ordinal))
  const actionMs = lastAction ? scan.timeOf(lastAction.firstOrdinal) : 0
  const late = scenario.frameworks.filter(
    (one) =>
      one.startAtMs > Math.max(actionMs, MIN_LATE_START_MS) &&
      one.startAtMs <= scan.timeOf(ordinal) &&
      !(lastAction && isBackground(one)),
  )
  const lastMs = late.reduce((last, { startAtMs }) => Math.max(last, startAtMs), actionMs)
  const slackMs = ({ kind }: ChapterLog): number =>
    kind === 'recovery' && lastAction?.kind === 'fault' ? 0 : SAME_CHANGE_MS
  const actions = chapters.filter(
    (chapter) =>
      isAction(chapter) &&
      scan.timeOf(chapter.firstOrdinal) >= lastMs - slackMs(chapter) &&
      !isOldConflict(scan, chapter, ordinal),
  )
  const firstOrdinal = actions[0]?.firstOrdinal ?? trace.ordinalAt(lastMs - 1) + 1
  return {
    ordinal: firstOrdinal,
    atMs: actions[0] ? scan.timeOf(firstOrdinal) : lastMs,
    actions,
    frameworks: late.filter(({ startAtMs }) => startAtMs === lastMs).map(({ id }) => id),
  }
}

export const isPartOf = ({ ordinal, atMs }: Change, action: RecordStamp): boolean =>
  action.ordinal >= ordinal && action.atMs <= atMs + SAME_CHANGE_MS

/** The whole change that an action belongs to. */
export const changeOf = (scan: Scan, { atMs }: RecordStamp): Change => lastChangeAt(scan, scan.trace.ordinalAt(atMs))

export function momentBefore({ trace, scenario }: TraceMoment, { ordinal, atMs }: RecordStamp): TraceMoment {
  return { trace, scenario, ordinal: ordinal - 1, at: atMs }
}

/** Whether an action is to lose a message that has not been sent yet. */
export const awaitsMessage = ({ action, events }: ChapterLog, cursor: number): boolean =>
  action !== null && losesMessage(action) && !eventsUntil(events, cursor).some(({ kind }) => kind === 'lost')

/** The name of the text about an action that has taken effect; null if it has not. */
function deedOf(chapter: ChapterLog, cursor: number): string | null {
  const { action } = chapter
  if (!action || action.impossible !== undefined || refusalOf(chapter, cursor) !== undefined) return null
  if (action.do === 'cancelDeployment' && memberChapters(chapter, cursor).length > 0) return 'rollBack.shared'
  if (isRollback(versionCreatedBy(chapter, cursor))) return 'rollBack'
  if (losesMessage(action)) return awaitsMessage(chapter, cursor) ? null : 'lost'
  if (action.do === 'crashAgent' && chapter.subjectsAt(cursor).length > 1) return 'crashAgent.hosts'
  if (action.do === 'setHealth') return action['healthy'] ? 'recover' : 'sicken'
  if (action.do === 'cutLink' && action['between'] === undefined) return null
  return action.do === 'restartScheduler' && action['takeover'] === true ? null : action.do
}

/** "rack a lost power". */
export function deedText(scan: Scan, phrases: Phrases, chapter: ChapterLog, cursor: number): string {
  if (!chapter.action) return ''
  const context = { scan, phrases, chapter, cursor, events: eventsUntil(chapter.events, cursor) }
  const deed = phrases.tOrEmpty(`done.${deedOf(chapter, cursor)}`, actionTextParams(context, chapter.action))
  return deed || phrases.t('done.other', { action: actionText(context) })
}

/** The same fault on several hosts at once, such as a rack, has one chapter. */
export const chapterOfAction = (scan: Scan, { ordinal }: UserAction): ChapterLog | undefined =>
  scan.causes.chaptersByActionOrRequest.get(ordinal)

/** Names an earlier action: "Since rack a lost power". Empty in an exercise, which hides what was done. */
export function causeLabel(
  { scan, phrases, now }: { readonly scan: Scan; readonly phrases: Phrases; readonly now: TraceMoment },
  cause: UserAction,
  when: 'after' | 'since',
): string {
  const chapter = chapterOfAction(scan, cause)
  if (!chapter || phrases.words.hidesCauses) return ''
  // Seen from after its rollback, an update would be named as that rollback.
  const soonAfter = chapter.workload ? scan.trace.ordinalAt(cause.atMs + IN_FLIGHT_MS) : Infinity
  return phrases.t(`when.${when}`, { event: deedText(scan, phrases, chapter, Math.min(now.ordinal, soonAfter)) })
}

/** A chapter for each app that a change has submitted, alone or in a group, and for each refused request. */
export function submissionsOf({ actions }: Change, cursor: number): readonly ChapterLog[] {
  return withoutOverridden(actions, cursor)
    .filter(submitsApps)
    .flatMap((action) => {
      const apps = action.affectedChapters.filter(
        (one) => one.workload?.isAppOrBcsProcess && one.firstOrdinal <= cursor,
      )
      return action.workload || apps.length === 0 ? action : apps
    })
}

/** Of several scalings or updates of one app, as from a double click, only the last one counts. */
function withoutOverridden(actions: readonly ChapterLog[], cursor: number): readonly ChapterLog[] {
  const changes = actions.filter((one) => /^(?:scale|update)App$/.test(deedOf(one, cursor) ?? ''))
  const lastByApp = new Map(changes.map((one) => [one.workload, one]))
  return actions.filter((one) => !changes.includes(one) || lastByApp.get(one.workload) === one)
}

/** Empty at the start of a run, and in an exercise, which hides what was done. */
export function afterText(scan: Scan, phrases: Phrases, change: Change, cursor: number, openId: string): string {
  const { frameworks } = change
  const actions = withoutOverridden(change.actions, cursor)
  if (phrases.words.hidesCauses) return ''
  const after = (event: string): string => phrases.t('when.after', { event })
  if (frameworks.length > 0)
    return after(phrases.t('done.join', { who: phrases.namesOrCount(frameworks, 'frameworks') }))
  if (actions.length > 1 && actions.every(submitsApps))
    return after(phrases.t('done.submitApps', { count: submissionsOf(change, cursor).length }))
  const withOthers = (event: string, count: number): string =>
    count > 0 ? phrases.t('done.andMore', { after: after(event), count }) : after(event)
  const isMixedWork = actions.some(submitsApps) && actions.every(({ kind }) => kind === 'launch')
  const named = isMixedWork ? actions : actions.filter(isFault)
  const deeds = named.length > MAX_NAMED_ACTIONS ? [] : unique(named.map((one) => deedText(scan, phrases, one, cursor)))
  if (deeds.length > 1) {
    const all = deeds.reduce((first, second) => phrases.t('done.both', { first, second }))
    return withOthers(all, actions.length - deeds.length)
  }
  const lost = actions.find((one) => deedOf(one, cursor) === 'lost')
  const chapter = lost ?? actions.find(({ id }) => id === openId) ?? actions[0]
  return chapter?.action ? withOthers(deedText(scan, phrases, chapter, cursor), lost ? 0 : actions.length - 1) : ''
}
