/** Breaks labels into lines, so that none is ever cut. */
import type { WidthOf } from '../widgets/textWidth.ts'

/** A Chinese character with its punctuation, a word with its unit (`4 CPUs`, `4 个 CPU`), `4% < 7%`, or a space. */
const WORDS =
  /[\u3400-\u9fff][，。：；、）！？》」』”’]*|[^\s\u3400-\u9fff][^\s\u3400-\u9fff，：、]*[，：、]?(?:(?<=\d) (?:个 )?(?:[CG]PUs?|[MG]B|m?s|min)\b[）、，),:;]*|(?<=%) [<=] \d[\d.,]*%[）、，),:;]*)?\s*|\s+/gu
/** Between the parts of a name: `Run|Task|Message`, `TASK_|RUNNING`, `/shop/|web`. */
const JOINTS = /(?<=[a-z])(?=[A-Z])|(?<=[_/.:-])(?=\w)/u

export function nameParts(name: string): readonly string[] {
  return name.split(JOINTS)
}

/**
 * Breaks between words. What is wider than a line breaks before its unit, else between its parts, else between letters.
 * Lines keep their trailing spaces, so that they add up to the text.
 */
export function wrap(text: string, maxWidth: number, widthOf: WidthOf): readonly string[] {
  if (widthOf(text) <= maxWidth) return [text]
  const fits = (piece: string): boolean => widthOf(piece.trimEnd()) <= maxWidth
  const pieces = (text.match(WORDS) ?? [])
    .flatMap((word) => (fits(word) ? word : word.split(/(?<= )(?=\S)/)))
    .flatMap((word) => (fits(word) ? word : nameParts(word)))
    .flatMap((part) => (fits(part) ? part : Array.from(part)))
  const lines = ['']
  for (const piece of pieces) {
    const last = lines.at(-1) as string
    if (last !== '' && !fits(last + piece)) lines.push(piece)
    else lines[lines.length - 1] = last + piece
  }
  return lines
}
