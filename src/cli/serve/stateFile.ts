/**
 * Saves the server's simulated cluster, so that killing the process loses no acknowledged request. The file is an
 * append-only log of changes, after a fixed-size header with the clock and the log's length and checksum.
 */
import { closeSync, fdatasyncSync, openSync, renameSync, rmSync, writeSync } from 'node:fs'
import type { SavedCluster } from '#live/cluster.ts'
import {
  type BodyDigest,
  bodyLines,
  extendDigest,
  EMPTY_DIGEST,
  HEADER_BYTES,
  formatStateHeader,
  encodeJsonLines,
} from './stateFormat.ts'

/** Apps may contain secrets, so only the user can read the file. */
const PRIVATE = 0o600

function writeAt(handle: number, bytes: Uint8Array, position: number): void {
  for (let done = 0; done < bytes.length;) done += writeSync(handle, bytes, done, bytes.length - done, position + done)
}

/** The open file and what it holds. */
interface Written {
  readonly handle: number
  readonly changes: SavedCluster['changes']
  changeCount: number
  digest: BodyDigest
  header: string
}

export class StateFile {
  readonly path: string
  private written: Written | null = null

  constructor(path: string) {
    this.path = path
  }

  /** Writes what has changed since the last call. Throws if that fails; the next call then tries again. */
  save(saved: SavedCluster): void {
    const { written } = this
    // A session only appends to its array of changes, so a different array means a different session.
    if (written?.changes !== saved.changes) return this.replace(saved)
    const { handle } = written
    const hasChanges = written.changeCount < saved.changes.length
    if (hasChanges) {
      const lines = encodeJsonLines(saved.changes.slice(written.changeCount))
      writeAt(handle, lines, HEADER_BYTES + written.digest.bytes)
      // The header must not reach the disk before the lines that it counts.
      fdatasyncSync(handle)
      written.digest = extendDigest(written.digest, lines)
      written.changeCount = saved.changes.length
    }
    const header = formatStateHeader(saved, written.digest)
    if (header === written.header) return
    writeAt(handle, Buffer.from(header), 0)
    if (hasChanges) fdatasyncSync(handle) // If only the clock has moved, we do not wait for the disk.
    written.header = header
  }

  close(): void {
    if (this.written) closeSync(this.written.handle)
    this.written = null
  }

  /** Writes a whole session beside the file, and then puts it in the file's place. */
  private replace(saved: SavedCluster): void {
    const lines = bodyLines(saved)
    const digest = extendDigest(EMPTY_DIGEST, lines)
    const header = formatStateHeader(saved, digest)
    const draft = `${this.path}.new`
    rmSync(draft, { force: true })
    const handle = openSync(draft, 'wx', PRIVATE)
    try {
      writeAt(handle, Buffer.concat([Buffer.from(header), lines]), 0)
      fdatasyncSync(handle)
    } catch (error) {
      rmSync(draft, { force: true })
      throw error
    } finally {
      closeSync(handle)
    }
    // Windows cannot replace an open file.
    this.close()
    renameSync(draft, this.path)
    const { changes } = saved
    this.written = { handle: openSync(this.path, 'r+'), changes, changeCount: changes.length, digest, header }
  }
}
