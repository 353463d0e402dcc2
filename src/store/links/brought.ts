/**
 * Reads files and texts that were dropped, pasted or selected: unpacks archives, decodes texts and recognizes each by
 * its content.
 */
import { type Refused, textOfBytes } from '#model/bring/bytes.ts'
import { type Recognised, recogniseText } from '#model/bring/recognise.ts'
import { gzippedJson } from '#model/bring/gzip.ts'
import { filesInZip, isZip } from '#model/bring/zip.ts'
import type { Notice } from '../session/session.ts'
import { inflate } from './deflate.ts'
import { HIDDEN, type Source } from './sources.ts'

/** Size limit, for single files and for all together; larger ones are refused without being read. */
export const LARGEST_MB = 64
const LARGEST = LARGEST_MB * 1024 * 1024

export interface ReadFile {
  readonly name: string
  readonly text: string
  readonly found: Recognised
}

export interface ReadFiles {
  readonly files: readonly ReadFile[]
  readonly refused: readonly Omit<Notice, 'n'>[]
}

function refusal(name: string, refused: Refused): Omit<Notice, 'n'> {
  if (refused.why === 'binary') return { key: 'notice.import.notText', params: { name }, tone: 'error' }
  const { encoding, line } = refused
  return { key: 'notice.import.encoding', params: { name, encoding, line }, tone: 'error' }
}

const TOO_LARGE = { key: 'notice.import.tooLarge', params: { limit: LARGEST_MB }, tone: 'error' } as const

export function readText(name: string, text: string): ReadFile {
  return { name, text, found: recogniseText(text) }
}

export async function readSources(sources: readonly Source[]): Promise<ReadFiles> {
  const files: ReadFile[] = []
  const refused: Omit<Notice, 'n'>[] = []
  let room = LARGEST
  const fits = (size: number): boolean => {
    room -= size
    return room >= 0
  }
  const damaged = (name: string): void =>
    void refused.push({ key: 'notice.import.damaged', params: { name }, tone: 'error' })
  const take = async (name: string, stored: Uint8Array, isInside: boolean): Promise<void> => {
    const packed = gzippedJson(name, stored, inflate)
    if (packed && !fits(packed.size)) return
    const bytes = packed ? await packed.read().catch(() => null) : stored
    if (!bytes) return damaged(name)
    const text = textOfBytes(bytes)
    if (text.ok) files.push(readText(name, text.value))
    else if (!isInside || text.error.why === 'encoding') refused.push(refusal(name, text.error))
  }
  for (const { name, size, bytes: read, isInside } of sources) {
    if (isInside && HIDDEN.test(name)) continue
    if (!fits(size)) return { files, refused: [...refused, TOO_LARGE] }
    const bytes = await read()
    const zipped = isZip(bytes) ? filesInZip(bytes, inflate) : null
    if (!zipped) {
      await take(name, bytes, isInside)
      continue
    }
    for (const file of zipped) {
      if (HIDDEN.test(file.name)) continue
      if (!fits(file.size)) return { files, refused: [...refused, TOO_LARGE] }
      const inside = await file.read().catch(() => null)
      if (inside) await take(`${name}/${file.name}`, inside, true)
      else damaged(`${name}/${file.name}`)
    }
  }
  return { files, refused: room < 0 ? [...refused, TOO_LARGE] : refused }
}
