/** A run as a Mermaid sequence diagram, for documents and tickets. */
import type { TraceStore } from '#model/trace/store.ts'
import { sequence, type SequenceOptions } from './sequence.ts'

/**
 * Prints the lanes of the depth as participants, and each message with its ordinal and the virtual ms of its
 * departure. Ends with a line end.
 */
export function mermaid(trace: TraceStore, options: SequenceOptions): string {
  const { lanes, messages, idOf, nameOf } = sequence(trace, options)
  const lines = ['sequenceDiagram']
  // The prefix of an id makes Mermaid's keywords harmless.
  for (const lane of lanes) lines.push(`  participant ${idOf(lane)} as ${mermaidEscaped(nameOf(lane))}`)
  for (const { ordinal, at, from, to, label, isLost } of messages) {
    lines.push(`  ${idOf(from)}${isLost ? '-x' : '->>'}${idOf(to)}: [${ordinal}] ${at} ms ${mermaidEscaped(label)}`)
  }
  return `${lines.join('\n')}\n`
}

/** Maximum length of a text that Mermaid draws, unless the page sets a higher `maxTextSize`. */
export const MERMAID_DRAWS = 50_000

/** Escapes `;`, `#`, control characters, `<br>` and `$$`, which have a meaning in Mermaid. */
export function mermaidEscaped(text: string): string {
  return text.replace(/[#;<$]/g, (letter) => `#${letter.charCodeAt(0)};`).replace(/\p{Cc}/gu, ' ')
}
