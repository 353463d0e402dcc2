/**
 * The file in which `serve --state` saves its cluster, as lines of JSON. The header line has a fixed length and is
 * rewritten in place; the second line has the scenarios; each further line is a change, such as an added action.
 */
import { crc32 } from 'node:zlib'
import { asObject, parseOrUndefined } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { SavedCluster } from '#live/cluster.ts'
import type { DocumentChange } from '#live/sessionDocument.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

const FORMAT = 'mesoscope-session'
const VERSION = 1
export const HEADER_BYTES = 256
/** How the line of each kind of `DocumentChange` begins. */
const CHANGE_STARTS = ['{"action":', '{"repeat":', '{"framework":']

/** The lines after the header that are known to be complete: their length, and their CRC-32. */
export interface BodyDigest {
  readonly bytes: number
  readonly crc: number
}

export const EMPTY_DIGEST: BodyDigest = { bytes: 0, crc: 0 }

export function extendDigest({ bytes, crc }: BodyDigest, lines: Uint8Array): BodyDigest {
  return { bytes: bytes + lines.length, crc: lines.length === 0 ? crc : crc32(lines, crc) }
}

type Time = Pick<SavedCluster, 'now' | 'speed' | 'paused'>

/** The header. Its checksum covers the body and the header's own values. */
export function formatStateHeader({ now, speed, paused }: Time, { bytes, crc }: BodyDigest): string {
  const values = { format: FORMAT, version: VERSION, now, speed, paused, bytes }
  return `${JSON.stringify({ ...values, crc: crc32(JSON.stringify(values), crc) }).padEnd(HEADER_BYTES - 1)}\n`
}

export function encodeJsonLines(values: readonly object[]): Buffer {
  return Buffer.from(values.map((value) => `${JSON.stringify(value)}\n`).join(''))
}

/** All lines after the header. The original scenario is written only if a reset has replaced it. */
export function bodyLines({ originalScenario: first, startScenario: start, changes }: SavedCluster): Buffer {
  return encodeJsonLines([first === start ? { start } : { start, first }, ...changes])
}

const parseLine = (line: string) => asObject(parseOrUndefined(line)) ?? null

/**
 * Whether the text after the body is empty, or consists of changes that were being written when the process was killed.
 * Those can be dropped, because a request is answered only after the header counts its change.
 */
function isHarmlessTail(tail: string): boolean {
  const lines = tail.split('\n')
  const last = lines.pop() ?? ''
  const isChange = (line: string) => CHANGE_STARTS.some((start) => line.startsWith(start))
  const isLastLinePartialChange = isChange(last) || CHANGE_STARTS.some((start) => start.startsWith(last))
  return isLastLinePartialChange && lines.every((line) => isChange(line) && parseLine(line) !== null)
}

/** Parses a state file. The error completes the sentence "FILE …". */
export function parseState(file: Buffer): Result<SavedCluster, string> {
  const text = file.toString('utf8', 0, HEADER_BYTES)
  if (!text.includes(FORMAT)) return err('is not a state file of `serve --state`')
  const header = parseLine(text)
  if (!header) return err('is damaged: its first line cannot be read')
  if (Number(header['version']) > VERSION)
    return err(`has version ${String(header['version'])} of the format; this program reads version ${VERSION}`)
  const { now, speed, paused, bytes } = header as unknown as Time & BodyDigest
  const end = HEADER_BYTES + bytes
  if (file.length < end) return err(`is damaged: it ends after ${file.length} of ${end} bytes`)
  const body = file.subarray(HEADER_BYTES, end)
  if (formatStateHeader({ now, speed, paused }, extendDigest(EMPTY_DIGEST, body)) !== text)
    return err('is damaged: its checksum does not match')
  if (!isHarmlessTail(file.toString('utf8', end))) return err(`is damaged: it has other data after byte ${end}`)
  const [scenarios, ...changeLines] = body.toString('utf8').trimEnd().split('\n').map(parseLine)
  if (!scenarios || changeLines.includes(null)) return err('is damaged: a line is not JSON')
  const { start, first = start } = scenarios as { start: ScenarioDocument; first?: ScenarioDocument }
  const changes = changeLines as unknown as readonly DocumentChange[]
  return ok({ originalScenario: first, startScenario: start, changes, now, speed, paused })
}
