/** Merges a learner's progress (lesson steps reached, quiz results) from two browser tabs, or a file and a tab. */
import type { Learning, LessonRecord } from './learning.ts'

type Lessons = Learning['lessons']

function keysOf(...records: readonly object[]): readonly string[] {
  return [...new Set(records.flatMap((record) => Object.keys(record)))]
}

function furthest(a: Lessons, b: Lessons): Lessons {
  const further = (id: string): LessonRecord => {
    const [one, other] = [a[id], b[id]]
    const run = one?.run ?? other?.run
    return {
      reached: Math.max(one?.reached ?? 0, other?.reached ?? 0),
      done: one?.done === true || other?.done === true,
      ...(run === undefined ? {} : { run }),
    }
  }
  return Object.fromEntries(keysOf(a, b).map((id) => [id, further(id)]))
}

function grownSince(base: Lessons, mine: Lessons): Lessons {
  return Object.fromEntries(Object.entries(mine).filter(([id, { reached }]) => reached > (base[id]?.reached ?? 0)))
}

/** Merges more progress: the higher value of each counts, and questions missed in either stay missed. */
export function withProgress(learning: Learning, more: Learning): Learning {
  const [a, b] = [learning.predicted, more.predicted]
  const higherCount = (kind: string, side: 'right' | 'wrong'): number =>
    Math.max(a[kind]?.[side] ?? 0, b[kind]?.[side] ?? 0)
  const predicted = keysOf(a, b).map((kind) => [
    kind,
    { right: higherCount(kind, 'right'), wrong: higherCount(kind, 'wrong') },
  ])
  const missed = keysOf(learning.missed, more.missed).map((key) => [
    key,
    [...new Set([...(learning.missed[key] ?? []), ...(more.missed[key] ?? [])])],
  ])
  return {
    ...learning,
    lessons: furthest(learning.lessons, more.lessons),
    predicted: Object.fromEntries(predicted),
    missed: Object.fromEntries(missed),
  }
}

/** Three-way merge: the stored progress with the changes that this tab made since `base`, their common ancestor. */
export function mergedLearning(base: Learning, mine: Learning, stored: Learning): Learning {
  const [ownClearCount, storedClearCount] = [mine.cleared ?? 0, stored.cleared ?? 0]
  if (ownClearCount > storedClearCount) return mine
  if (ownClearCount === storedClearCount) return withProgress(mine, stored)
  // Another tab cleared the progress: only steps that this tab reached since then are added.
  const lessons = grownSince(base.lessons, mine.lessons)
  return withProgress({ ...mine, lessons, predicted: {}, missed: {}, cleared: storedClearCount }, stored)
}
