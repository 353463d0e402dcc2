/** The strings of a run's trace. Each is stored once; records refer to it by its id, which counts up from 0. */
export class StringTable {
  /** The strings from `firstKeptId` on. */
  texts: string[] = []
  private firstKeptId = 0
  /** Id of the first string that `takeNew` has not returned yet. */
  private firstNewId = 0
  private readonly ids = new Map<string, number>()
  /** The `ids` of the table that this one was forked from. */
  private parentIds: ReadonlyMap<string, number> | null = null
  private readonly keepsAll: boolean

  /** Without `keepsAll`, `texts` drops the strings that `takeNew` has returned, to save memory. */
  constructor(keepsAll = true) {
    this.keepsAll = keepsAll
  }

  /** A table that starts with the strings of an earlier run. `takeNew` will not return them. */
  static continuing(texts: readonly string[]): StringTable {
    const table = new StringTable()
    for (const text of texts) table.ids.set(text, table.append(text))
    table.firstNewId = texts.length
    return table
  }

  /** As `continuing`, but shares `ids`. This table needs `keepsAll`, and must not grow while the fork is used. */
  fork(): StringTable {
    // `intern` searches only one parent, so the fork of a fork builds its own `ids`.
    if (this.parentIds) return StringTable.continuing(this.texts)
    const table = new StringTable()
    table.texts = [...this.texts]
    table.firstNewId = this.texts.length
    table.parentIds = this.ids
    return table
  }

  get count(): number {
    return this.firstKeptId + this.texts.length
  }

  /** Returns the id of a string, and adds the string if it is new. */
  intern(text: string): number {
    let id = this.ids.get(text) ?? this.parentIds?.get(text)
    if (id === undefined) {
      id = this.append(text)
      this.ids.set(text, id)
    }
    return id
  }

  /** Adds a string without entering it in `ids`. The caller must keep the returned id: `intern` cannot find it. */
  append(text: string): number {
    return this.firstKeptId + this.texts.push(text) - 1
  }

  /** The strings that were added since the last call, and the id of the first. */
  takeNew(): { readonly stringsFirst: number; readonly strings: string[] } {
    const taken = { stringsFirst: this.firstNewId, strings: this.texts.slice(this.firstNewId - this.firstKeptId) }
    this.firstNewId = this.count
    if (!this.keepsAll) {
      this.firstKeptId = this.firstNewId
      this.texts = []
    }
    return taken
  }

  /** Frees memory once nothing is added any more. */
  close(): void {
    this.ids.clear()
  }
}
