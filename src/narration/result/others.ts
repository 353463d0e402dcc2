/** The part of a result about everything but its headline: the other apps, and what else is still broken. */
import { partitionPoint } from '#base/search.ts'
import { groups, sort } from 'd3'
import { reportedLossCandidates } from '#facts/history/causes.ts'
import { straysOf } from '#facts/history/damage.ts'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances, serviceAt } from '#facts/history/service.ts'
import { failureAt, isApp, stepAt, tasksUntil, workloadOwner, workloadsUntil } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS, STUCK_MS } from '#facts/history/thresholds.ts'
import type { HistoryEvent, Workload } from '#facts/history/types.ts'
import { waitPeriodsUntil } from '#facts/history/waitPeriods.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { type Phrases, roundedTime } from '../text/phrases.ts'
import { isFault } from '../chapters/facts.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { blameOf, isOwnTrouble } from './attribution.ts'
import { type Change, momentBefore } from './change.ts'
import type { Context, Lead } from './context.ts'
import { appsWithStrays, blameOfSurplus, duplicatesIn, servingStrays } from './duplicates.ts'
import { beganAllOutages, type Impact, impactsSince, isDestroyed, jointImpact, rankOf } from './impacts.ts'
import { impactLineText } from './impactText.ts'
import { interruptedLines, isHit } from './interrupted.ts'
import { groupedByCause, keyOf, lineOf, onePerApp } from './lineGroups.ts'
import { isBlocked } from './period.ts'
import type { Blame, Result, ResultLine } from './types.ts'

const MAX_LINES = 5

/** Whether an app has the instances that it should have, in fact and in the master's view. */
function isComplete({ ordinal }: TraceMoment, workload: Workload): boolean {
  return (
    !lacksInstances(workload, ordinal) &&
    serviceAt(workload, ordinal) === (stepAt(workload.counts, ordinal)?.wanted ?? 0)
  )
}

/** A crash loop has the causes of its last failure. If those are unknown, it dates from its version. */
function blameOfFailures({ now, period }: Context, workload: Workload): Blame {
  const fromMs = stepAt(workload.versions, now.ordinal)?.atMs ?? 0
  for (const task of tasksUntil(workload, now.ordinal).toReversed()) {
    const step = failureAt(task, now.ordinal)
    if (step && !['lost', 'sibling'].includes(step.end.cause))
      return blameOf(period, [{ fromMs, candidates: reportedLossCandidates(now, task, step.ordinal) }])
  }
  return blameOf(period, [{ fromMs, candidates: [] }])
}

/** For an app without a shortfall that has waited long for more instances, or has more than it should. */
function troubleLine(context: Context, workload: Workload): ResultLine | null {
  const { phrases, now, change } = context
  const { wanted = 0, running = 0, old = 0, deploying = false } = stepAt(workload.counts, now.ordinal) ?? {}
  const params = { count: serviceAt(workload, now.ordinal), wanted }
  if (wanted > 0 && params.count > wanted && !deploying)
    return lineOf(phrases, workload, phrases.t('other.surplus', params), true, blameOfSurplus(context, workload))
  // An app that does not stop has at least two causes: the request, and whatever holds up its kill.
  const sinceMs = stepAt(workload.service, now.ordinal)?.atMs ?? now.at
  if (wanted === 0 && params.count > 0 && now.at - sinceMs > STUCK_MS)
    return lineOf(phrases, workload, phrases.t('other.surplus', params), true, { isInherited: true })
  if (workload.tasks.length > wanted && keepsFailing(now, workload)) {
    const hasFinished =
      appAt(now.trace, workload.framework, workload.id, now.ordinal)?.point.failures?.kind === 'finished'
    const text = phrases.t(hasFinished ? 'other.finishing' : 'other.failing')
    return lineOf(phrases, workload, text, true, blameOfFailures(context, workload))
  }
  const isUpgrading = old > 0 && running < wanted && params.count >= wanted
  const wait = params.count < wanted || isUpgrading ? waitPeriodsUntil(now, workload).at(-1) : undefined
  const isStopped = context.launches.some((launch) => launch.workload === workload && isHit(context, launch))
  return wait?.open && (wait.toMs - wait.fromMs > NORMAL_WAIT_MS || isBlocked(now, workload))
    ? lineOf(phrases, workload, phrases.t(isUpgrading ? 'other.upgradeWaits' : 'other.waits', params), true, {
        isInherited: wait.fromMs < change.atMs && !isStopped,
      })
    : null
}

