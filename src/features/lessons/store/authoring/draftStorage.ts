/** The user's own lessons in IndexedDB. A draft may be incomplete, so it is not validated as a lesson when it is read. */
import { isPlainObject } from '#base/json.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { KeyValueStorage } from '#store/persistence/storage.ts'

const PREFIX = 'lesson/'
const VERSION = 1

export interface Draft {
  readonly id: string
  /** Revision counter: 0 until first saved. A tab overwrites only the edition that it has read. */
  readonly edition: number
  readonly savedAtMs: number
  readonly lesson: Lesson
  /** Whether the scenario was imported, and so must not be written to the page's URL. */
  readonly isImported: boolean
}

/** Null if the value is damaged, deleted, or written by a newer version. */
export function parseDraft(value: unknown): Draft | null {
  if (!isPlainObject(value) || value['version'] !== VERSION) return null
  const { id, edition, savedAtMs, lesson, isImported } = value
  if (typeof id !== 'string' || typeof edition !== 'number' || typeof savedAtMs !== 'number') return null
  if (!isPlainObject(lesson) || !Array.isArray(lesson['parts']) || !lesson['parts'].every(isPlainObject)) return null
  if (!parseScenario(lesson['scenario']).ok) return null
  return { id, edition, savedAtMs, lesson: lesson as unknown as Lesson, isImported: isImported === true }
}

export function storedDraft(draft: Draft): object {
  return { version: VERSION, ...draft }
}

/** Newest first. */
export async function listDrafts(storage: KeyValueStorage): Promise<readonly Draft[]> {
  const entries = await storage.list(PREFIX)
  return entries.flatMap((entry) => parseDraft(entry) ?? []).toSorted((a, b) => b.savedAtMs - a.savedAtMs)
}

/** `deleted`: the entry is a tombstone or unreadable. Null: the id was never stored. */
export async function loadDraft(storage: KeyValueStorage, id: string): Promise<Draft | 'deleted' | null> {
  const entry = await storage.get(PREFIX + id)
  return entry === undefined ? null : (parseDraft(entry) ?? 'deleted')
}

/** Stores a draft as its next edition. If another tab has changed or deleted it, it is stored under `idOnConflict`. */
export async function saveDraft(storage: KeyValueStorage, draft: Draft, idOnConflict: string): Promise<Draft> {
  let saved = draft
  await storage.change([PREFIX + draft.id], ([entry]) => {
    const isUnchanged = entry === undefined || (isPlainObject(entry) && entry['edition'] === draft.edition)
    saved = { ...draft, id: isUnchanged ? draft.id : idOnConflict, edition: draft.edition + 1, savedAtMs: Date.now() }
    return { [PREFIX + saved.id]: storedDraft(saved) }
  })
  return saved
}

/** Leaves a tombstone, so that a deleted lesson is not migrated again from the older storyboard format. */
export function deleteDraft(storage: KeyValueStorage, id: string): Promise<void> {
  return storage.change([], () => ({ [PREFIX + id]: { version: VERSION } }))
}
