/**
 * A learner's progress, stored in the browser: the steps reached in each lesson. It can be cleared, exported and
 * imported. `predicted`, `missed` and `predicting` belong to a quiz of earlier releases; we keep them unused.
 */
import { getOrAdd } from '#base/collections.ts'
import { asList, asObject, asTexts, isPlainObject, parseOrUndefined } from '#base/json.ts'
import { countedAnswers, type GivenAnswers, isAnswered, type LessonResult } from '#model/lesson/givenAnswers.ts'
import { PROGRESS_ENTRY } from '#model/lesson/progress.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { App } from '#store/app.ts'
import type { StorageFailure } from '#store/persistence/failure.ts'
import { readVersioned, type LocalStorage, writeVersioned } from '#store/persistence/versioned.ts'
import { mergedLearning } from './learningMerge.ts'

const { key: STORAGE_KEY, version: FORMAT_VERSION } = PROGRESS_ENTRY
const MAX_ENTRIES = 500
const MAX_ID_LENGTH = 120

export interface LessonRecord extends LessonResult {
  /** Number of steps reached. */
  readonly reached: number
  /** Whether the lesson is completed, or the challenge solved. */
  readonly done: boolean
  /** The answers on the screen in `run`, which a reload restores. No result is computed from them. */
  readonly answers?: GivenAnswers
  /** Storage id of the lesson's newest run; absent in records of older versions. */
  readonly run?: string
}

export interface Learning {
  /** Id of the lesson that was opened last, or null. */
  readonly current: string | null
  readonly lessons: Readonly<Record<string, LessonRecord>>
  /** Numbers of right and wrong predictions, by kind of question. */
  readonly predicted: Readonly<Record<string, { readonly right: number; readonly wrong: number }>>
  /** Ids of questions whose last answer was wrong, by scenario. */
  readonly missed: Readonly<Record<string, readonly string[]>>
  /** Whether predictions were switched on. */
  readonly predicting: boolean
  /** How often the learner has cleared the progress. A tab with a lower count is outdated, so it is not merged. */
  readonly cleared?: number
}

export type LearningStore = StoreApi<Learning>

export const NOTHING_LEARNT: Learning = { current: null, lessons: {}, predicted: {}, missed: {}, predicting: false }

const isValidId = (id: string): boolean => id.length <= MAX_ID_LENGTH

function toCount(value: unknown): number {
  return Number.isInteger(value) ? Math.min(1_000_000, Math.max(0, value as number)) : 0
}

function sanitizeEntries<T>(
  value: unknown,
  sanitizeEntry: (entry: Readonly<Record<string, unknown>>, id: string) => T,
): Record<string, T> {
  const entries = Object.entries(asObject(value) ?? {}).slice(0, MAX_ENTRIES)
  return Object.fromEntries(
    entries.flatMap(([id, entry]) => (isValidId(id) && isPlainObject(entry) ? [[id, sanitizeEntry(entry, id)]] : [])),
  )
}

/** Limits for the stored missed questions: scenarios, and questions of each scenario. The newest are kept. */
const MAX_SCENARIOS = 40
const MAX_MISSED = 60

function sanitizeMissed(value: unknown): Record<string, readonly string[]> {
  const lists = Object.entries(asObject(value) ?? {}).filter(([key, ids]) => isValidId(key) && Array.isArray(ids))
  return Object.fromEntries(
    lists.slice(-MAX_SCENARIOS).map(([key, ids]) => [key, asTexts(ids).filter(isValidId).slice(-MAX_MISSED)]),
  )
}

export function sanitizeAnswers(value: unknown): GivenAnswers {
  return sanitizeEntries(value, ({ index, isJudged, isLate, isUnknown }) => ({
    index: Number.isInteger(index) ? toCount(index) : null,
    isJudged: isJudged === true,
    ...(isLate === true && { isLate }),
    ...(isUnknown === true && { isUnknown }),
  }))
}

/** Earlier releases stored some first answers only in `answers`, and of others only their parts, in `answered`. */
function sanitizeFirstAnswers({ firstAnswers, answers, answered }: Readonly<Record<string, unknown>>): GivenAnswers {
  const known = countedAnswers(sanitizeAnswers(firstAnswers), sanitizeAnswers(answers))
  const unknown = asList(answered)
    .slice(0, MAX_ENTRIES)
    .filter((part) => Number.isInteger(part) && !isAnswered(known[part as number]))
    .map((part) => [part, { index: null, isJudged: true, isUnknown: true }])
  return { ...known, ...Object.fromEntries(unknown) }
}