function untimedOf({ phrases, now }: Context, impact: Impact): ResultLine['untimed'] {
  const { severity, downMs } = impact
  if (severity === 'isShort' && downMs === 0) return undefined
  const isPast = severity === 'wasDown' || severity === 'wasShort'
  const text = isPast ? phrases.t(`untimed.${severity}`) : impactLineText(phrases, { ...impact, downMs: 0 }, now)
  return { text, rank: rankOf(impact) }
}

/** `other` is the app's second impact, if it has both an own and an inherited one. */
function impactLine(context: Context, impact: Impact, other: Impact | undefined, lead: Lead): ResultLine {
  const { phrases, now } = context
  const { workload, severity, isOpen, affected, isInherited, losses, shortMs } = impact
  const isOvercome = !isOpen && !isInherited && !losses.every((loss) => isOwnTrouble(context.period, loss))
  // Whether the change has helped an app beside the headline's is less certain than what began its loss.
  const origin = isOvercome ? blameOf(context.period, losses) : null
  const blame = origin?.cause ? origin : impact
  const withText = (text: string): ResultLine => ({
    ...lineOf(phrases, workload, text, isOpen, blame),
    affected,
    isOvercome,
  })
  const joint = other && !isInherited && !isOvercome ? jointImpact(impact, other, now) : null
  const timed = (shown: Impact, text = impactLineText(phrases, shown, now)): ResultLine => ({
    ...withText(text),
    untimed: untimedOf(context, shown),
    jointText: joint ? impactLineText(phrases, joint, now) : undefined,
  })
  // An app's count is given once: in the headline, or else with the result's own loss.
  if (isOpen && other?.isOpen && (isInherited || other === lead.impact))
    return withText(phrases.t('other.lacks', { count: losses.filter(({ open }) => open).length }))
  const wasShortAlready = other?.losses.some(({ open, fromMs }) => open && fromMs < impact.fromMs)
  if (severity === 'wasShort' && !isInherited && wasShortAlready && other !== lead.impact)
    return timed(impact, phrases.t('other.evenFewer', { short: roundedTime(phrases, shortMs) }))
  // A past outage is given once too, with the cause that took the last instance.
  if (other && !(isOpen && other.isOpen) && beganAllOutages(other, impact, now))
    return timed({ ...impact, downMs: 0, severity: isOpen ? 'isShort' : 'wasShort' })
  // A stuck upgrade matters more than a shortfall that is over, unless the headline has named it already.
  const isUpgrading = (stepAt(workload.counts, now.ordinal)?.old ?? 0) > 0 && workload !== lead.subject
  const upgradeLine = isUpgrading && !isOpen && !other?.isOpen && !isInherited ? troubleLine(context, workload) : null
  return upgradeLine && !upgradeLine.isInherited ? { ...upgradeLine, affected } : timed(impact)
}

/** For an app that is fully served, but partly by instances that the master has given up. */
function strayLine(context: Context, app: Workload): ResultLine | null {
  const { phrases, now } = context
  const { wanted = 0, old = 0 } = stepAt(app.counts, now.ordinal) ?? {}
  const count = serviceAt(app, now.ordinal)
  if (count < wanted || wanted === 0 || (old > 0 && count === wanted)) return null
  const params = { count, wanted, unreachable: servingStrays(now, app).length }
  // An upgrade adds instances of its own, so the surplus has no single cause.
  if (old > 0) return lineOf(phrases, app, phrases.t('other.surplusInUpgrade', params), true, { isInherited: true })
  // A replacement adds no surplus if another instance has died since.
  const since = straysOf(now, app).find(({ open }) => open)?.step.ordinal ?? 0
  const mayBeReplaced = tasksUntil(app, now.ordinal).some(
    ({ acceptOrdinal, launch }) => acceptOrdinal > since && stepAt(launch.service, now.ordinal),
  )
  const text = phrases.t(
    count > wanted ? 'other.surplus' : mayBeReplaced ? 'other.unreachable' : 'other.unreplaced',
    params,
  )
  return lineOf(phrases, app, text, true, blameOfSurplus(context, app))
}

