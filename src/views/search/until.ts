/** Defines the conditions of the "Run until" dialog, and finds the first trace record at which one holds. */
import type { MessageKind } from '#model/messages/catalogue.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'
import { shareOwner } from '#facts/trace/shareOwner.ts'
import { type Matcher, recordTypeMatcher, workloadOfId } from './matchers.ts'
import { queryMatcher } from './select.ts'
import type { Run } from '#facts/history/faults.ts'

export type Condition =
  /** An instance of an app, a task, or any task (`what` is null) is reported as running. */
  | { readonly kind: 'running'; readonly what: string | null }
  | { readonly kind: 'declined'; readonly framework: string | null }
  /** A framework's dominant share in one of its roles rises above a value, 0..1. */
  | { readonly kind: 'share'; readonly framework: string; readonly above: number }
  /** One of the simulation's invariants is violated. */
  | { readonly kind: 'broken' }
  /** A message that contains the text is sent or lost. A `messageKind` of null allows any kind. */
  | { readonly kind: 'message'; readonly text: string; readonly messageKind: MessageKind | null }

export const CONDITIONS: readonly Condition['kind'][] = ['running', 'declined', 'share', 'broken', 'message']

/**
 * Returns the index (ordinal) of the first record in [from, to) at which the condition holds, or -1. Call it in slices
 * for long runs. A share condition scans the share's whole time series in every call.
 */
export function findFirstRecordWhere(run: Run, condition: Condition, [from, to]: readonly [number, number]): number {
  const holds = conditionMatcher(run, condition)
  for (let ordinal = from; ordinal < Math.min(to, run.trace.count); ordinal += 1) if (holds(ordinal)) return ordinal
  return -1
}

function conditionMatcher(run: Run, condition: Condition): Matcher {
  switch (condition.kind) {
    case 'running':
      return runningMatcher(run, condition.what)
    case 'declined':
      return declineMatcher(run.trace, condition.framework)
    case 'broken':
      return recordTypeMatcher(run.trace, 'broken')
    case 'share':
      return shareRiseMatcher(run.trace, condition.framework, condition.above)
    case 'message': {
      const { text, messageKind } = condition
      return queryMatcher(run, { text, types: ['sent', 'lost'], kinds: messageKind ? [messageKind] : [] })
    }
  }
}

/** `what`: the id of a workload (an app or job) or of a task; null for any task. */
function runningMatcher(run: Run, what: string | null): Matcher {
  const { trace } = run
  const history = historyOf(run)
  const isRunning = recordTypeMatcher(trace, 'task', 'TASK_RUNNING')
  const isWantedTask = (task: string): boolean => what === null || task === what || workloadOfId(history, task) === what
  return (ordinal) => isRunning(ordinal) && isWantedTask(trace.taskIdAt(ordinal))
}

function declineMatcher(trace: TraceStore, framework: string | null): Matcher {
  const isDecline = recordTypeMatcher(trace, 'sent', 'DECLINE')
  // Drops the suffix of a later registration: `driver:marathon~2` becomes `driver:marathon`.
  const senderOf = (ordinal: number): string => trace.fromAt(ordinal).replace(/~\d+$/, '')
  return (ordinal) => isDecline(ordinal) && (framework === null || senderOf(ordinal) === `driver:${framework}`)
}

/** The trace has a time series of DRF shares for each framework and role. We match the points that cross the limit. */
function shareRiseMatcher(trace: TraceStore, framework: string, above: number): Matcher {
  const riseOrdinals = new Set<number>()
  for (const series of seriesIndex(trace).withTopic('share')) {
    if (shareOwner(trace, series).framework !== framework) continue
    const isAbove = (point: number): boolean => point >= 0 && (series.values[point] as number) > above
    for (const [point, ordinal] of series.ordinals.entries())
      if (isAbove(point) && !isAbove(point - 1)) riseOrdinals.add(ordinal)
  }
  return (ordinal) => riseOrdinals.has(ordinal)
}