/** By lesson, the part whose question 1.13 replaced. Its right answer has kept its index. */
const REPLACED_QUESTIONS = new Map([
  ['twelve-steps', 13],
  ['duplicate', 1],
])

function sanitizeRecord(record: Readonly<Record<string, unknown>>, id: string): LessonRecord {
  const { reached, done, run, solvedGoals } = record
  const firstAnswers = { ...sanitizeFirstAnswers(record) }
  const answers = { ...sanitizeAnswers(record['answers']) }
  // Only earlier releases wrote `answered`. Their answer keeps its score, but is not one of the new question's.
  const replaced = 'answered' in record ? REPLACED_QUESTIONS.get(id) : undefined
  if (replaced !== undefined) {
    const old = firstAnswers[replaced]
    if (old && isAnswered(old)) firstAnswers[replaced] = { ...old, isJudged: true, isUnknown: true }
    else delete firstAnswers[replaced]
    delete answers[replaced]
  }
  const goals = Object.entries(asObject(solvedGoals) ?? {}).slice(0, MAX_ENTRIES)
  return {
    reached: toCount(reached),
    done: done === true,
    ...(typeof run === 'string' && isValidId(run) && { run }),
    ...(isPlainObject(record['answers']) && { answers }),
    ...(Object.keys(firstAnswers).length > 0 && { firstAnswers }),
    ...(goals.length > 0 && { solvedGoals: Object.fromEntries(goals.map(([part, is]) => [part, is === true])) }),
  }
}

function sanitizeLearning(value: Readonly<Record<string, unknown>>): Learning {
  const { current, lessons, predicted, missed, predicting, cleared } = value
  return {
    current: typeof current === 'string' && isValidId(current) ? current : null,
    lessons: sanitizeEntries(lessons, sanitizeRecord),
    predicted: sanitizeEntries(predicted, ({ right, wrong }) => ({ right: toCount(right), wrong: toCount(wrong) })),
    missed: sanitizeMissed(missed),
    predicting: predicting === true,
    ...(toCount(cleared) > 0 ? { cleared: toCount(cleared) } : {}),
  }
}

/** Parses exported progress; returns null if the text is not valid. */
export function parseLearning(text: string): Learning | null {
  const value = parseOrUndefined(text)
  if (!isPlainObject(value) || value['version'] !== FORMAT_VERSION) return null
  // Scenarios and lessons have the same `version`.
  return isPlainObject(value['lessons']) ? sanitizeLearning(value) : null
}

export function printLearning(learning: Learning): string {
  return JSON.stringify({ version: FORMAT_VERSION, ...learning })
}

/**
 * Creates the store of the progress. Each change is merged with the changes of other tabs before it is written;
 * `mergeStored` merges what another tab stored. The failure `aside` means that unreadable stored data was backed up.
 */
export function createLearningStore(storage: LocalStorage, reportFailure: (failure: StorageFailure | 'aside') => void) {
  const readStored = () => sanitizeLearning(readVersioned(storage, STORAGE_KEY, FORMAT_VERSION) ?? {})
  let lastMerged = readStored()
  const store = createStore<Learning>(() => lastMerged)
  const mergeStored = (): void => {
    lastMerged = mergedLearning(/* common ancestor */ lastMerged, store.getState(), readStored())
    store.setState(lastMerged, /* replace */ true)
  }
  store.subscribe((learning) => {
    if (learning === lastMerged) return // The merge itself has set this state, so there is nothing new to write.
    mergeStored()
    const failure = writeVersioned(storage, STORAGE_KEY, FORMAT_VERSION, lastMerged)
    if (failure) reportFailure(failure)
  })
  return { store, mergeStored }
}

const STORES = new WeakMap<App, LearningStore>()

export function learnerProgressStore(app: App): LearningStore {
  return getOrAdd(STORES, app, () => {
    const { storage, persistence } = app.opener
    const { store, mergeStored } = createLearningStore(storage, persistence.reportProblem)
    globalThis.addEventListener?.('storage', (event: StorageEvent) => {
      // Another tab has written. The key has a version suffix if a newer release owns the plain one.
      if (event.key?.startsWith(STORAGE_KEY)) mergeStored()
    })
    return store
  })
}
