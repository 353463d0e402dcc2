/**
 * Notes of an import about its scenario: a key of the texts in `content/locales/en/import.ts`, and the values that
 * are inserted.
 */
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
  | 'renamed'
  | 'inactiveAgent'
  | 'inactiveFramework'
  | 'waits'
  | 'pods'
  | 'podTasks'
  | 'foreign'
  | 'skipped'

export interface Note {
  readonly key: NoteKey
  readonly params: Readonly<Record<string, string | number>>
}

/** Collects notes. Notes with the same key are merged into one with a count and the first names. */
export class Notes {
  readonly #names = new Map<NoteKey, string[]>()

  add(key: NoteKey, name: string): void {
    const known = this.#names.get(key)
    if (known) known.push(name)
    else this.#names.set(key, [name])
  }

  all(): readonly Note[] {
    return [...this.#names].map(([key, names]) => ({
      key,
      params: {
        count: names.length,
        names: names.length > 3 ? `${names.slice(0, 3).join(', ')}, …` : names.join(', '),
      },
    }))
  }
}
