/** The lead of a result: its headline, and the sentences and phases that belong to that. */
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { isOrdinary } from '#model/headcount.ts'
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import { extent, greatest, rollup } from 'd3'
import { beliefAt } from '#facts/history/belief.ts'
import { censusAt, headcountAt } from '#facts/history/census.ts'
import { serviceAt } from '#facts/history/service.ts'
import { IN_FLIGHT_MS, isApp, stepAt, workloadOwner } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { TaskStep, Workload } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { isFault, versionCreatedBy } from '../chapters/facts.ts'
import { recountedCaption } from '../chapters/lines/recount.ts'
import { nonEmptyTexts, type Phrases, roundedTime } from '../text/phrases.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import { believerName } from '../text/beliefText.ts'
import { countText } from '../text/censusText.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { overcomeCause } from './attribution.ts'
import { causeLabel, momentBefore } from './change.ts'
import { competitionLead } from './competition.ts'
import type { Context, Lead } from './context.ts'
import { appsWithStrays, blameOfSurplus, servingStrays } from './duplicates.ts'
import { lostGroupText } from './groupBy.ts'
import { gapsOf, type Impact, isRepaired, mainImpact } from './impacts.ts'
import { costText, impactDetail, impactHeadline, joinSentences } from './impactText.ts'
import { inheritedSurplus, originText, withInheritedRecovery } from './inherited.ts'
import { interruptedLead } from './interrupted.ts'
import { measureOfImpact, measureOfLaunch } from './measure.ts'
import { launchOfChapter, launchPhases } from './launchPhases.ts'
import { causeText, crashLoopHeadline, faultRule, impactNotes, leaderlessText, waitText } from './notes.ts'
import { isWaiting, phasesOfGaps } from './phases.ts'
import { stayedUpLead } from './stayedUp.ts'
import { killsLead, submissionsLead } from './submissions.ts'
import { isStuck, olderCauseOfDeparture, stuckAppOf, stuckUpgradeOf, workloadOfChapter } from './subject.ts'

const MANY_FRAMEWORKS = 10

function repairHeadline({ now, phrases, change }: Context, { workload, downMs }: Impact): string {
  const before = momentBefore(now, change)
  const wasDown = serviceAt(workload, before.ordinal) === 0 || (downMs > 0 && keepsFailing(before, workload))
  if (wasDown) return phrases.t('impact.repaired', { name: phrases.nameOf(workload) })
  const { instances: count = 0, wanted = 0 } = stepAt(workload.service, now.ordinal) ?? {}
  return phrases.t(count < wanted ? 'impact.partlyBack' : 'impact.complete', {
    name: phrases.nameOf(workload),
    count,
    wanted,
  })
}

function impactLead(context: Context, impact: Impact, open: Chapter): Lead {
  const { now, scan, overview, phrases, change, period } = context
  const { workload, affected, isOpen, severity } = impact
  const hasWorked = isRepaired(impact, now, period)
  // The change may have ended only some of the older losses.
  const isOwnOrNamed = impact.isInherited || impact.losses.some(({ open, fromMs }) => open && fromMs >= change.atMs)
  const overcome = isOpen && isOwnOrNamed ? undefined : overcomeCause(now, period, impact.losses)
  // A loss with several candidates is not "still" there if it began after the change.
  const isUncertain = impact.isInherited && !impact.cause && impact.losses.every(({ fromMs }) => fromMs >= change.atMs)
  const stated = isUncertain ? { ...impact, isInherited: false } : impact
  const lead: Lead = {
    headline: hasWorked ? repairHeadline(context, impact) : impactHeadline(phrases, stated, now),
    subject: workload,
    impact,
    isInherited: impact.isInherited,
    cause: impact.cause ?? overcome,
    affected,
    isTrouble: !hasWorked && severity !== 'wasShort',
    owner: workloadOwner(workload),
    waiting: isOpen ? { app: workload.id, scheduler: workload.framework } : null,
    detail: () =>
      joinSentences(phrases, [
        originText(context, workload, overcome),
        impactDetail(context, impact, hasWorked),
        isUncertain && !phrases.words.hidesCauses && phrases.t('impact.uncertain'),
      ]),
    phases: () => phasesOfGaps(now, workload, gapsOf(impact, now)),
    measure: () => measureOfImpact(impact, now),
    notes: () => impactNotes(context, impact),
  }
  const loop = !hasWorked && crashLoopHeadline(context, workload)
  if (loop)
    return {
      ...lead,
      headline: loop,
      isTrouble: true,
      detail: () => joinSentences(phrases, [severity !== 'wasShort' && phrases.sentence(lead.headline), lead.detail()]),
      notes: () => lead.notes().filter((note) => note !== phrases.sentence(loop)),
    }
  const isUpgrade = change.actions.some(
    (chapter) => chapter.workload?.history === workload && versionCreatedBy(chapter, now.ordinal),
  )
  const isUpgraded = isUpgrade && open.outcome === 'running' && workloadOfChapter(scan, open) === workload
  if (!isUpgraded || hasWorked || severity !== 'wasShort') return lead
  return {
    ...lead,
    headline: overview.captionAt(open.id, now.ordinal).headline,
    detail: () => joinSentences(phrases, [phrases.sentence(lead.headline), costText(phrases, impact, now)]),
    notes: () => (phrases.words.hidesCauses || workload.kind === 'process' ? [] : [phrases.t('cause.capacity')]),
  }
}

