/** A file that the user gives to the web page or the CLI for import, and the reasons why a file may be unreadable. */
import type { DecodeError } from './bytes.ts'

export interface Input {
  readonly name: string
  readonly size: number
  /** Whether the file came from a folder or an archive, where unrelated files are expected. */
  readonly isInside: boolean
  /** Reads a range, so that a large archive need not fit into memory. */
  readonly bytes: (from: number, to: number) => Promise<Uint8Array>
}

export type UnreadableReason =
  | DecodeError
  | { readonly why: 'empty' | 'damaged' | 'checksum' | 'password' }
  | { readonly why: 'method'; readonly method: string }
  /** `limit`: MB. `noRoom`: too large together with the files before it. */
  | { readonly why: 'tooLarge' | 'noRoom' | 'yamlTooLarge' | 'postTooLarge'; readonly limit: number }
  | { readonly why: 'tooDeep'; readonly limit: number }
  | { readonly why: 'yaml'; readonly line: number; readonly error: string }
  /** YAML that cannot be parsed before its template is rendered. */
  | { readonly why: 'template' | 'templateLogic'; readonly line: number; readonly placeholder: string }

export class UnreadableFileError extends Error {
  readonly reason: UnreadableReason

  constructor(reason: UnreadableReason) {
    super(reason.why)
    this.reason = reason
  }
}

/** Hidden files and `node_modules` are skipped in folders and archives. */
export function isHiddenPath(path: string): boolean {
  return /(?:^|[/\\])(?:\.[^./\\]|node_modules[/\\])/.test(path)
}

export function joinBytes(chunks: readonly Uint8Array[]): Uint8Array {
  const joined = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const chunk of chunks) {
    joined.set(chunk, at)
    at += chunk.length
  }
  return joined
}

export const isGzip = ([a, b]: Uint8Array): boolean => a === 0x1f && b === 0x8b

/** A zip archive begins with "PK" and the bytes 3, 4; an empty one with "PK" and 5, 6. */
export async function isZip(input: Input): Promise<boolean> {
  const [a, b, c, d] = await input.bytes(0, Math.min(4, input.size))
  return a === 0x50 && b === 0x4b && ((c === 3 && d === 4) || (c === 5 && d === 6))
}