/** What there is to say about each app that has lost instances or had too many, the worst first. */
function affectedLines(context: Context, apps: readonly Workload[], impacts: readonly Impact[], lead: Lead) {
  const { phrases, now } = context
  const otherOf = (impact: Impact) => impacts.find((one) => one.workload === impact.workload && one !== impact)
  const linesOf = (...severities: Impact['severity'][]) =>
    impacts
      .filter((impact) => severities.includes(impact.severity) && impact !== lead.impact)
      .map((impact) => impactLine(context, impact, otherOf(impact), lead))
  // The headline of an outage does not give its app's duplicates, and any other lead gives only those of its own cause.
  const isInHeadline = (app: Workload, { isInherited }: Blame): boolean =>
    app === lead.subject && !lead.affected && isInherited === lead.isInherited
  const present = apps.filter((app) => !isDestroyed(app, now.ordinal))
  const allDuplicates = duplicatesIn(context, apps)
  const stillDuplicated = allDuplicates.flatMap(({ app, isOpen }) => (isOpen ? app : []))
  const strays = [...new Set([...appsWithStrays(now, present), ...stillDuplicated])].flatMap((app) => {
    const line = strayLine(context, app)
    return line && !isInHeadline(app, line) ? line : []
  })
  const duplicates = allDuplicates.flatMap(({ app, isOpen, count, strayCount, measure, ...blame }) => {
    const time = roundedTime(phrases, measure.ms)
    const kind = measure.expected === 0 ? 'outlived' : count < strayCount ? 'someHadDuplicates' : 'hadDuplicates'
    const text = phrases.t(`other.${kind}`, { count, total: strayCount, time })
    const lasts = isOpen && serviceAt(app, now.ordinal) >= (stepAt(app.counts, now.ordinal)?.wanted ?? 0)
    if (lasts || (isInHeadline(app, blame) && lead.measure?.()?.kind === 'surplus')) return []
    return {
      ...lineOf(phrases, app, text, false, blame),
      untimed: { text: phrases.t('untimed.duplicates'), rank: Infinity },
    }
  })
  return [...linesOf('isDown', 'isShort'), ...strays, ...linesOf('wasDown'), ...duplicates, ...linesOf('wasShort')]
}

/** Whether an app has waited for an instance since the change, or any framework has lost a task. */
function hasWaitOrLoss({ scan, now, change }: Context): boolean {
  const { events } = scan.history
  const countUntil = (ordinal: number): number =>
    partitionPoint(0, events.length, (k) => (events[k] as HistoryEvent).step.ordinal <= ordinal)
  return events.slice(countUntil(change.ordinal - 1), countUntil(now.ordinal)).some((event) => {
    if (event.kind === 'counts') return isApp(event.workload) && event.step.running < event.step.wanted
    if (event.kind !== 'task') return false
    const { step } = event
    return step.state === 'ended' ? !step.end.planned : step.state === 'unreachable' || step.discrepancy === 'dead'
  })
}

/** Says that a fault has done no harm, or that a repair has left none. Otherwise empty. */
function allClearText(context: Context, apps: readonly Workload[], lead: Lead): string {
  const { phrases, now, change } = context
  const serving = apps.filter((app) => serviceAt(app, now.ordinal) > 0)
  if (serving.length === 0 || context.launches.some((launch) => isHit(context, launch))) return ''
  const areComplete = apps.every((app) => isComplete(now, app))
  if (!change.actions.some(isFault)) {
    const isRepair = lead.subject === null && change.actions.some(({ kind }) => kind === 'recovery')
    const isOver = isRepair && areComplete && standingOutageTexts(phrases, now, change).length === 0
    return isOver ? phrases.t('other.allWell') : ''
  }
  const before = momentBefore(now, change)
  const established = serving.filter((app) => serviceAt(app, before.ordinal) > 0 && isComplete(before, app))
  // An outage of another cause has no line once it is over, but it did happen.
  if (impactsSince(now, change.atMs).length > 0 || established.length === 0) return ''
  const isUnaffected = areComplete && apps.every((app) => isComplete(before, app)) && !hasWaitOrLoss(context)
  return phrases.t(isUnaffected ? 'other.noneAffected' : 'other.noneInterrupted')
}

