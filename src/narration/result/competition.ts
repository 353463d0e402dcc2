/** The result of giving work to two schedulers at once, if an app then has to wait for the other's tasks. */
import { rollups } from 'd3'
import { drfOrderAfter, drfOrderForGrant, explainPrecedence, type SorterNodeShare } from '#facts/drf/order.ts'
import type { AllocationRecord } from '#model/trace/records.ts'
import { unique } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { stepsUntil, tasksUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { waitsOf } from '#facts/waits/waits.ts'
import type { Context, Lead } from './context.ts'
import { workloadOfChapter } from './subject.ts'

/** Why a task's scheduler got its offer, and the other did not. Null for a rarer reason, such as a quota. */
function reasonForOffer({ scan, phrases }: Context, { framework, agent, acceptOrdinal }: Task, rival: string) {
  const grantIndexIn = (ordinal: number): number =>
    (scan.trace.body(ordinal) as AllocationRecord).grants.findIndex(
      (grant) => grant.framework === framework && grant.agent === agent,
    )
  const allocation = stepsUntil(scan.history.allocations, acceptOrdinal).findLast(
    ({ ordinal }) => grantIndexIn(ordinal) >= 0,
  )
  if (!allocation) return null
  const order = drfOrderForGrant(scan.trace, allocation.ordinal, grantIndexIn(allocation.ordinal))
  const winner = order?.entries[order.winner]
  const other = order?.entries.find((entry) => entry.framework === rival)
  const offer = {
    id: `${allocation.ordinal} ${agent}`,
    who: phrases.framework(framework),
    rival: phrases.framework(rival),
    low: '',
    high: '',
  }
  if (!winner || !other || other.skipReason === 'Suppressed') return { ...offer, reason: 'alone' } as const
  if (other.skipReason !== null)
    return other.skipReason === 'Filtered' ? ({ ...offer, reason: 'declined' } as const) : null
  const { by, first, second } = explainPrecedence(winner, other)
  const figure = ({ share, weight }: SorterNodeShare): string => phrases.percent(share / weight)
  const byShare = first.weight === 1 && second.weight === 1 ? 'share' : 'weightedShare'
  return { ...offer, reason: by === 'share' ? byShare : 'tie', low: figure(first), high: figure(second) } as const
}

/** "Marathon got 2 offers with the lower share, first at 31% vs. 69%." Only offers that were used count. */
function offerSentences(context: Context, tasks: readonly Task[], frameworks: readonly string[]): readonly string[] {
  const offers = tasks
    .toSorted((a, b) => a.acceptOrdinal - b.acceptOrdinal)
    .map((task) => reasonForOffer(context, task, frameworks.find((one) => one !== task.framework) as string))
    .filter((offer) => offer !== null)
  const sentenceOf = (group: typeof offers): string => {
    const first = group[0] as (typeof offers)[number]
    return context.phrases.t(`competition.${first.reason}`, {
      ...first,
      count: unique(group.map(({ id }) => id)).length,
    })
  }
  return rollups(offers, sentenceOf, ({ who, reason }) => `${who} ${reason}`).map(([, sentence]) => sentence)
}

/** The shares that the allocator compares, and its rule. Weights apply where the frameworks' roles differ. */
function standingTexts({ now, phrases }: Context, frameworks: readonly string[]) {
  const { t, words } = phrases
  const entries = drfOrderAfter(now.trace, now.ordinal)?.entries ?? []
  const [a, b] = frameworks.map((id) => entries.find(({ framework }) => framework === id))
  const precedence = a && b && explainPrecedence(a, b)
  const nodes = precedence ? [precedence.first, precedence.second] : []
  const parts = frameworks.map((id, k) =>
    t('split.part', { name: phrases.framework(id), n: phrases.percent((nodes[k] ?? [a, b][k])?.share ?? 0) }),
  )
  const shares = t('competition.shares', { parts: words.list(parts) })
  if (nodes[0]?.weight === nodes[1]?.weight) return { shares, rule: t('tell.drf') }
  const weights = words.list(nodes.map(({ weight }) => words.number(weight)))
  const divided = words.list(nodes.map(({ share, weight }) => phrases.percent(share / weight)))
  return { shares: shares + words.gap + t('split.weighted', { weights, divided }), rule: t('tell.weighted') }
}

export function competitionLead(context: Context, leadOfChapter: (chapter: Chapter) => Lead): Lead | null {
  const { now, scan, overview, phrases, change } = context
  const launches = change.actions.filter(({ kind }) => kind === 'launch')
  const workloads = launches.flatMap((launch) => workloadOfChapter(scan, launch) ?? [])
  const frameworks = unique(workloads.map(({ framework }) => framework))
  if (frameworks.length !== 2 || phrases.words.hidesCauses) return null
  const waits = workloads
    .flatMap((app) => waitsOf(now, app).map(({ step }) => ({ app, ...step })))
    .filter(({ diagnosedAt }) => diagnosedAt.ordinal >= change.ordinal)
  const wait = waits.find(({ facts }) => facts.turnover?.split(', ').some((id) => frameworks.includes(id)))
  if (!wait) return null
  const { app } = wait
  const isOver = !lacksInstances(app, now.ordinal)
  const { why, facts } = waits.findLast((one) => one.app === app) ?? wait
  if (!isOver && why && isObstacle(why) && !facts.turnover) return null
  const chapter = overview.chaptersAt(now.ordinal).findLast((one) => workloadOfChapter(scan, one) === app)
  if (!chapter || chapter.outcome === 'failing') return null

  const lead = leadOfChapter(chapter)
  const names = phrases.words.list(frameworks.map((id) => phrases.framework(id)))
  const standing = once(() => standingTexts(context, frameworks))
  const launched = () =>
    workloads
      .flatMap((one) => tasksUntil(one, scan.trace.ordinalAt(chapter.toMs)))
      .filter((task) => task.acceptOrdinal > change.ordinal)
  return {
    ...lead,
    headline: phrases.t(isOver ? 'competition.over' : 'competition.open', { names }),
    isTrouble: false,
    detail: isOver
      ? () => offerSentences(context, launched(), frameworks).join(phrases.words.gap)
      : () => standing().shares,
    briefDetail: undefined,
    // The shares change with every offer, and Flow's boxes show them.
    brief: () => [standing().rule],
    phases: () => [],
    notes: () => (isOver ? [] : [standing().rule, phrases.t('split.noKill')]),
    peers: [],
  }
}
