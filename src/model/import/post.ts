/** Finds importable JSON or YAML documents in a post: a mail, issue or chat message with prose, fences and logs. */

/** Texts with more characters than this are not searched for embedded documents. */
export const MAX_POST_LENGTH = 1024 * 1024

export interface PostedDocument {
  /** JSON or YAML. */
  readonly text: string
  /** The line of the post in which `text` begins, from 1. */
  readonly line: number
  /** The first `id` in the document; empty if there is none. */
  readonly id: string
  readonly isYaml: boolean
}

/** A line that opens or closes a code block in Markdown, Jira or HTML. */
const FENCE = /^[ \t]{0,3}(?:```+|~~~+|\{(?:code|noformat)[^}\n]*\}|<\/?pre>)[ \w-]*$/gm
/** Keys that mark JSON or YAML as an importable document: an app, a group, a scenario or a cluster's state. */
const DOCUMENT_KEYS = 'cmd|args|container|containers|cpus|mem|instances|apps|groups|agents|slaves|queue'
const JSON_KEY = new RegExp(`"(?:${DOCUMENT_KEYS})"\\s*:`)
const YAML_KEY = new RegExp(`^[ -]*(?:${DOCUMENT_KEYS}):`, 'm')
/** An object or a list of objects that begins a line, or follows prose or `curl -d`. */
const JSON_START = /(?:\[\s*)?\{\s*(?:"|\/[/*])/g
const STRING_OR_BRACKET = /"(?:[^"\\\n]|\\.)*"|[{}[\]]/g
/** A line of a log or an event may quote an app, but is no document. */
const LOG_LINE = /\d\d:\d\d:\d\d|^data: /
const MAX_LOG_PREFIX_LENGTH = 500
/** A line that no JSON file has: it begins with words, or with the time of a log entry. */
const PROSE_LINE = /^[ \t]*(?:\p{L}[^\s"]* +\S|\p{L}+[,:]\s*$|[^\p{ASCII}\s]|\[?\d{4}-\d\d-\d\d)/mu

/** Before the first document, even one word, a mention or the number of a list item is prose. */
const STARTS_WITH_PROSE = /^\s*(?:[@*]*\p{L}{2}|\d+[.)] )/u

/** A key, or a list item with a key, after any comments and `---`. */
const YAML_START = /^\s*(?:(?:#|---).*\n\s*)*(?:- +)?\w+:/
const YAML_MAIN_KEY = /^[ -]*(?:id|apps|agents):/m
/** A bracket or a comment. */
const JSON_FILE_START = /^\s*[{[/]/
/** Captures the value of the first `id`, in JSON or YAML. */
const ID = /(?:"id"\s*|^[ -]*id):\s*["']?([^\s"',]+)/m

/** The documents embedded in a post. Empty if the whole text is itself a document, even a malformed one. */
export function documentsInPost(given: string): readonly PostedDocument[] {
  if (given.length > MAX_POST_LENGTH) return []
  const post = undoMailFormatting(given)
  const blocks = post.split(FENCE)
  const hasFences = blocks.length > 1
  if (!hasFences && isYaml(post)) return []
  const segments = blocks.flatMap(segmentsOf)
  const isProse = ({ kind, text }: Segment): boolean => kind === 'other' && PROSE_LINE.test(text)
  return hasFences || STARTS_WITH_PROSE.test(post) || segments.some(isProse) ? documentsIn(segments) : []
}

/** Whether a text is too long to be searched, and seems to have a document between other lines. */
export function isOversizedPost(text: string): boolean {
  if (text.length <= MAX_POST_LENGTH) return false
  const hasDocument = JSON_KEY.test(text) || (text.includes('```') && YAML_KEY.test(text))
  return hasDocument && (!JSON_FILE_START.test(text) || documentsInPost(text.slice(0, MAX_POST_LENGTH)).length > 0)
}

type Segment = { readonly kind: 'json' | 'yaml' | 'other'; readonly text: string }

/** Splits the text between two fences into documents and the text around them, without losing a character. */
function segmentsOf(block: string): readonly Segment[] {
  if (isYaml(block)) return [{ kind: 'yaml', text: block }]
  const segments: Segment[] = []
  let lastDocumentEnd = 0
  let lastValueEnd = 0
  for (const { index: from } of block.matchAll(JSON_START)) {
    if (from < lastValueEnd) continue // Nested in the previous value.
    const isLogged = isInLogLine(block, from)
    lastValueEnd = isLogged ? endOfLine(block, from) : endOfJson(block, from)
    const json = block.slice(from, lastValueEnd)
    if (isLogged || !isDocument(json)) continue
    segments.push({ kind: 'other', text: block.slice(lastDocumentEnd, from) }, { kind: 'json', text: json })
    lastDocumentEnd = lastValueEnd
  }
  return [...segments, { kind: 'other', text: block.slice(lastDocumentEnd) }]
}

function documentsIn(segments: readonly Segment[]): readonly PostedDocument[] {
  const documents: PostedDocument[] = []
  let lastLine = 1
  for (const segment of segments) {
    lastLine += countLineBreaks(segment.text)
    if (segment.kind === 'other') continue
    const text = segment.text.replace(/^\n+/, '')
    const line = lastLine - countLineBreaks(text)
    documents.push({ text, line, id: ID.exec(text)?.[1] ?? '', isYaml: segment.kind === 'yaml' })
  }
  return documents
}

/** Removes `> ` prefixes, straightens curly quotes if keys have them, and replaces no-break spaces outside strings. */
function undoMailFormatting(post: string): string {
  const unprefixed = post.replace(/\r\n?/g, '\n').replace(/^(?:> ?)+/gm, '')
  const straightened = /[{,]\s*“\w+”\s*:/.test(unprefixed) ? unprefixed.replace(/[“”]/g, '"') : unprefixed
  return straightened.replace(/"(?:[^"\\\n]|\\.)*"|\u00A0/g, (part) => (part === '\u00A0' ? ' ' : part))
}

/** End of the JSON value that begins at an offset; the text's end if its brackets do not close. */
function endOfJson(text: string, from: number): number {
  let depth = 0
  for (const { 0: token, index } of text.slice(from).matchAll(STRING_OR_BRACKET)) {
    if (token === '{' || token === '[') depth += 1
    if (token === '}' || token === ']') depth -= 1
    if (depth === 0) return from + index + token.length
  }
  return text.length
}

/** Whether the start of the line, up to an offset, is that of a log entry. */
function isInLogLine(text: string, offset: number): boolean {
  const before = text.slice(Math.max(0, offset - MAX_LOG_PREFIX_LENGTH), offset)
  return LOG_LINE.test(before.slice(before.lastIndexOf('\n') + 1))
}

function endOfLine(text: string, offset: number): number {
  const end = text.indexOf('\n', offset)
  return end < 0 ? text.length : end
}

/** Marathon's events may quote an app, but are no documents to import. */
const isDocument = (json: string): boolean => JSON_KEY.test(json) && !json.includes('"eventType"')

/** Whether a block of a post is an app in YAML, not prose that begins with `word:`. */
const isYaml = (block: string): boolean => YAML_START.test(block) && YAML_MAIN_KEY.test(block) && YAML_KEY.test(block)

const countLineBreaks = (text: string): number => text.split('\n').length - 1