/** For an app that was stopped, but whose process has outlived its task. */
function orphanTexts(phrases: Phrases, workload: Workload, { ordinal, at }: TraceMoment) {
  const lastSteps = workload.tasks.flatMap(({ steps }) => stepAt(steps, ordinal) ?? [])
  const isGivenUp = ({ state, atMs }: TaskStep): boolean =>
    (state === 'ended' || state === 'unreachable') && at - atMs > IN_FLIGHT_MS
  if (!isApp(workload) || !lastSteps.every(isGivenUp)) return null
  return { headline: phrases.t('impact.orphan', { name: phrases.nameOf(workload) }), detail: null, verdict: undefined }
}

/** For an app that has lost instances only in the master's view: they serve on behind a cut link. */
function givenUpTexts(context: Context, { id }: Chapter) {
  const { now, scan, phrases } = context
  const workload = scan.chaptersById.get(id)?.workload?.history
  if (!workload || phrases.words.hidesCauses) return null
  const { wanted = 0, old = 0 } = stepAt(workload.counts, now.ordinal) ?? {}
  const count = serviceAt(workload, now.ordinal)
  if (old > 0 || count < wanted || count === 0) return null
  if (wanted === 0) return orphanTexts(phrases, workload, now)
  const strays = servingStrays(now, workload)
  if (strays.length === 0 || blameOfSurplus(context, workload).isInherited) return null
  const belief = beliefAt(now, workload)
  const who = belief && belief.count < count ? believerName(phrases.words, belief.holder, belief.framework) : ''
  if (!who && count === wanted) return null
  const where = { count: strays.length, agents: phrases.agents(strays.map(({ agent }) => agent)), who }
  return {
    headline: phrases.t(count > wanted ? 'impact.doubled' : 'impact.unseen', {
      name: phrases.nameOf(workload),
      count,
      wanted,
      who,
    }),
    verdict:
      count > wanted ? ({ kind: 'duplicates', count: count - wanted } as const) : ({ kind: 'unreported' } as const),
    detail: joinSentences(phrases, [
      count === wanted && count > strays.length && phrases.t('impact.allServe', { count, wanted }),
      phrases.t(who ? 'impact.givenUp' : 'impact.outOfReach', where),
    ]),
  }
}

/** For an app that waits for only some of its instances. If any is dead, old or cut off, its caption gives the count. */
function partlyRunningText({ now, phrases }: Context, workload: Workload): string {
  if (!isApp(workload)) return ''
  const headcount = headcountAt(now, workload)
  const { serving: count, wanted: expected } = headcount
  return isOrdinary(headcount) && count > 0 && count < expected
    ? phrases.t('impact.onlyServe', { count, expected })
    : ''
}

/** "2 of 2 serving, still the old version." Empty if no instance is. */
function servingText({ now, phrases }: Context, workload: Workload): string {
  if (!isApp(workload) || serviceAt(workload, now.ordinal) === 0) return ''
  const status = { ...headcountAt(now, workload), framework: workload.framework, isBatch: false }
  return phrases.sentence(countText(phrases.words, status))
}

interface LaunchTiming {
  /** 0 if there is no launch to time. */
  readonly ms: number
  /** The end of the longest wait, if the launch had to wait for a reason. */
  readonly waitEndMs: number | null
  /** The last check that the launch had to pass. Its time counts, although the tasks were already running. */
  readonly check?: 'health' | 'readiness' | undefined
}

