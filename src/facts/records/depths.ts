import type { Depth } from '#model/trace/records.ts'

/**
 * The zoom levels of the detailed sequence diagram. Messages shows what passes between programs. Inside adds the calls
 * between the components of a program. Wire shows every message, including acknowledgements and pings.
 */
export const DEPTH = { messages: 1, inside: 2, wire: 3 } as const satisfies Record<string, Depth>
