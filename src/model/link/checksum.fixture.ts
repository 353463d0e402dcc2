import type { TraceStore } from '../trace/store.ts'
import { TraceChecksums } from './checksum.ts'

/** Checksum of the records up to one, computed anew. */
export function checksumOf(trace: TraceStore, ordinal: number): string {
  return new TraceChecksums(trace).at(ordinal)
}
