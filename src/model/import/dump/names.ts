/** Converts names of a real cluster to unique ids of components, without reserved characters. */
import { RESERVED_IDS } from '../../scenario/leaves.ts'

const MAX_ID_LENGTH = 90

export class UniqueIds {
  readonly #taken = new Set<string>(RESERVED_IDS)

  /** Returns the name itself if it is a valid and unused id. */
  idFor(name: string): string {
    const plain =
      name
        .replace(/[:@/#~\s\p{Cc}]+/gu, '-')
        .replace(/^-+|-+$/g, '')
        .slice(0, MAX_ID_LENGTH) || 'unnamed'
    let id = plain
    for (let n = 2; this.#taken.has(id); n += 1) id = `${plain}-${n}`
    this.#taken.add(id)
    return id
  }
}
