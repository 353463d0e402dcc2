/** Puts the result at a cursor together. */
import { once, withLazyFields } from '#base/once.ts'
import { contestOf } from '../contest/contest.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { splitBarsOf } from '../contest/split.ts'
import { beliefAt } from '#facts/history/belief.ts'
import type { Workload } from '#facts/history/types.ts'
import { interruptedLaunches } from '../pauses/interruptedLaunch.ts'
import { hasLostAccept } from '../chapters/facts.ts'
import type { Chapter, Overview } from '../chapters/chapter.ts'
import { actionTextParams } from '../chapters/lines/actionParams.ts'
import { scanOf } from '../chapters/overview.ts'
import { nonEmptyTexts, Phrases } from '../text/phrases.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { Formats } from '../text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stretchesOf, waitCauseAt } from '#facts/waits/waits.ts'
import { appFigures } from './appFigures.ts'
import { afterText, changeOf, chapterOfAction, isPartOf } from './change.ts'
import { awaitedCheckIntervalMs } from './checkInterval.ts'
import type { Context, Lead } from './context.ts'
import { excessGuaranteeText } from './guarantees.ts'
import { endedBefore, type Impact, impactsIn } from './impacts.ts'
import { currentChapterOf, isHit, launchNotes } from './interrupted.ts'
import { leadOf } from './lead.ts'
import { briefWaitText, nextOfferOf } from './notes.ts'
import { otherApps, standingOutageTexts } from './others.ts'
import { type Period, periodAt } from './period.ts'
import type { Phase } from './phases.ts'
import { chapterBehindConflict, chapterToOpen, otherCauseOfChapter, stuckAppOf, subjectChapter } from './subject.ts'
import type { Result, ResultPhase } from './types.ts'
import { verdictOn } from './verdict.ts'

/** Beside so many lines about other apps, a full explanation would push the suggestions out of view. */
const MANY_LINES = 2

export function wordedPhase(phrases: Phrases, now: TraceMoment, subject: Result['subject'], phase: Phase): ResultPhase {
  const { kind, ms, spans, exactMs = ms } = phase
  const intervalMs = subject && awaitedCheckIntervalMs(now, subject, phase)
  const waits = subject && kind === 'dependency' ? stretchesOf(now, subject) : []
  const last = waits.findLast(
    ({ step, fromMs }) => step.why === 'DeploymentWaits' && step.facts.app && fromMs < (spans.at(-1)?.toMs ?? 0),
  )
  const label = intervalMs
    ? phrases.t('spent.nextCheck', { interval: phrases.duration(intervalMs) })
    : phrases.t(last ? 'spent.dependency.app' : `spent.${kind}`, { name: last?.step.facts.app ?? '' })
  return { kind, ms, spans, time: phrases.duration(exactMs), label, isCheckInterval: Boolean(intervalMs) }
}

/** "So far" means the whole time since the fault, so a phase beside others does not say it. */
function wordedPhases({ phrases, now }: Context, subject: Result['subject'], phases: readonly Phase[]) {
  return phases.map((phase): ResultPhase => {
    const worded = wordedPhase(phrases, now, subject, phase)
    const isPart = phase.kind === 'unnoticed' && (phases.length > 1 || phase.spans[0]?.fromMs !== now.at - phase.ms)
    return isPart ? { ...worded, label: phrases.t('spent.unnoticed.part') } : worded
  })
}

/** "After rack a lost power and restarted". Empty unless every repaired host had the same fault. */
function faultAndRepairText({ scan, phrases, now, change, period: { faults } }: Context): string {
  const [[chapter, ...others], names] = [change.actions, new Set(faults.map(({ action }) => action.do))]
  if (!chapter?.action || others.length > 0 || names.size > 1 || phrases.words.hidesCauses) return ''
  if (faults.length < chapter.subjectsAt(now.ordinal).length) return ''
  const params = actionTextParams({ scan, phrases, chapter, cursor: now.ordinal }, chapter.action)
  const event = phrases.tOrEmpty(`done.undone.${faults[0]?.action.do}`, params)
  return event && phrases.t('when.after', { event })
}

const actionsOfChange = ({ actions, change }: Period) => actions.filter((action) => isPartOf(change, action))

/** "After the master crashed". */
function changeText(context: Context, impacts: readonly Impact[], open: Chapter): string {
  const { scan, phrases, now, change, period, launches } = context
  const listsEarlierOutage =
    period.fault && impacts.some((impact) => !impact.isInherited && endedBefore(impact, change))
  // A request that a fault follows within milliseconds belongs to the same change.
  const actions = change.actions.filter((action) => !launches.some(({ root }) => root === action))
  return (
    (listsEarlierOutage && faultAndRepairText(context)) ||
    afterText(scan, phrases, { ...change, actions }, now.ordinal, open.id)
  )
}

/** If the user has acted before the result of an earlier action, that result may come first. */
function reportedPeriod(now: TraceMoment, scan: Scan, overview: Overview, shown: Chapter): Period {
  const period = periodAt(now)
  const { actions, ordinal } = period.change
  const dueAt = ({ id }: { readonly id: string }): number => overview.settledAt(id) ?? Infinity
  if (actions.length === 0 || shown.outcome === null || actions.some((one) => dueAt(one) <= now.ordinal)) return period
  const cause = otherCauseOfChapter(scan, period, shown, now.ordinal)
  const earlier = cause && chapterOfAction(scan, cause)
  return cause && earlier && dueAt(earlier) > ordinal ? periodAt(now, scan.trace.ordinalAt(cause.atMs)) : period
}

