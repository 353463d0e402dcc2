/** Parses a share link's briefing: its author's title, note and question, and the record where playback stops. */
import type { Params } from './fragment.ts'
import { type LinkBriefing, type LinkPosition, UNTIMED } from './types.ts'

/** Maximum length of each text in characters; the rest is cut off. */
export const MAX_BRIEFING_LENGTHS = { title: 120, note: 600, question: 300 } as const

/** Characters that could mislead a user: control characters, and marks that change the direction of text. */
const INVISIBLE_CHARACTERS = /[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu

/** Sanitises a text from a link for display: removes invisible characters, and line breaks unless `hasLines` is set. */
export function sanitizeLinkText(text: string, maxLength: number, hasLines = false): string {
  const lines = text.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => line.replace(INVISIBLE_CHARACTERS, ' '))
  const cleaned = lines.join(hasLines ? '\n' : ' ').trim()
  return cleaned.length <= maxLength ? cleaned : [...cleaned].slice(0, maxLength).join('').trimEnd()
}

/** Parses a trace record's index, time in ms and name (`240@9004:OFFERS`), or only its index (`240`). */
function readUntil(text: string | undefined): LinkPosition | null {
  const match = /^(\d{1,9})(?:@(\d{1,12}):(.{0,200}))?$/.exec(text ?? '')
  if (!match) return null
  const [, ordinal, at, name = ''] = match
  return { ordinal: Number(ordinal), at: at === undefined ? UNTIMED : Number(at), name, checksum: null }
}

/** Briefing of a link, or null if it has none of these keys. */
export function readBriefing({ title = '', note = '', ask = '', to }: Params): LinkBriefing | null {
  const briefing = {
    title: sanitizeLinkText(title, MAX_BRIEFING_LENGTHS.title),
    note: sanitizeLinkText(note, MAX_BRIEFING_LENGTHS.note, /* hasLines */ true),
    question: sanitizeLinkText(ask, MAX_BRIEFING_LENGTHS.question),
    until: readUntil(to),
  }
  return Object.values(briefing).some(Boolean) ? briefing : null
}
