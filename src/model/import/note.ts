/**
 * Collects the warnings ("notes") that an import shows, such as tasks that it had to leave out. A `NoteKey` is a key of
 * the texts in `content/locales/en/import.ts`.
 */
import { pushTo } from '#base/collections.ts'
import type { ReadFile } from './files.ts'

export type NoteKey =
  | 'noAgents'
  | 'noMarathon'
  | 'taskTooLarge'
  | 'taskUnreadable'
  | 'taskWithoutAgent'
  | 'unreachable'
  | 'usedWithoutTasks'
  | 'appRefused'
  | 'appGuessed'
  | 'inactiveAgent'
  | 'inactiveFramework'
  | 'waits'
  | 'failed'
  | 'offeredAgents'
  | 'foreign'
  | 'run'
  | 'notJson'
  | 'besideScenario'
  | 'unneeded'
  | 'posted'
  | 'noState'
  | 'otherAgents'
  | 'emptyAgent'
  | 'noApps'
  | 'noId'
  | 'appLeftOut'
  | 'appRepeated'
  | 'marathonGuessed'

export interface Note {
  readonly key: NoteKey
  readonly params: Readonly<Record<string, string | number>>
}

/** Notes about tasks and agents, of which a dump can have thousands. They list at most `FIRST_FEW` names. */
const BULK_NOTES: ReadonlySet<NoteKey> = new Set([
  'taskTooLarge',
  'taskUnreadable',
  'taskWithoutAgent',
  'unreachable',
  'usedWithoutTasks',
])
const FIRST_FEW = 3
/** Maximum names in the note about unneeded files: a diagnostics bundle has thousands of logs. */
const MAX_UNNEEDED = 50

function maxNamesOf(key: NoteKey): number {
  if (BULK_NOTES.has(key)) return FIRST_FEW
  return key === 'unneeded' ? MAX_UNNEEDED : Infinity
}

/** The first names, followed by the number of the others. */
export function abbreviateNames(names: readonly string[], max: number): string {
  return [...names.slice(0, max), ...(names.length > max ? [`… (+${names.length - max})`] : [])].join(', ')
}

/** Collects notes. Notes with the same key are merged into one with a count and the first names. */
export class Notes {
  readonly #names = new Map<NoteKey, string[]>()

  add(key: NoteKey, name: string): void {
    pushTo(this.#names, key, name)
  }

  all(maxNames = Infinity): readonly Note[] {
    return [...this.#names].map(([key, names]) => {
      const max = Math.min(maxNamesOf(key), maxNames)
      return { key, params: { count: names.length, names: abbreviateNames(names, max) } }
    })
  }
}

/** Names the documents that were found inside mails or issues (posts), as `file:line`. */
export function notePosts(files: readonly ReadFile[], notes: Notes): void {
  for (const { name, post } of files) if (post) notes.add('posted', `${name}:${post.line}`)
}
