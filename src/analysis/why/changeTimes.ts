/**
 * Lists the times at which a run recorded a change, so that `next.ts`, which predicts when a waiting app starts, can
 * skip all other times. `wait` describes that app or framework at the moment that the user asks about.
 */
import { lastAtMost } from '#base/search.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { servingCountsAt } from '#facts/trace/seriesIndex.ts'
import type { Subject } from '#model/explanation.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import type { Replay } from './replay.ts'

/** A subject with its framework, and the count to beat. An `Explanation` is one. */
export type Waiter = Subject & { readonly scheduler: string | null; readonly instances: { readonly running: number } }

export function ownerOfWaiter(wait: Waiter): Owner {
  return { framework: wait.scheduler ?? '', app: 'app' in wait ? wait.app : null }
}

function sortedWithin(times: readonly number[], afterMs: number, untilMs: number): readonly number[] {
  return [...new Set(times)].filter((ms) => ms > afterMs && ms <= untilMs).sort((a, b) => a - b)
}

function historyEventsAfter(run: Replay, afterMs: number) {
  const { events } = historyOf(run)
  return events.slice(events.findLastIndex(({ step }) => step.atMs <= afterMs) + 1)
}

function timesAfter({ timesMs }: Series, afterMs: number): readonly number[] {
  return timesMs.slice(lastAtMost(timesMs, afterMs) + 1)
}

/** When anything was recorded, or a maintenance window was scheduled to begin or end. */
export function timesOfAnyChange(run: Replay, afterMs: number, untilMs: number): readonly number[] {
  const times = historyEventsAfter(run, afterMs).map(({ step }) => step.atMs)
  for (const steps of historyOf(run).maintenance.values()) times.push(...steps.flatMap((step) => step.window ?? []))
  for (const series of run.trace.series.values()) for (const ms of timesAfter(series, afterMs)) times.push(ms)
  return sortedWithin(times, afterMs, untilMs)
}

/** When more instances served than in `wait`, or all wanted ones. For a framework: when any of its apps changed. */
function timesOfHigherCounts({ trace }: Replay, wait: Waiter, afterMs: number): readonly number[] {
  if (!('app' in wait)) {
    const prefix = appSeries(wait.scheduler ?? '', '')
    const apps = [...trace.series.values()].filter(({ name }) => name.startsWith(prefix))
    return apps.flatMap((series) => timesAfter(series, afterMs))
  }
  const series = trace.series.get(appSeries(wait.scheduler ?? '', wait.app))
  if (!series) return []
  return series.timesMs.filter((atMs, index) => {
    if (atMs <= afterMs) return false
    const counts = servingCountsAt(trace, series, index)
    return !counts || counts.serving > wait.instances.running || counts.serving >= counts.wanted
  })
}

/** When more instances may have begun to serve: by the scheduler's counts, or because a task or a component changed. */
export function timesOfPossibleProgress(run: Replay, wait: Waiter, afterMs: number, untilMs: number) {
  const events = historyEventsAfter(run, afterMs).filter((event) =>
    event.kind === 'task' ? event.task.workload.framework === wait.scheduler : event.kind === 'component',
  )
  const times = [...events.map(({ step }) => step.atMs), ...timesOfHigherCounts(run, wait, afterMs)]
  return sortedWithin(times, afterMs, untilMs)
}
