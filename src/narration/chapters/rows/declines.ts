/**
 * Explains why a scheduler declined offers, for a row of the Overview's diagram. The offers are grouped by reason, and
 * the row's label in text formats depends on the number of groups:
 *
 *     one     declines agent-1: it offers 1 CPU, /api needs 2 CPUs
 *     two     declines agent-1 (not enough CPUs), agent-2 (not needed)
 *     more    declines 5 agents: not enough CPUs, launch delayed, not needed
 *
 * The diagram leaves several reasons to the row's card.
 *
 * The row belongs to a chapter, an episode of the run, whose `workload` is the app or job that waits for offers. Each
 * of the row's events (`plan.events`) has a `round`, which is one offers message and its answers. An ordinal is the
 * index of a trace record. `hidesCauses` is set in an exercise in which the user must find the reason.
 */
import { getOrAdd } from '#base/collections.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type DeclineReason, declineReasonFinder } from '../../refusals/declineReason.ts'
import { filterDurations, filterRoles } from '#facts/history/filters.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { filterRoleSentence, filterSentence } from '../../text/filterText.ts'
import { spreadRuleText } from '../../text/misfitText.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { demandAt, type OfferRound } from '../scan/offers.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'

const MAX_REASONS_IN_CAPTION = 2

/** An offer that does not meet a need of the app. Its `reason` names that need, such as `InsufficientCpus`. */
type Misfit = Extract<DeclineReason, { kind: 'misfit' }>

/** Declined offers with the same reason. */
interface DeclineGroup {
  readonly agents: readonly string[]
  /** `not enough CPUs` */
  readonly brief: string
  /** `it offers 1 CPU, /api needs 2 CPUs` */
  readonly full: string
  /** Set if the scheduler has nothing to run. */
  readonly isIdle?: boolean
}

export function declineRow(context: RowContext): RowTexts {
  const { phrases, firstEvent, scan, plan, cursor } = context
  const round = firstEvent.round as OfferRound
  const scheduler = phrases.framework(round.framework)
  const groups = groupDeclinesByReason(context)
  const agents = groups.flatMap((group) => group.agents)
  const briefs = groups.map(({ brief }) => brief)
  const reason = groups.length === 1 ? (groups[0]?.full ?? '') : phrases.words.series(briefs)
  const params = { scheduler, agents: phrases.agents(agents), reason }
  const declines = plan.events.flatMap(({ messages }) => messages)
  const durationsMs = filterDurations(runIndex(scan.trace, scan.scenario), declines, cursor)
  const rule = filterSentence(phrases.words, scheduler, durationsMs)
  const roles = rule && filterRoleSentence(phrases.words, filterRoles(scan.trace, declines))
  const filter = roles ? rule + phrases.words.gap + roles : rule
  const texts = rowTexts(phrases, 'decline', params, [...reasonSentences(context, groups), filter])
  const offers = new Set(agents).size > 1 ? phrases.t('offers.count', { count: agents.length }) : params.agents
  const withoutReasons = groups.length > 1 && phrases.t('row.declineEach', { list: offers })
  return {
    ...texts,
    label: groups.length === 2 ? labelByAgents(context, groups) : texts.label,
    drawnLabel: withoutReasons || phrases.t('row.decline', { agents: offers, reason: briefs[0] ?? '' }),
    shortLabel: withoutReasons || phrases.t('phone.decline', { reason: briefs[0] ?? '' }),
    drawnSentences: nonEmptyTexts([
      groups.every(({ isIdle }) => isIdle) && phrases.t('tell.decline.idle', params),
      filter,
    ]),
    agents,
  }
}

function labelByAgents({ phrases }: RowContext, groups: readonly DeclineGroup[]): string {
  // We borrow the text "{agent} ({amount})" of an offer's row, because it has each language's parentheses.
  const parts = groups.map(({ agents, brief }) =>
    phrases.t('offer.part', { agent: phrases.agents(agents), amount: brief }),
  )
  return phrases.t('row.declineEach', { list: phrases.words.series(parts) })
}

/** The full reasons, for the row's caption. A single one is left out, because the label already has it in full. */
function reasonSentences({ phrases }: RowContext, groups: readonly DeclineGroup[]): readonly string[] {
  if (groups.length === 1) return []
  return groups
    .slice(0, MAX_REASONS_IN_CAPTION)
    .map(({ agents, full }) => phrases.sentence(phrases.withDetail(phrases.agents(agents), full)))
}

