/** Prints a note on standard error for each action that was not possible at its time. */
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TracePiece } from '#model/trace/piece.ts'
import { RECORD } from '#model/trace/records.ts'

/** Maximum number of printed notes; further ones are only counted. */
const MOST = 20

export class RefusedActions {
  private readonly strings: string[] = []
  private readonly notes: string[] = []
  private count = 0

  /** Reads a chunk. Chunks must be passed in the order of the trace, from the first on. */
  add(chunk: TraceChunk): void {
    for (const text of chunk.strings) this.strings.push(text)
    if (!chunk.type.includes(RECORD.action)) return
    const piece = new TracePiece(chunk, this.strings)
    for (let i = 0; i < piece.count; i += 1)
      if (piece.type[i] === RECORD.action) this.note(piece.at[i] ?? 0, piece.bodyText(i))
  }

  private note(at: number, body: string): void {
    const { do: name, impossible } = JSON.parse(body) as { readonly do: string; readonly impossible?: string }
    if (impossible === undefined) return
    this.count += 1
    if (this.count <= MOST) this.notes.push(`note: ${name} at ${at / 1000} s did nothing: ${impossible}`)
  }

  text(): string {
    const more = this.count > MOST ? [`note: ${this.count - MOST} more actions did nothing`] : []
    return [...this.notes, ...more].map((line) => `${line}\n`).join('')
  }
}
