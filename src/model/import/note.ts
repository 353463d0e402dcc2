/**
 * Collects the warnings ("notes") that an import shows, such as tasks that it had to leave out. A `NoteKey` is a key of
 * the texts in `content/locales/en/import.ts`.
 */
import { pushTo } from '#base/collections.ts'
import type { ReadFilesResult } from './files.ts'

export type NoteKey =
  | 'noAgents'
  | 'noMarathon'
  | 'marathonAdded'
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
  | 'delayed'
  | 'failed'
  | 'failedTasks'
  | 'onlyFailedTasks'
  | 'offeredAgents'
  | 'foreign'
  | 'dumpEntry'
  | 'run'
  | 'notJson'
  | 'besideScenario'
  | 'unneeded'
  | 'templates'
  | 'posted'
  | 'fragments'
  | 'noState'
  | 'otherAgents'
  | 'emptyAgent'
  | 'noApps'
  | 'noId'
  | 'appLeftOut'
  | 'appRepeated'
  | 'marathonGuessed'
  | 'releaseBugs'
  | 'invalidFlags'
  | 'unusedFlags'
  | 'infoUnmatched'
  | 'keysKept'
  | 'groupDependencies'
  | 'attributeRepeated'

export interface Note {
  readonly key: NoteKey
  readonly params: Readonly<Record<string, string | number>>
}

/** How many names a note lists, if there can be thousands: tasks and agents of a dump, or logs of a bundle. */
const MAX_NAMES: Readonly<Partial<Record<NoteKey, number>>> = {
  taskTooLarge: 3,
  taskUnreadable: 3,
  taskWithoutAgent: 3,
  unreachable: 3,
  usedWithoutTasks: 3,
  attributeRepeated: 3,
  unneeded: 50,
}

/** The first names, followed by the number of the others. */
export function abbreviateNames(names: readonly string[], max: number, separator = ', '): string {
  return [...names.slice(0, max), ...(names.length > max ? [`… (+${names.length - max})`] : [])].join(separator)
}

/** Collects notes. Notes with the same key are merged into one with a count and the first names. */
export class Notes {
  readonly #names = new Map<NoteKey, string[]>()

  add(key: NoteKey, name: string): void {
    pushTo(this.#names, key, name)
  }

  all(maxNames = Infinity): readonly Note[] {
    return [...this.#names].map(([key, names]) => {
      const max = Math.min(MAX_NAMES[key] ?? Infinity, maxNames)
      return { key, params: { count: names.length, names: abbreviateNames(names, max) } }
    })
  }
}

/** Names the documents and fragments inside mails or issues (posts) as `file:line`, and the files that were skipped. */
export function noteFiles({ files, unneeded, templates }: ReadFilesResult, notes: Notes): void {
  for (const { name, post, fragmentLines = [] } of files) {
    if (post) notes.add('posted', `${name}:${post.line}`)
    for (const line of fragmentLines) notes.add('fragments', `${name}:${line}`)
  }
  for (const name of templates) notes.add('templates', name)
  for (const name of unneeded) notes.add('unneeded', name)
}
