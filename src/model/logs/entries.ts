/** Splits a log into its entries as it arrives: removes colour codes, cuts long lines and joins wrapped ones. */

/** Characters of an entry that are read; the rest of a longer one is skipped. */
export const MAX_ENTRY = 4000
/** Characters from which the kind of wrapping is guessed. */
const SAMPLE = 32_768

// oxlint-disable-next-line no-control-regex -- colour codes begin with ESC
const COLOUR = /(?:\u001B|#033|\^\[)\[[\d;]*[mK]/g
/** The time with which glog, Marathon, syslog and journald begin an entry; an event; a fence; a gap. */
const BEGINNING = /^.{0,60}?\d\d:\d\d:\d\d|^[\s>]*(?:event:|data:|\{"|```|~~~|\.\.\.|$)/
const QUOTED = /^(?:> ?)+/

type Wrapping = { readonly width: number; readonly indent: number } | 'words' | null

/** A terminal breaks lines at one width, a mail program between words. */
function wrappingOf(sample: string): Wrapping {
  const lines = sample
    .replace(COLOUR, '')
    .split(/\r\n?|\n/)
    .filter((line) => line.trim() !== '' && !/^(?:```|~~~)/.test(line))
  const lengths = lines.map(({ length }) => length).sort((a, b) => a - b)
  const width = lengths.at(-1) ?? 0
  const broken = lines.filter(
    (line, k) => k + 1 < lines.length && line.length >= 40 && !BEGINNING.test(lines[k + 1] as string),
  )
  const full = broken.filter(({ length }) => length === width).length
  if (width <= 320 && full > 0 && full * 2 > broken.length && (full > 1 || width % 4 === 0))
    return { width, indent: lines.reduce((least, line) => Math.min(least, line.search(/\S/)), width) }
  return broken.length > 0 && (lengths[Math.floor(lengths.length * 0.8)] ?? 0) <= 100 ? 'words' : null
}

/** `line`: the entry's first line, from 1; `count`: its number of lines. */
type OnEntry = (text: string, line: number, count: number) => void

export class EntryReader {
  /** Number of lines so far. */
  lines = 0
  private wrapping: Wrapping | undefined
  private rest = ''
  private open: { text: string; readonly line: number; count: number; lastLength: number } | null = null
  private readonly onEntry: OnEntry

  constructor(onEntry: OnEntry) {
    this.onEntry = onEntry
  }

  write(chunk: string, isLast = false): void {
    const text = this.rest + chunk
    this.rest = text
    if (this.wrapping === undefined && text.length < SAMPLE && !isLast) return
    if (this.wrapping === undefined) this.wrapping = wrappingOf(text.slice(0, SAMPLE))
    // A carriage return at the end may be half of a line break.
    const held = !isLast && text.endsWith('\r') ? '\r' : ''
    const whole = held === '' ? text : text.slice(0, -1)
    const lines = whole.split(whole.includes('\r') ? /\r\n?|\n/ : '\n')
    const last = lines.pop() as string
    this.rest = last.slice(0, MAX_ENTRY) + held
    for (const line of lines) this.add(line)
    if (!isLast) return
    if (last !== '') this.add(last)
    this.flush()
  }

  private add(raw: string): void {
    this.lines += 1
    const cut = raw.length > MAX_ENTRY ? raw.slice(0, MAX_ENTRY) : raw
    const line = cut.includes('[') ? cut.replace(COLOUR, '') : cut
    if (!this.wrapping) return this.onEntry(line, this.lines, 1)
    const { open } = this
    const more = open && open.text.length < MAX_ENTRY ? this.continuation(open, line) : null
    if (open && more !== null) {
      open.text += more
      open.count += 1
      open.lastLength = line.length
      return
    }
    this.flush()
    this.open = { text: line, line: this.lines, count: 1, lastLength: line.length }
  }

  /** What a line adds to the open entry; null if it begins another one. */
  private continuation({ text, lastLength }: { text: string; lastLength: number }, line: string): string | null {
    const { wrapping } = this
    if (wrapping && wrapping !== 'words') {
      const isOwnEntry =
        /^\s*(?:[IWEF]\d{4} |\[\d{4}-|\w{3} [ \d]\d )\S*\s?\d\d:\d\d:/.test(line) && text.length > wrapping.width
      return lastLength === wrapping.width && !isOwnEntry ? line.slice(wrapping.indent) : null
    }
    if (BEGINNING.test(line) || !/\d\d:\d\d:\d\d/.test(text)) return null
    const words = line.replace(QUOTED, '').trim()
    return /[-\s]$/.test(text) ? words : ` ${words}`
  }

  private flush(): void {
    if (this.open) this.onEntry(this.open.text, this.open.line, this.open.count)
    this.open = null
  }
}
