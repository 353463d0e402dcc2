/**
 * Messages in the causal past and future of the selected record, cached until the selection changes or the run grows.
 */
import { futureOf, pastOf } from '#derive/search/cone.ts'
import { RECORD } from '#model/trace/records.ts'
import type { Cone } from './draw/frame.ts'
import type { DiagramProps } from './types.ts'

export class Cones {
  private known: { readonly of: number; readonly count: number; readonly cone: Cone } | null = null

  /** Clears the cache, for another run or view. */
  forget(): void {
    this.known = null
  }

  of({ selection, trace }: Pick<DiagramProps, 'selection' | 'trace'>): Cone | null {
    if (selection === null || selection >= trace.count) return null
    if (this.known?.of === selection && this.known.count === trace.count) return this.known.cone
    const start = trace.type[selection] === RECORD.sent ? selection : ((trace.link[selection] ?? selection) as number)
    const cone = {
      past: new Set(pastOf(trace, selection)),
      future: new Set(
        futureOf(trace, Math.max(0, trace.type[selection] === RECORD.delivered ? selection : start), trace.count - 1),
      ),
    }
    this.known = { of: selection, count: trace.count, cone }
    return cone
  }
}