function launchTiming(context: Context, chapter: Chapter, phases: Lead['phases']): LaunchTiming {
  const period = launchOfChapter(context, chapter)?.period
  const ms = period ? period.toMs - period.fromMs : 0
  if (ms < LASTING_MS) return { ms, waitEndMs: null }
  if (!measureOfLaunch(phases(), chapter.toMs)) {
    const check = (['readiness', 'health'] as const).find((one) => phases().some(({ kind }) => kind === one))
    return { ms: phases().length > 0 ? ms : 0, waitEndMs: null, check }
  }
  const spans = phases().flatMap((phase) => (isWaiting(phase.kind) ? phase.spans : []))
  return { ms, waitEndMs: greatest(spans, ({ fromMs, toMs }) => toMs - fromMs)?.toMs ?? 0 }
}

/** Playback shows the headline at every frame, and the phases are costly. */
const timingsOf = memoizePerTrace(() => new WeakMap<Chapter, LaunchTiming>())

/** Adds how long the launch took, and whether it had to wait. */
function withDuration({ scan, phrases }: Context, chapter: Chapter, outcome: string, timing: LaunchTiming): string {
  const { ms, waitEndMs, check } = timing
  const root = scan.chaptersById.get(chapter.id)?.root
  if (!root || ms === 0 || phrases.words.hidesCauses) return outcome
  if (waitEndMs === null) {
    const key = check ? (`launch.headline.${check}` as const) : 'launch.headline'
    return chapter.isResultTrouble ? outcome : phrases.t(key, { outcome, time: phrases.duration(ms) })
  }
  const params = { outcome, time: roundedTime(phrases, ms) }
  const app = root.kind === 'launch' && workloadOfChapter(scan, chapter)
  const servingAt = (atMs: number): number => (app && isApp(app) ? serviceAt(app, scan.trace.ordinalAt(atMs)) : 0)
  // The instances that were serving before the longest wait ended have not had to wait for it.
  const [onTime, wanted] = [servingAt(waitEndMs - 1), servingAt(chapter.toMs)]
  return onTime > 0 && onTime < wanted
    ? phrases.t('waited.some', { ...params, count: wanted - onTime, wanted })
    : phrases.t('waited.headline', params)
}

/** For a fault on an agent that the master has since lost through an older one. */
function olderDepartureText(context: Context, { id }: Chapter): string {
  const { scan, now, period, phrases } = context
  const departure = scan.chaptersById.get(id)?.departures.find(({ firstOrdinal }) => firstOrdinal <= now.ordinal)
  const older = olderCauseOfDeparture(scan, period, departure)
  const cause = older && causeLabel(context, older, 'since')
  return cause ? phrases.t('impact.silentSince', { cause, agent: departure?.subject ?? '' }) : ''
}

function chapterLead(context: Context, chapter: Chapter): Lead {
  const { now, scan, overview, phrases } = context
  const log = scan.chaptersById.get(chapter.id)
  const recounted = log && recountedCaption({ scan, phrases, chapter: log, cursor: now.ordinal })
  const { headline, sentences, rule } = recounted ?? overview.captionAt(chapter.id, now.ordinal)
  const failures = chapter.outcome === 'failing' && sentences.length === 0 && phrases.sentence(chapter.result)
  const [first = '', ...others] = nonEmptyTexts([failures, ...sentences, rule])
  const givenUp = givenUpTexts(context, chapter)
  const troubleHeadline = givenUp?.headline ?? (recounted?.isTrouble && headline)
  const subject = chapter.outcome === 'refused' ? null : workloadOfChapter(scan, chapter)
  const phases = once(() => (subject ? launchPhases(context, chapter) : []))
  const timing = getOrAdd(timingsOf(scan.trace), chapter, () => launchTiming(context, chapter, phases))
  const waits = subject !== null && chapter.outcome === 'waiting'
  const cause = (): string =>
    (waits && lostGroupText(context, subject)) || olderDepartureText(context, chapter) || first
  return {
    verdict: givenUp?.verdict,
    headline: troubleHeadline || withDuration(context, chapter, headline, timing),
    launchMs: timing.ms,
    subject,
    affected: null,
    isTrouble: (recounted?.isTrouble ?? chapter.isResultTrouble) || givenUp !== null,
    owner: chapter.owner,
    waiting: stuckAppOf(chapter),
    detail: () =>
      givenUp?.detail ??
      joinSentences(phrases, [leaderlessText(context, chapter), waits && partlyRunningText(context, subject), cause()]),
    ...(waits && !givenUp && { briefDetail: () => servingText(context, subject) }),
    phases,
    measure: () => measureOfLaunch(phases(), chapter.toMs),
    notes: () => {
      if (givenUp?.detail) return waits ? nonEmptyTexts([waitText(context, subject)]) : faultRule(context)
      return nonEmptyTexts([...others, subject && causeText(context, subject, chapter, phases())])
    },
    ...(subject &&
      (waits || chapter.outcome === 'running') &&
      inheritedSurplus(context, subject, () => (waits ? waitText(context, subject) : ''))),
  }
}

