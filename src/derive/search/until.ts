/** Defines the conditions of the "Run until" dialog, and finds the first trace record at which one holds. */
import type { MessageKind } from '#model/messages/catalogue.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { historyOf } from '../history/history.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { shareOwner } from '../trace/shareOwner.ts'
import { type Matcher, recordTypeMatcher, type SearchedRun, workloadOfId } from './matchers.ts'
import { selectRecords } from './select.ts'

export type Condition =
  /** An instance of an app, a task, or any task is seen running for the first time. */
  | { readonly kind: 'running'; readonly what: string | null }
  | { readonly kind: 'declined'; readonly framework: string | null }
  /** A framework's dominant share in one of its roles rises above a value, 0..1. */
  | { readonly kind: 'share'; readonly framework: string; readonly above: number }
  /** One of the simulation's invariants is violated. */
  | { readonly kind: 'broken' }
  /** A message that contains the text is sent or lost, of one kind or of any. */
  | { readonly kind: 'message'; readonly text: string; readonly of: MessageKind | null }

export const CONDITIONS = [
  'running',
  'declined',
  'share',
  'broken',
  'message',
] as const satisfies readonly Condition['kind'][]

/**
 * Returns the index (ordinal) of the first record in [from, to) at which the condition holds, or -1. Call it in slices
 * for long runs. A share condition scans the share's whole time series in every call.
 */
export function findFirstRecordWhere(
  run: SearchedRun,
  condition: Condition,
  [from, to]: readonly [number, number],
): number {
  const { trace } = run
  const end = Math.min(to, trace.count)
  switch (condition.kind) {
    case 'running':
      return firstMatch(from, end, runningMatcher(run, condition.what))
    case 'declined':
      return firstMatch(from, end, declineMatcher(trace, condition.framework))
    case 'broken':
      return firstMatch(from, end, recordTypeMatcher(trace, 'broken'))
    case 'share':
      return risesAbove(trace, condition, from, end)
    case 'message': {
      const kinds = condition.of === null ? {} : { kinds: [condition.of] }
      const query = { text: condition.text, types: ['sent', 'lost'] as const, ...kinds }
      return selectRecords(run, query, from, end)[0] ?? -1
    }
  }
}

function firstMatch(from: number, end: number, holds: Matcher): number {
  for (let i = from; i < end; i += 1) if (holds(i)) return i
  return -1
}

/** `what`: the id of a workload or of a task. */
function runningMatcher(run: SearchedRun, what: string | null): Matcher {
  const { trace } = run
  const history = historyOf(run)
  const isRunning = recordTypeMatcher(trace, 'task', 'TASK_RUNNING')
  const isWantedTask = (task: string): boolean => what === null || task === what || workloadOfId(history, task) === what
  return (i) => isRunning(i) && isWantedTask(trace.toAt(i))
}

function declineMatcher(trace: TraceStore, framework: string | null): Matcher {
  const isDecline = recordTypeMatcher(trace, 'sent', 'DECLINE')
  // Drops the suffix of a later registration: `driver:marathon~2` becomes `driver:marathon`.
  const senderOf = (i: number): string => trace.fromAt(i).replace(/~\d+$/, '')
  return (i) => isDecline(i) && (framework === null || senderOf(i) === `driver:${framework}`)
}

function risesAbove(
  trace: TraceStore,
  { framework, above }: Extract<Condition, { kind: 'share' }>,
  from: number,
  end: number,
): number {
  let found = Infinity
  for (const series of seriesIndex(trace).withTopic('share')) {
    if (shareOwner(trace, series).framework === framework) {
      found = Math.min(found, firstRise(series, above, from))
    }
  }
  return found < end ? found : -1
}

function firstRise({ ordinals, values }: Series, above: number, from: number): number {
  for (let k = 0; k < ordinals.length; k += 1) {
    const rises = (values[k] as number) > above && (k === 0 || (values[k - 1] as number) <= above)
    if (rises && (ordinals[k] as number) >= from) return ordinals[k] as number
  }
  return Infinity
}
