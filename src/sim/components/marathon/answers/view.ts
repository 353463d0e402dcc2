/** Books of Marathon's leading instance and the current time, for read requests. */
import type { SimTime } from '#base/units.ts'
import type { WorldView } from '../../../kernel/definition.ts'
import type { Served } from '../../served.ts'
import type { MarathonBooks } from '../books.ts'

export interface MarathonView {
  readonly books: MarathonBooks
  readonly now: SimTime
  /** Null outside a live cluster. */
  readonly served: Served | null
}

/** Returns null while no instance of the framework leads. */
export function marathonView(world: WorldView, framework: string, served: Served | null = null): MarathonView | null {
  const leader = [`${framework}~2`, framework].find((id) => world.stateOf(id)?.startsWith('leading') ?? false)
  const books = leader === undefined ? null : (world.booksOf(leader) as MarathonBooks | null)
  return books && { books, now: world.now, served }
}
