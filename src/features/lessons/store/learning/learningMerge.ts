/** Merges a learner's progress (lesson steps reached, quiz results) from two browser tabs, or a file and a tab. */
import { countedAnswer, type GivenAnswer, isAnswered, isScoreUnknown } from '#model/lesson/givenAnswers.ts'
import type { Learning, LessonRecord } from './learning.ts'

type Lessons = Learning['lessons']

/** All entries of two records. `combine` decides for the keys that both have. */
function mergeRecords<T>(a: Readonly<Record<string, T>>, b: typeof a, combine: (a: T, b: T) => T): typeof a {
  const shared = Object.entries(a).filter(([key]) => Object.hasOwn(b, key))
  return { ...a, ...b, ...Object.fromEntries(shared.map(([key, value]) => [key, combine(value, b[key] as T)])) }
}

/** Other fields, such as the id of the lesson's stored run, come from `a` if it has them. */
function further(a: LessonRecord, b: LessonRecord): LessonRecord {
  const merged = { ...b, ...a, reached: Math.max(a.reached, b.reached), done: a.done || b.done }
  return {
    ...merged,
    ...(a.firstAnswers && b.firstAnswers && { firstAnswers: mergeRecords(a.firstAnswers, b.firstAnswers, firstOf) }),
    ...(a.solvedGoals &&
      b.solvedGoals && { solvedGoals: mergeRecords(a.solvedGoals, b.solvedGoals, (x, y) => x || y) }),
  }
}

/** Neither is known to be older, except that a judged answer must not give way to an open guess or a skip. */
function firstOf(a: GivenAnswer, b: GivenAnswer): GivenAnswer {
  if (isScoreUnknown(a) && b.isJudged && b.index !== null) return b
  return a.isJudged && isAnswered(a) ? a : countedAnswer(b, a)
}

/** A lesson that this tab has not touched takes its run and its answers from the tab that has. */
function withStoredRuns(base: Lessons, mine: Lessons, stored: Lessons): Lessons {
  const untouched = Object.entries(stored).filter(([id]) => mine[id] === base[id])
  return mergeRecords(Object.fromEntries(untouched), mine, further)
}

function grownSince(base: Lessons, mine: Lessons): Lessons {
  return Object.fromEntries(Object.entries(mine).filter(([id, { reached }]) => reached > (base[id]?.reached ?? 0)))
}

/** Keeps the further step of each lesson, the higher counts of quiz answers (`predicted`), and all missed questions. */
export function withProgress(learning: Learning, more: Learning): Learning {
  return {
    ...learning,
    lessons: mergeRecords(learning.lessons, more.lessons, further),
    predicted: mergeRecords(learning.predicted, more.predicted, (a, b) => ({
      right: Math.max(a.right, b.right),
      wrong: Math.max(a.wrong, b.wrong),
    })),
    missed: mergeRecords(learning.missed, more.missed, (a, b) => [...new Set([...a, ...b])]),
  }
}

/** Three-way merge: the stored progress with the changes that this tab made since `base`, their common ancestor. */
export function mergedLearning(base: Learning, mine: Learning, stored: Learning): Learning {
  const [ownClearCount, storedClearCount] = [mine.cleared ?? 0, stored.cleared ?? 0]
  if (ownClearCount > storedClearCount) return mine
  if (ownClearCount === storedClearCount)
    return withProgress({ ...mine, lessons: withStoredRuns(base.lessons, mine.lessons, stored.lessons) }, stored)
  // Another tab cleared the progress: only steps that this tab reached since then are added.
  const lessons = grownSince(base.lessons, mine.lessons)
  return withProgress({ ...mine, lessons, predicted: {}, missed: {}, cleared: storedClearCount }, stored)
}