/** The declined offers of a row by reason, the most frequent first. */
function groupDeclinesByReason(context: RowContext): readonly DeclineGroup[] {
  const { scan, plan } = context
  const { workload } = context.chapter
  const groups = new Map<string, { agents: string[]; reasons: (DeclineReason | null)[] }>()
  for (const { round, messages: declineCalls, ordinal } of plan.events) {
    if (!round) continue
    const waitingWorkload = workload ? { id: workload.id, demand: demandAt(scan, workload, ordinal) } : undefined
    const reasonFor = declineReasonFinder(scan.traceMomentAt(ordinal), round.framework, waitingWorkload)
    // Several DECLINE calls may answer a round. The event holds the first n, so we take the offers of those n calls.
    for (const offer of round.declinedOffers(declineCalls.length)) {
      const reason = reasonFor(offer)
      // Misfits get a group for each unmet need, unless the user has to find the cause.
      const isSplitByNeed = reason?.kind === 'misfit' && !context.phrases.words.hidesCauses
      const subject = reason?.kind === 'idle' || context.phrases.words.hidesCauses ? '' : reason?.subject
      const key = `${subject} ${isSplitByNeed ? reason.reason : reason?.kind}`
      const group = getOrAdd(groups, key, () => ({ agents: [], reasons: [] }))
      group.agents.push(offer.agent)
      group.reasons.push(reason)
    }
  }
  return [...groups.values()]
    .sort((a, b) => b.agents.length - a.agents.length)
    .map(({ agents, reasons }) => ({ agents, ...describeReasons(context, reasons) }))
}

/** Describes one group. Its reasons, one per offer, are of one kind, so the first one chooses the text. */
function describeReasons(context: RowContext, reasons: readonly (DeclineReason | null)[]) {
  const { phrases } = context
  const { workload } = context.chapter
  const [first] = reasons
  const briefOnly = (brief: string) => ({ brief, full: brief })
  if (!first) return briefOnly(phrases.t('lack.other')) // The reason is unknown.
  // Nothing waits for an offer: "not needed" in the chapter of an app or job, otherwise "nothing to run".
  if (first.kind === 'idle')
    return { ...briefOnly(phrases.t(workload ? 'lack.placed' : 'lack.idle')), isIdle: !workload }
  if (phrases.words.hidesCauses) return briefOnly(phrases.t('why.hidden'))
  // A batch framework's tasks have bare ids such as `a`, which would read like the name of another framework.
  const { framework } = context.firstEvent.round as OfferRound
  const isBatch = context.scan.frameworks.get(framework)?.kind === 'batch'
  const subjectName = isBatch ? phrases.framework(framework) : first.subject
  // After the chapter's own instances have been placed, other apps or jobs may still be waiting.
  const isOther = workload ? workload.id !== first.subject : false
  const named = (note: string): string =>
    isOther ? phrases.words.say(phrases.words.sentencesOf('contents').forApp, { note, name: first.subject }) : note
  const workloadName = workload && !isOther ? phrases.nameOf(workload) : subjectName // The app or job that waits.
  if (first.kind === 'backoff')
    return { brief: named(phrases.t('lack.backoff')), full: phrases.t('no.backoff', { name: workloadName }) }
  const name = first.isOldVersion ? phrases.t('no.oldVersion', { name: workloadName }) : workloadName
  const lack = phrases.words.sentencesOf('arrows')[first.reason]
  const brief = named(first.isOldVersion ? phrases.t('lack.oldVersion', { lack }) : lack)
  const misfits = reasons.filter((reason) => reason?.kind === 'misfit')
  return { brief, full: misfitText(context, name, misfits) || brief }
}

/** Compares what the app `name` needs with the largest offer. Other needs than amounts have a fixed text, or ''. */
function misfitText({ phrases }: RowContext, name: string, misfits: readonly Misfit[]): string {
  const { reason: unmetNeed, needed } = misfits[0] as Misfit
  const resource = insufficientResource(unmetNeed)
  const rule = misfits.every((one) => one.needed === needed) ? spreadRuleText(phrases.words, needed) : null
  if (rule) return name + phrases.words.colon + rule
  if (resource === undefined) return phrases.tOrEmpty(`no.${unmetNeed}`, { name })
  const largestOffer = misfits.reduce((largest, { offered }) => Math.max(largest, Number(offered ?? 0)), 0)
  const params = { name, count: misfits.length, needed: phrases.amount(resource, Number(needed)) }
  if (largestOffer === 0 && resource === 'cpus') return phrases.t('no.cpus', params) // "it offers no CPUs, …"
  return phrases.t('no.short', { ...params, offered: phrases.amount(resource, largestOffer) })
}
