/** The decline filters that keep a host's free CPUs from a scheduler with waiting work. */
import { groupBy } from '#base/collections.ts'
import type { Words } from '#content/locales/words.ts'
import { greatest, groups, sort } from 'd3'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { activeFiltersOf } from '#facts/history/filters.ts'
import { historyOf } from '#facts/history/history.ts'
import { statesAt } from '#facts/history/steps.ts'
import { type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import { agentOffersUntil } from '#facts/trace/offers.ts'
import { diagnose } from '#facts/why/explain.ts'
import { isSuppressed, reviveFacts } from '#facts/why/refusals.ts'
import { isBackgroundScheduler } from './background.ts'
import { barsAt, type CpuRange, freeCpusAt, hostsAt } from './bars.ts'
import { hostUseOf } from './blocks.ts'
import type { QueuedWork } from './schedulers.ts'
import type { FlowRow } from './types.ts'

/** Less than Mesos' smallest amount. */
const MIN_CPUS = 0.0005

export interface HostFilter {
  readonly framework: string
  readonly agent: string
  /** When it expires, or when its scheduler plans to revive offers before that. */
  readonly untilMs: number
  /** The free CPUs that it hides. */
  readonly ranges: readonly CpuRange[]
  /** Whether the host's newest offer was declined, rather than accepted in part or still open. */
  readonly isStanding: boolean
}

export interface ShownFilter extends HostFilter {
  /** Otherwise the waiting work could not use these CPUs anyway. */
  readonly isCause: boolean
}

function filtersOfFramework(now: TraceMoment, framework: string): readonly HostFilter[] {
  const history = historyOf(now)
  const name = history.frameworkName(framework)
  // A scheduler that has suppressed its offers gets none anyway, and clears its filters when it revives them.
  const active = activeFiltersOf(now, name).filter(({ declined }) => !isSuppressed(now, name, [declined.role]))
  const run = runIndex(now.trace, now.scenario)
  if (active.length === 0 || isBackgroundScheduler(run, framework, now.ordinal)) return []
  const hosts = hostsAt(now)
  const barsByHost = groupBy(barsAt(run, now.ordinal), ({ task }) => task.agent)
  return groups(active, ({ declined }) => declined.agent).flatMap(([agent, own]) => {
    const host = hosts.find(({ id }) => id === agent)
    if (!host || statesAt(history, agent, now.ordinal).length > 0) return []
    const freeCpus = host.cpus - hostUseOf(run, barsByHost.get(agent) ?? [], now.ordinal).counted.cpus
    // Once more has become free than was declined, the host is offered again.
    const hiding = own.filter(({ declined }) => parseAmounts(declined.resources).cpus > freeCpus - MIN_CPUS)
    const last = greatest(hiding, ({ untilMs }) => untilMs)
    if (!last || freeCpus < MIN_CPUS) return []
    const untilMs = reviveFacts(now, name, last.declined.role, last.untilMs).revivesAtMs ?? last.untilMs
    const [newest] = agentOffersUntil(now.trace, agent, now.ordinal)
    const isStanding = newest?.outcomeAt(now.ordinal)?.end === 'declined'
    return { framework, agent, untilMs, isStanding, ranges: freeCpusAt(run, host, now.ordinal, freeCpus) }
  })
}

/**
 * The filters that a host's box shows: those that cause a wait, and, unless `areCausesOnly`, those of declined offers
 * that the waiting work could not have used either.
 */
export function shownFiltersAt(
  now: TraceMoment,
  queues: ReadonlyMap<string, readonly QueuedWork[]>,
  areCausesOnly: boolean,
): readonly ShownFilter[] {
  const shownFor = ([framework, queued]: [string, readonly QueuedWork[]]): readonly ShownFilter[] => {
    const filters = queued.length > 0 ? filtersOfFramework(now, framework) : []
    const declines = areCausesOnly ? [] : filters.filter(({ isStanding }) => isStanding)
    const isFiltered = ({ app }: QueuedWork): boolean =>
      diagnose(now, app === null ? { framework } : { app, scheduler: framework }).why === 'Filtered'
    const isCause = filters.length > 0 && queued.some(isFiltered)
    return (isCause ? filters : declines).map((filter) => ({ ...filter, isCause }))
  }
  return sort([...queues].flatMap(shownFor), ({ untilMs }) => untilMs)
}

export const filterEndText = (words: Words, { untilMs }: HostFilter): string => new Phrases(words).timestamp(untilMs)

/** The filters for which the work of a `filtered` row began to wait. */
export const filtersOfRow = (run: RunIndex, { last, framework }: Pick<FlowRow, 'last' | 'framework'>) =>
  sort(filtersOfFramework(momentOfRecord(run, last), framework ?? ''), ({ untilMs }) => untilMs)