/** An app that another action has left waiting keeps its forecast and its fixes. These do not name it, so it must be alone. */
function onlyAppInTrouble(shown: Chapter, groups: Result['groups']): Result['waiting'] {
  const isAlone = groups.every(({ lines }) =>
    lines.every((line) => !line.isTrouble || line.owner.app === shown.owner?.app),
  )
  return isAlone ? stuckAppOf(shown) : null
}

function notesOf(context: Context, lead: Lead, open: Chapter, interrupted: Result['interrupted']): readonly string[] {
  const { phrases, now, change } = context
  const chapter = (interrupted && currentChapterOf(context, interrupted)) ?? open
  const quoted = lead.waiting && !lead.affected ? chapter : undefined
  const ofLaunch = interrupted ? launchNotes(context, interrupted, lead) : []
  return nonEmptyTexts([
    ...standingOutageTexts(phrases, now, change, quoted),
    excessGuaranteeText(context),
    ...ofLaunch,
    ...lead.notes(),
  ])
}

const firstOrdinalOf = ({ scan, now, change }: Context, launch: Result['interrupted']): number =>
  launch && hasLostAccept(scan, launch, now.ordinal) ? launch.root.firstOrdinal : change.ordinal

/** Gives a wait only its main cause. */
function briefLead(context: Context, lead: Lead, interrupted: Result['interrupted']): Lead {
  const { waiting, subject, briefDetail, detail } = lead
  const canBeBrief = waiting && subject && !interrupted && (briefDetail || lead.impact)
  const cause = canBeBrief && briefWaitText(context, subject)
  return cause ? { ...lead, detail: briefDetail ?? detail, notes: () => [cause] } : lead
}

function briefTexts(context: Context, lead: Lead, open: Chapter, interrupted: Result['interrupted']) {
  const brief = briefLead(context, lead, interrupted)
  const { now } = context
  const app = lead.impact?.isOpen ? lead.impact.workload : null
  // The detail says who still counts the lost instances, and the note on the unreachable agent would say that again.
  const hasCauseInDetail = app && beliefAt(now, app) && waitCauseAt(now, app)?.why === 'Unreachable'
  const [cause] = notesOf(context, hasCauseInDetail ? { ...brief, notes: () => [] } : brief, open, interrupted)
  return nonEmptyTexts([brief.detail(), cause])
}

/** `chapter` is the one at the cursor, by default that of the Overview. Null before the first chapter. */
export function resultAt(now: TraceMoment, words: Formats, chapter?: Chapter): Result | null {
  const { trace, scenario, ordinal } = now
  const overview = pageOverviewOf(trace, scenario, words)
  const openId = chapter?.id ?? overview.defaultChapterAt(ordinal)
  const chapters = overview.chaptersAt(ordinal)
  const atCursor = chapter ?? chapters.find(({ id }) => id === openId)
  if (!atCursor) return null
  const scan = scanOf(trace, scenario)
  const shown = chapterBehindConflict(scan, chapters, atCursor, ordinal)
  const period = reportedPeriod(now, scan, overview, shown)
  const launches = words.hidesCauses ? [] : interruptedLaunches(scan, actionsOfChange(period))
  return resultOf(
    { now, scan, overview, phrases: new Phrases(words, scenario), change: period.change, period, launches },
    shown,
  )
}

function resultOf(context: Context, shown: Chapter): Result {
  const { now, scan, overview, phrases, period, launches } = context
  const { ordinal } = now
  const chapters = overview.chaptersAt(ordinal)
  const open = subjectChapter(scan, chapters, period, shown, ordinal)
  const impacts = impactsIn(now, period)
  const lead = leadOf(context, impacts, open)
  const interrupted = launches.findLast((launch) => launch.workload === lead.subject && isHit(context, launch))

  const contestPhase = lead.subject ? undefined : contestOf(scan)?.phases.find(({ id }) => id === open.id)
  const known = {
    ...lead,
    // The diagram opens the chapter of the headline's cause.
    period: lead.impact?.cause ? { ...period, opening: changeOf(scan, lead.impact.cause) } : period,
    interrupted,
    firstOrdinal: firstOrdinalOf(context, interrupted),
    chapter:
      (interrupted && !lead.impact ? currentChapterOf(context, interrupted) : undefined) ??
      chapterToOpen(scan, chapters, period, lead.subject, open),
    after: changeText(context, impacts, open),
    verdictOn: (app: Workload) => verdictOn(app, now, lead, impacts),
    figuresOn: appFigures(context, lead, impacts),
  }
  const others = once(() => otherApps(context, impacts, lead))
  const shownLead = once(() => (result.isCrowded ? briefLead(context, lead, interrupted) : lead))
  // What playback does not show is computed on demand.
  const result: Result = withLazyFields(known, {
    waiting: () => lead.waiting ?? (lead.subject ? null : onlyAppInTrouble(shown, others().groups)),
    detail: () => shownLead().detail(),
    phases: () => (phrases.words.hidesCauses ? [] : wordedPhases(context, lead.subject, lead.phases())),
    measure: () => lead.measure?.() ?? null,
    splits: () => (contestPhase ? splitBarsOf(scan, phrases, contestPhase, ordinal) : []),
    groups: () => others().groups,
    others: () => others().groups.flatMap(({ lines }) => lines),
    rest: () => others().rest,
    nextOffer: () => lead.waiting && lead.subject && nextOfferOf(context, lead.subject),
    isCrowded: () => result.others.length >= MANY_LINES,
    notes: () => notesOf(context, shownLead(), open, interrupted),
    brief: () => lead.brief?.() ?? briefTexts(context, lead, open, interrupted),
  })
  return result
}