export function otherApps(context: Context, impacts: readonly Impact[], lead: Lead): Pick<Result, 'groups' | 'rest'> {
  const { phrases, now, scan } = context
  const apps = workloadsUntil(scan.history, now.ordinal).filter(isApp)
  const affected = sort(affectedLines(context, apps, impacts, lead), ({ isInherited }) => Boolean(isInherited))
  const cut = (lines: readonly ResultLine[], kind: 'Affected' | 'InTrouble' | 'Running' | 'Submitted') => {
    const shown = lines.slice(0, MAX_LINES)
    const named = [...shown.map(keyOf), lead.owner && ownerKey(lead.owner)]
    const count = new Set(lines.map(keyOf).filter((key) => !named.includes(key))).size
    return { groups: groupedByCause(context, shown), rest: count > 0 ? phrases.t(`other.more${kind}`, { count }) : '' }
  }
  if (new Set(affected.map(keyOf)).size > MAX_LINES) return cut(onePerApp(context, affected), 'Affected')

  const troubled = apps.flatMap((app) => (app !== lead.subject && troubleLine(context, app)) || [])
  // An app whose only line is about the past still needs one about its present trouble.
  const isCovered = (line: ResultLine): boolean =>
    affected.some(
      (one) =>
        keyOf(one) === keyOf(line) &&
        (one.isTrouble || (!one.isInherited === !line.isInherited && one.cause?.atMs === line.cause?.atMs)),
    )
  const further = groups([...troubled, ...(lead.peers ?? []), ...interruptedLines(context, lead)], keyOf).flatMap(
    ([, [first]]) => first ?? [],
  )
  const lines = onePerApp(context, [...affected, ...further.filter((line) => !isCovered(line))])
  if (lines.length <= MAX_LINES)
    return { groups: groupedByCause(context, lines), rest: allClearText(context, apps, lead) }
  const inTrouble = lines.filter(({ isTrouble }, k) => isTrouble || k < MAX_LINES)
  if (inTrouble.length > MAX_LINES) return cut(inTrouble, 'InTrouble')
  const serving = new Set(apps.flatMap((app) => (serviceAt(app, now.ordinal) > 0 ? ownerKey(workloadOwner(app)) : [])))
  return cut(lines, lines.slice(MAX_LINES).every((line) => serving.has(keyOf(line))) ? 'Running' : 'Submitted')
}

/**
 * A crash of the master or of the apps' scheduler before the change that still lasts, and keeps any repair from working.
 * It is left out if the `quoted` chapter already names it as the cause of its wait.
 */
export function standingOutageTexts(
  phrases: Phrases,
  now: TraceMoment,
  change: Change,
  quoted?: Chapter,
): readonly string[] {
  if (phrases.words.hidesCauses) return []
  const history = historyOf(now)
  const cause = quoted?.outcome === 'waiting' ? quoted.why : null
  const named = cause === 'MasterGone' ? 'master' : cause === 'SchedulerGone' && quoted?.owner?.framework
  const isStillDown = (id: string): boolean => {
    if (id === named) return false
    const steps = history.component(id)?.steps ?? []
    const hasCrashed = (ordinal: number): boolean => stepAt(steps, ordinal)?.down === 'crash'
    return (
      hasCrashed(change.ordinal - 1) && hasCrashed(now.ordinal) && !change.actions.some(({ subject }) => subject === id)
    )
  }
  const schedulers = now.scenario.frameworks.filter(
    ({ id, kind }) => (kind === 'marathon' || kind === 'bcs') && isStillDown(id),
  )
  return [
    ...(isStillDown('master') ? [phrases.t('still.master')] : []),
    ...schedulers.map(({ id }) => phrases.t('still.scheduler', { scheduler: phrases.framework(id) })),
  ]
}
