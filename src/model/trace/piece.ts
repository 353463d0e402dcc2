/** One chunk of a trace, readable without the chunks before it: for programs that stream a trace. */
import { decodeText } from '#base/platform.ts'
import type { TraceChunk } from './chunk.ts'
import { RecordColumns } from './readable.ts'

export class TracePiece extends RecordColumns {
  declare readonly first: number
  declare readonly bodyStart: Uint32Array
  declare readonly arena: Uint8Array

  /** `strings`: all interned strings of the trace so far, including those of this chunk. */
  constructor(chunk: TraceChunk, strings: readonly string[]) {
    super()
    Object.assign(this, chunk, { strings })
  }

  bodyText(i: number): string {
    return decodeText(this.arena, this.bodyStart[i] as number, this.bodyStart[i + 1] as number)
  }
}
