/** Reads files for `import`, including those in folders and zip archives, in any text encoding. */
import path from 'node:path'
import { textOfBytes } from '#model/bring/bytes.ts'
import type { Named } from '#model/bring/gather.ts'
import { recogniseText } from '#model/bring/recognise.ts'
import { gzippedJson } from '#model/bring/gzip.ts'
import { filesInZip, isZip } from '#model/bring/zip.ts'
import { inflate } from './deflate.ts'
import { onOneLine, Problem } from './problem.ts'
import { filesBelow, isFolder, type Place, readBytes, refusedWords } from './world.ts'

/**
 * Maximum size of a file, and of all files together: a cluster of ten thousand agents with a hundred thousand tasks
 * needs about half of it.
 */
export const LARGEST_MB = 256
const LARGEST = LARGEST_MB * 1024 * 1024

export interface BroughtText {
  readonly name: string
  readonly text: string
}

export interface BroughtTexts {
  readonly texts: readonly BroughtText[]
  /** `NAME: …` for each text in a folder or an archive whose encoding is not supported. */
  readonly refused: readonly string[]
}

/** Names of files that are read from folders and archives, because they can contain JSON or YAML. */
const READABLE = /\.(?:json5?|json\.gz|jsonc|js|txt|ya?ml|template|tmpl|tpl|j2)$|^[^.]+$/i

function isReadable(name: string): boolean {
  const base = path.basename(name)
  return !base.startsWith('.') && !name.includes('node_modules/') && READABLE.test(base)
}

/** Texts of the named files. In folders and archives, files that are not text are skipped. */
export async function broughtTexts(words: readonly string[], place: Place): Promise<BroughtTexts> {
  const found: BroughtText[] = []
  const refused: string[] = []
  let room = LARGEST
  const take = async (name: string, stored: Uint8Array, isNamed: boolean): Promise<void> => {
    const packed = gzippedJson(name, stored, inflate)
    room -= packed?.size ?? stored.length
    if (room < 0) throw new Problem(`${name}: with it the files are larger than ${LARGEST_MB} MB`)
    const unpacked = await packed?.read().catch(() => {
      throw new Problem(`${name}: the gzip archive is damaged`)
    })
    const text = textOfBytes(unpacked ?? stored)
    if (text.ok) found.push({ name, text: text.value })
    else if (isNamed) throw new Problem(`${name}: ${refusedWords(text.error)}`)
    else if (text.error.why === 'encoding') refused.push(`${name}: ${refusedWords(text.error)}`)
  }
  const open = async (name: string, isNamed: boolean): Promise<void> => {
    const bytes = readBytes(place, name)
    if (!isZip(bytes)) return take(name, bytes, isNamed)
    const files = filesInZip(bytes, inflate)
    if (!files) throw new Problem(`${name}: the zip archive is damaged`)
    for (const file of files) {
      if (!isReadable(file.name)) continue
      if (file.size > room) throw new Problem(`${name}: ${file.name} is larger than ${LARGEST_MB} MB`)
      const bytesInside = await file.read().catch(() => {
        throw new Problem(`${name}: ${file.name} is damaged`)
      })
      await take(`${name}/${file.name}`, bytesInside, false)
    }
  }
  for (const word of words) {
    if (word === '-' || !isFolder(place, word)) await open(word, true)
    else for (const name of filesBelow(place, word)) if (isReadable(name)) await open(name, false)
  }
  return { texts: found, refused }
}

/** Recognises the texts; refused ones are reported on standard error. */
export function namedIn({ texts, refused }: BroughtTexts): readonly Named[] {
  for (const line of refused) console.error(onOneLine(line))
  return texts.map(({ name, text }) => ({ name, found: recogniseText(text) }))
}
