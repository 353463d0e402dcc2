/**
 * Parses the text of the search field: words, and filters such as `kind:decline lane:master app:/web refuseSeconds=5
 * is:unanswered`.
 */
import { MESSAGE_KINDS, type MessageKind } from '#model/messages/catalogue.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { lostAcknowledgements, unansweredOffers, type Query } from './select.ts'

/** The values of the filter `is:`, which finds unanswered offers or lost acknowledgements. */
export const PRESETS = ['unanswered', 'lostAck'] as const
export type Preset = (typeof PRESETS)[number]

export interface ParsedSearch {
  /** All search words, in lower case. */
  readonly words: readonly string[]
  readonly query: Query
  readonly presets: readonly Preset[]
}

/** Parses the text. A term that is not a filter counts as a word, so that no text is an error. */
export function parseSearchText(text: string): ParsedSearch {
  const words: string[] = []
  const presets: Preset[] = []
  const query: { kinds?: MessageKind[]; lanes?: string[]; app?: string; field?: string } = {}
  for (const part of text.split(/\s+/).filter(Boolean)) {
    const [, prefix = '', value = ''] = /^(kind|lane|app|is):(.+)$/i.exec(part) ?? []
    const kind = MESSAGE_KINDS.find((name) => name === value.toLowerCase())
    const preset = PRESETS.find((name) => name.toLowerCase() === value.toLowerCase())
    const filter = prefix.toLowerCase()
    if (filter === 'kind' && kind) (query.kinds ??= []).push(kind)
    else if (filter === 'is' && preset) presets.push(preset)
    else if (filter === 'lane') (query.lanes ??= []).push(value)
    else if (filter === 'app') query.app = value
    else if (/^[A-Za-z][\w.]*=./.test(part)) query.field = part
    else words.push(part.toLowerCase())
  }
  return { words, query, presets }
}

/** Indexes of `sent` records: offers unanswered at the record `ordinal`, or acknowledgements lost in the whole run. */
export function presetRecords(trace: TraceStore, preset: Preset, ordinal: number): readonly number[] {
  return preset === 'unanswered' ? unansweredOffers(trace, ordinal) : lostAcknowledgements(trace)
}

/** Text with the filter added, or removed if it was present. */
export function toggleSearchFilter(text: string, filter: string): string {
  const parts = text.split(/\s+/).filter(Boolean)
  const otherParts = parts.filter((part) => part !== filter)
  return (otherParts.length < parts.length ? otherParts : [...otherParts, filter]).join(' ')
}
