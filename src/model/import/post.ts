/**
 * Finds importable JSON or YAML documents in a post: a pasted mail, issue or chat message. The post is
 * cut into blocks at its code fences, and each block into segments:
 *
 *     My app does not start:                other
 *     {"id": "/web", "cpus": 4}             json
 *     12:00:01 INFO got {"cpus": 4}         other, because a log line only quotes JSON
 *
 * No document is parsed here, so that a malformed one is found too and its errors can be shown.
 */
import { parseOrUndefined } from '#base/json.ts'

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
  /** Whether it is the body of a PUT or PATCH, whose address has supplied its id. */
  readonly isUpdate: boolean
}

/** A line that opens or closes a code block in Markdown, Jira or HTML. */
const FENCE = /^[ \t]{0,3}(?:```+|~~~+|\{(?:code|noformat)[^}\n]*\}|<\/?pre>)[ \w-]*$/gm
/** Keys that mark JSON or YAML as an importable document: an app, a group, a scenario or a cluster's state. */
const DOCUMENT_KEYS = 'cmd|args|container|containers|cpus|mem|instances|apps|groups|agents|slaves|queue|procName'
const JSON_KEY = new RegExp(`"(?:${DOCUMENT_KEYS})"\\s*:`)
const YAML_KEY = new RegExp(`^[ -]*(?:${DOCUMENT_KEYS}):`, 'm')
const YAML_IDENTIFYING_KEY = /^[ -]*(?:id|apps|agents):/m

/** A line that no JSON file has. It begins with two words, a lone `Hello,`, a non-ASCII character, or a log's date. */
const PROSE_LINE = /^[ \t]*(?:\p{L}[^\s"]* +\S|\p{L}+[,:]\s*$|[^\p{ASCII}\s]|\[?\d{4}-\d\d-\d\d)/mu
/** At the very start of a text, less is needed to tell prose: `Hi`, `@ann`, `**Bug` or `1. `. */
const STARTS_WITH_PROSE = /^\s*(?:[@*]*\p{L}{2}|\d+[.)] )/u

/** The documents embedded in a post. Empty if the whole text is itself a document, even a malformed one. */
export function documentsInPost(given: string): readonly PostedDocument[] {
  if (given.length > MAX_POST_LENGTH) return []
  const post = undoMailFormatting(given)
  const blocks = post.split(FENCE)
  const hasFences = blocks.length > 1
  if (!hasFences && isYaml(post)) return []
  const segments = blocks.flatMap(segmentsOf)
  const isProse = ({ kind, text }: Segment): boolean => kind === 'other' && PROSE_LINE.test(text)
  const isPost = hasFences || STARTS_WITH_PROSE.test(post) || segments.some(isProse)
  return isPost ? documentsIn(segments) : []
}

/** For a post without documents: what its JSON is instead. Null if the text may be one malformed document. */
export function snippetKindIn(given: string): 'update' | 'other' | null {
  const post = undoMailFormatting(given)
  const blocks = post.split(FENCE)
  if (blocks.length === 1 && !STARTS_WITH_PROSE.test(post)) return null
  const snippets = blocks.flatMap((block) => [...jsonSpansIn(block)].map(({ start, end }) => block.slice(start, end)))
  if (snippets.length === 0 || snippets.some((json) => parseOrUndefined(json) === undefined)) return null
  return updatedAppIn(post) ? 'update' : 'other'
}

/** Whether a text seems to be a post with a document, but is too long to be searched. */
export function isOversizedPost(text: string): boolean {
  if (text.length <= MAX_POST_LENGTH) return false
  const hasDocument = JSON_KEY.test(text) || (text.includes('```') && YAML_KEY.test(text))
  if (!hasDocument) return false
  // A text that starts with a bracket or comment may be a JSON file, so its first part must prove to be a post.
  const startsLikeJson = /^\s*[{[/]/.test(text)
  return !startsLikeJson || documentsInPost(text.slice(0, MAX_POST_LENGTH)).length > 0
}

type Segment = { readonly kind: 'json' | 'yaml' | 'other'; readonly text: string }

/** `{` or `[{`, followed by a key's quote or a comment. */
const JSON_START = /(?:\[\s*)?\{\s*(?:"|\/[/*])/g

/** Splits the text between two fences into documents and the text around them, without losing a character. */
function segmentsOf(block: string): readonly Segment[] {
  if (isYaml(block)) return [{ kind: 'yaml', text: block }]
  const segments: Segment[] = []
  let otherStart = 0
  for (const { start, end } of jsonSpansIn(block)) {
    const json = block.slice(start, end)
    if (!isDocument(json)) continue
    segments.push({ kind: 'other', text: block.slice(otherStart, start) }, { kind: 'json', text: json })
    otherStart = end
  }
  return [...segments, { kind: 'other', text: block.slice(otherStart) }]
}

/** The offsets of the outermost JSON values in a block, except those in log lines. */
function* jsonSpansIn(block: string): Iterable<{ start: number; end: number }> {
  let end = 0
  for (const { index: start } of block.matchAll(JSON_START)) {
    if (start < end) continue // Inside the previous value or log line.
    const isLogged = isInLogLine(block, start)
    end = isLogged ? endOfLine(block, start) : endOfJson(block, start)
    if (!isLogged) yield { start, end }
  }
}

/** Captures `/web` from `"id": "/web"` or `id: /web`. */
const ID = /(?:"id"\s*|^[ -]*id):\s*["']?([^\s"',]+)/m

const MAX_REQUEST_LENGTH = 500

/** A PUT takes the app's id from its path, which curl accepts before or after the body. Source: AppsResource.scala. */
function idInRequest(segments: readonly Segment[], index: number): string | undefined {
  const before = segments
    .slice(Math.max(0, index - 2), index)
    .flatMap(({ kind, text }) => (kind === 'other' ? text : []))
  const after = segments[index + 1]?.text.slice(0, MAX_REQUEST_LENGTH).split(/(?<!\\)\n/)[0] ?? ''
  return updatedAppIn(`${before.join('').slice(-MAX_REQUEST_LENGTH)} ${after}`)
}

function updatedAppIn(request: string): string | undefined {
  const paths = [...request.matchAll(/\/v2\/apps\/+([a-z0-9][a-z0-9./-]*[a-z0-9]|[a-z0-9])/g)]
  const path = /PUT|PATCH/.test(request) ? paths.at(-1)?.[1] : undefined
  return path && `/${path}`
}

function documentsIn(segments: readonly Segment[]): readonly PostedDocument[] {
  const documents: PostedDocument[] = []
  // Beside a document with an id, a body without one is only an update of that (fragments.ts).
  const hasIds = segments.some(({ kind, text }) => kind !== 'other' && ID.test(text))
  let line = 1
  for (const [k, segment] of segments.entries()) {
    const text = segment.text.replace(/^\n+/, '')
    line += segment.text.length - text.length // Each removed character was a line break.
    if (segment.kind !== 'other') {
      const pathId = hasIds || segment.kind === 'yaml' ? undefined : idInRequest(segments, k)
      const whole = pathId ? text.replace(/^\{/, `{"id": "${pathId}", `) : text
      const id = ID.exec(whole)?.[1] ?? ''
      documents.push({ text: whole, line, id, isYaml: segment.kind === 'yaml', isUpdate: pathId !== undefined })
    }
    line += text.split('\n').length - 1
  }
  return documents
}

/** Removes `> ` prefixes, straightens curly quotes if keys have them, and replaces no-break spaces outside strings. */
function undoMailFormatting(post: string): string {
  const unprefixed = post.replace(/\r\n?/g, '\n').replace(/^(?:> ?)+/gm, '')
  const straightened = /[{,]\s*“\w+”\s*:/.test(unprefixed) ? unprefixed.replace(/[“”]/g, '"') : unprefixed
  return straightened.replace(/"(?:[^"\\\n]|\\.)*"|\u00A0/g, (part) => (part === '\u00A0' ? ' ' : part))
}

/** Strings are matched too, so that the brackets inside them are skipped. */
const STRING_OR_BRACKET = /"(?:[^"\\\n]|\\.)*"|[{}[\]]/g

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

/** A time of day, or the prefix of a line in Marathon's event stream. */
const LOG_LINE = /\d\d:\d\d:\d\d|^data: /
const MAX_LOG_PREFIX_LENGTH = 500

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

/** A key, or a list item with a key, after any comments and `---`. */
const YAML_START = /^\s*(?:(?:#|---).*\n\s*)*(?:- +)?\w+:/

/** Prose such as "Problem: …" starts like YAML too, so a block must also have known keys, such as `id` and `cmd`. */
function isYaml(block: string): boolean {
  return YAML_START.test(block) && YAML_IDENTIFYING_KEY.test(block) && YAML_KEY.test(block)
}
