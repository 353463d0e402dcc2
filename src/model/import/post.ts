/** Finds the documents in a post: a mail, an issue or a chat message, with prose, fences and logs around them. */

/** Texts with more characters than this are not searched for embedded documents. */
export const MAX_POST = 1024 * 1024

export interface PostedDocument {
  /** JSON or YAML. */
  readonly text: string
  /** The line of the post in which `text` begins, from 1. */
  readonly line: number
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
/** A line that no JSON file has: it begins with words, or with the time of a log entry. */
const PROSE = /^[ \t]*(?:\p{L}[^\s"]* +\S|\p{L}+[,:]\s*$|[^\p{ASCII}\s]|\[?\d{4}-\d\d-\d\d)/mu

/** Before the first document, even one word, a mention or the number of a list item is prose. */
const GREETING = /^\s*(?:[@*]*\p{L}{2}|\d+[.)] )/u

/** Removes `> ` prefixes, straightens curly quotes if keys have them, and replaces no-break spaces outside strings. */
function undoMailFormatting(post: string): string {
  const lines = post.replace(/\r\n?/g, '\n').replace(/^(?:> ?)+/gm, '')
  const quoted = /[{,]\s*“\w+”\s*:/.test(lines) ? lines.replace(/[“”]/g, '"') : lines
  return quoted.replace(/"(?:[^"\\\n]|\\.)*"|\u00A0/g, (part) => (part.length === 1 ? ' ' : part))
}

/** End of the JSON value that begins at an offset; the text's end if its brackets do not close. */
function endOfJson(text: string, from: number): number {
  STRING_OR_BRACKET.lastIndex = from
  for (let depth = 0, token = STRING_OR_BRACKET.exec(text); token; token = STRING_OR_BRACKET.exec(text)) {
    if (token[0].length === 1) depth += '{['.includes(token[0]) ? 1 : -1
    if (depth === 0) return STRING_OR_BRACKET.lastIndex
  }
  return text.length
}

/** Begin and end of a document. */
type Range = readonly [number, number]

function jsonRanges(text: string): readonly Range[] {
  const ranges: Range[] = []
  JSON_START.lastIndex = 0
  for (let start = JSON_START.exec(text); start; start = JSON_START.exec(text)) {
    const before = text.slice(Math.max(0, start.index - 500), start.index).split('\n')
    if (LOG_LINE.test(before.at(-1) ?? '')) {
      JSON_START.lastIndex = text.indexOf('\n', start.index) + 1 || text.length
      continue
    }
    JSON_START.lastIndex = endOfJson(text, start.index)
    ranges.push([start.index, JSON_START.lastIndex])
  }
  return ranges
}

const isDocument = (json: string): boolean => JSON_KEY.test(json) && !json.includes('"eventType"')

/** Whether a block of a post is an app in YAML, not prose that begins with `word:`. */
const isYaml = (block: string): boolean =>
  /^\s*(?:(?:#|---).*\n\s*)*(?:- +)?\w+:/.test(block) &&
  /^[ -]*(?:id|apps|agents):/m.test(block) &&
  YAML_KEY.test(block)

/** The documents embedded in a post. Empty if the whole text is itself a document, even a malformed one. */
export function documentsInPost(given: string): readonly PostedDocument[] {
  if (given.length > MAX_POST) return []
  const post = undoMailFormatting(given)
  const blocks = post.split(FENCE)
  if (blocks.length === 1 && isYaml(post)) return []
  const documents: PostedDocument[] = []
  let [line, hasProse] = [1, blocks.length > 1]
  /** Takes the next part of the post, in order, and keeps `line` at the end of that part. */
  const consume = (text: string, kind: 'prose' | 'json' | 'yaml'): void => {
    const id = /(?:"id"\s*|^[ -]*id):\s*["']?([^\s"',]+)/m.exec(text)?.[1] ?? ''
    const trimmed = text.replace(/^\n+/, '')
    if (kind === 'prose') hasProse ||= PROSE.test(text)
    else documents.push({ text: trimmed, line: line + text.length - trimmed.length, id, isYaml: kind === 'yaml' })
    line += text.split('\n').length - 1
  }
  for (const block of blocks) {
    let at = 0
    for (const [from, to] of isYaml(block) ? [] : jsonRanges(block)) {
      if (!isDocument(block.slice(from, to))) continue
      hasProse ||= at === 0 && GREETING.test(block)
      consume(block.slice(at, from), 'prose')
      consume(block.slice(from, to), 'json')
      at = to
    }
    consume(block.slice(at), isYaml(block) ? 'yaml' : 'prose')
  }
  return hasProse ? documents : []
}

/** Whether a text is too long to be searched, and seems to have a document between other lines. */
export function isOversizedPost(text: string): boolean {
  if (text.length <= MAX_POST) return false
  const hasDocument = JSON_KEY.test(text) || (text.includes('```') && YAML_KEY.test(text))
  return hasDocument && (!/^\s*[{[/]/.test(text) || documentsInPost(text.slice(0, MAX_POST)).length > 0)
}