/** Of the apps that a fault has left with instances that the master does not count, the chapter of the worst. */
function worstUndercounted(context: Context, open: Chapter): Chapter {
  const { now, scan, overview, change } = context
  if (!change.actions.some(isFault) || !workloadOfChapter(scan, open)) return open
  const recent = overview.chaptersAt(now.ordinal).filter(({ firstOrdinal }) => firstOrdinal >= change.ordinal)
  const newest = new Map(recent.map((chapter) => [workloadOfChapter(scan, chapter), chapter]))
  const apps = [...newest.keys()].flatMap((workload) => (workload && isApp(workload) ? workload : []))
  const chapters = appsWithStrays(now, apps).flatMap((app) => newest.get(app) ?? [])
  return chapters.find((chapter) => givenUpTexts(context, chapter)) ?? open
}

function largestRound({ history, trace, scenario }: Scan): readonly Grant[] {
  let largest: readonly Grant[] = []
  for (const { ordinal } of history.allocations) {
    const { grants } = trace.body(ordinal) as AllocationRecord
    if (grants.length > largest.length) largest = grants
    if (largest.length >= scenario.agents.length) break
  }
  return largest
}

/** Among very many frameworks, the fate of the last one says nothing about a run in which the user has not acted. */
function largestRoundLead({ now, scan, phrases, change }: Context): Lead | null {
  const { scenario, ordinal } = now
  if (change.actions.length > 0 || scenario.frameworks.length < MANY_FRAMEWORKS || !scan.isEndOfRun(ordinal))
    return null
  const grants = largestRound(scan)
  const [least = 0, most = 0] = extent(
    rollup(
      grants,
      ({ length }) => length,
      ({ framework }) => framework,
    ).values(),
  )
  const frameworks = new Set(grants.map(({ framework }) => framework)).size
  if (frameworks < MANY_FRAMEWORKS) return null
  const agents = phrases.t('agents', { count: new Set(grants.map(({ agent }) => agent)).size })
  return {
    headline: phrases.t('round.headline', { agents, frameworks }),
    subject: null,
    affected: null,
    isTrouble: false,
    owner: null,
    waiting: null,
    detail: () => phrases.t('round.each', { offers: least === most ? most : phrases.t('range', { least, most }) }),
    phases: () => [],
    notes: () => [phrases.t('tell.drf')],
  }
}

/** Whether the change has updated an app, whose new instances are running without having passed their checks. */
function awaitsChecksOfUpdate({ now, change }: Context, app: Workload): boolean {
  const isUpdated = change.actions.some((one) => one.workload?.history === app && versionCreatedBy(one, now.ordinal))
  return isUpdated && censusAt(now, app).some(({ state, isOld }) => state === 'unready' && !isOld)
}

export function leadOf(context: Context, impacts: readonly Impact[], open: Chapter): Lead {
  const { now, scan, overview, change, period } = context
  const impact = mainImpact(impacts, now, period)
  // The old instances of an app may have recovered, or be lost to another action, while its new version is unhealthy.
  const upgrade =
    impact &&
    (!impact.isOpen || (impact.isInherited && awaitsChecksOfUpdate(context, impact.workload))) &&
    stuckUpgradeOf(scan, overview.chaptersAt(now.ordinal), impact.workload, now.ordinal)
  if (upgrade) return chapterLead(context, upgrade)
  // A launch that the change has left stuck is trouble that lasts.
  const isLeftStuck =
    isStuck(open) &&
    change.actions.some((action) => action.kind !== 'fault' && action === scan.chaptersById.get(open.id)?.root)
  // Duplicates outrank a shortfall that is over.
  const stayedUp = !impact || impact.severity === 'wasShort' ? stayedUpLead(context) : null
  const interrupted = once(() => interruptedLead(context, (chapter) => chapterLead(context, chapter)))
  if (stayedUp && (stayedUp.measure?.() || (!impact && !interrupted()))) return stayedUp
  if (impact && (impact.isOpen || !isLeftStuck || isRepaired(impact, now, period)))
    return impactLead(context, impact, open)
  const special =
    interrupted() ??
    competitionLead(context, (chapter) => chapterLead(context, chapter)) ??
    submissionsLead(context, (chapter) => chapterLead(context, chapter)) ??
    killsLead(context, (chapter) => chapterLead(context, chapter)) ??
    largestRoundLead(context)
  if (special) return special
  const chapter = worstUndercounted(context, open)
  return withInheritedRecovery(context, impacts, chapter, chapterLead(context, chapter))
}
