/** Converts YAML to JSON text, so that everything else reads one format. This module is loaded on demand. */
import { type Document, isNode, Lexer, parseAllDocuments, Parser, visit, type YAMLError } from 'yaml'
import { parseOrUndefined } from '#base/json.ts'
import { MAX_DEPTH } from '../scenario/plain.ts'
import { UnreadableFileError } from './input.ts'
import { lineNumberAt, pathAt } from './places.ts'
import { isTemplateLogic, PLACEHOLDER } from './placeholders.ts'

/** Allows every app of a large file to use shared defaults, but no aliases of aliases that fill the memory. */
const MAX_ALIASES = 20_000

export interface YamlPlaceholder {
  readonly text: string
  readonly line: number
}

export interface Converted {
  readonly text: string
  /** The line of the YAML file for an offset in `text`. */
  readonly sourceLineAt: (offset: number) => number
  /** The placeholders in unquoted values that begin with `{{`. Such a value is a string in `text`. */
  readonly placeholders: readonly YamlPlaceholder[]
  /** By offset in `text`: the numbers and booleans that JSON cannot write as the file does, such as `0755` or `True`. */
  readonly yamlScalars: ReadonlyMap<number, string>
}

// YAML would read `mem: {{ram}}` as nested mappings. During parsing, two Unicode noncharacters therefore stand in for
// the braces of placeholders, which keeps all offsets valid.
const [OPEN, CLOSE] = ['\uFDD0', '\uFDD1']
/** A line of a template's logic, such as `{{#if debug}}` or `{% endfor %}`. */
const TEMPLATE_LINE = /^[ \t]*(\{\{.*\}\}|\{%.*%\})[ \t]*$/

function hideBraces(yaml: string): string {
  return yaml.replace(PLACEHOLDER, (found) => found.replaceAll('{', OPEN).replaceAll('}', CLOSE))
}

const restoreBraces = (text: string): string => text.replaceAll(OPEN, '{').replaceAll(CLOSE, '}')

function placeholdersIn(document: Document, yaml: string): readonly YamlPlaceholder[] {
  const found: YamlPlaceholder[] = []
  visit(document, {
    Scalar(_key, { type, source, range }) {
      if (type !== 'PLAIN' || !source?.startsWith(OPEN) || !range) return
      const line = lineNumberAt(yaml, range[0])
      // `$PORT0` in `{{program}} $PORT0` is for the shell.
      for (const [text] of restoreBraces(source).matchAll(PLACEHOLDER))
        if (text.includes('{')) found.push({ text, line })
    },
  })
  return found
}

/** While the values are built, a string of this noncharacter and an index stands in for a number or a boolean. */
const SCALAR_MARK = '\uFDD2'
const MARKED_SCALAR = new RegExp(`"${SCALAR_MARK}(\\d+)"(:?)`, 'g')

interface WrittenScalar {
  readonly source: string
  readonly json: string
}

/** Replaces the numbers and booleans that `JSON.stringify` would write differently, and returns them. */
function markScalars(documents: readonly Document[]): readonly WrittenScalar[] {
  const scalars: WrittenScalar[] = []
  for (const document of documents)
    visit(document, {
      Scalar(role, node) {
        const { value, source } = node
        if (source === undefined || (typeof value !== 'number' && typeof value !== 'boolean')) return
        const json = JSON.stringify(value)
        if (role === 'key') node.value = source
        else if (source !== json) node.value = `${SCALAR_MARK}${scalars.push({ source, json }) - 1}`
      },
    })
  return scalars
}

function restoreScalars(marked: string, scalars: readonly WrittenScalar[]): Pick<Converted, 'text' | 'yamlScalars'> {
  const yamlScalars = new Map<number, string>()
  let shift = 0
  const text = marked.replace(MARKED_SCALAR, (mark, index: string, colon: string, offset: number) => {
    const scalar = scalars[Number(index)]
    if (!scalar) return mark
    const { source, json } = scalar
    const isJson = parseOrUndefined(source) !== undefined
    if (!isJson) yamlScalars.set(offset + shift, source)
    // An alias can make a key of a value.
    const restored = colon ? `${JSON.stringify(source)}:` : isJson ? source : json
    shift += restored.length - mark.length
    return restored
  })
  return { text, yamlScalars }
}

function templateError(line: number, placeholder: string): UnreadableFileError {
  return new UnreadableFileError({
    why: isTemplateLogic(placeholder) ? 'templateLogic' : 'template',
    line,
    placeholder,
  })
}

/** Blames the template if the parser stopped at a line of its logic, or at a placeholder that contains YAML syntax. */
function syntaxError(yaml: string, { pos, message }: YAMLError): UnreadableFileError {
  const line = lineNumberAt(yaml, pos[0])
  const source = restoreBraces(yaml.split('\n')[line - 1] ?? '')
  const placeholder = TEMPLATE_LINE.exec(source)?.[1] ?? source.match(PLACEHOLDER)?.find((text) => text.includes(': '))
  if (placeholder) return templateError(line, placeholder)
  return new UnreadableFileError({ why: 'yaml', line, error: restoreBraces(message) })
}

/** Web pages keep indentation with no-break spaces, which YAML takes for letters. Those in quotes stay. */
function withPlainSpaces(yaml: string): string {
  return yaml.replace(/"[^"\n]*"|'[^'\n]*'|[\u00A0\u2007\u202F\u3000]/g, (part) => (part.length === 1 ? ' ' : part))
}

/** The parser recurses when it closes collections and builds values, so the depth is checked while they open. */
function isTooDeep(yaml: string): boolean {
  const parser = new Parser()
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme))
    // Besides the collections, the stack holds the document and a scalar.
    if (parser.stack.length > MAX_DEPTH + 2) return true
  }
  return false
}

/** Several documents in one file become a list. */
export function yamlAsJson(given: string): Converted {
  const yaml = hideBraces(withPlainSpaces(given))
  if (isTooDeep(yaml)) throw new UnreadableFileError({ why: 'tooDeep', limit: MAX_DEPTH })
  // Without `prettyErrors` a message does not quote the file.
  const parsed = parseAllDocuments(yaml, { merge: true, prettyErrors: false, logLevel: 'silent' })
  const [error] = parsed.flatMap(({ errors }) => errors)
  if (error) throw syntaxError(yaml, error)
  const documents = parsed.filter(({ contents }) => contents && contents.range[1] > contents.range[0])
  const isList = documents.length !== 1
  const scalars = markScalars(documents)
  let marked: string
  try {
    const values: unknown[] = documents.map((one) => one.toJS({ maxAliasCount: MAX_ALIASES }))
    marked = restoreBraces(JSON.stringify(isList ? values : values[0], null, 2))
  } catch {
    throw new UnreadableFileError({ why: 'yaml', line: 1, error: 'An alias is unknown, circular or used too often' })
  }
  const { text, yamlScalars } = restoreScalars(marked, scalars)
  const sourceLineAt = (offset: number): number => {
    const path = [...pathAt(text, offset)]
    const source = documents[isList ? Number(path.shift()) : 0]
    // A value that came from an alias has no node of its own, so fall back to the nearest ancestor.
    for (let length = path.length; source && length >= 0; length -= 1) {
      const node = source.getIn(path.slice(0, length), /* keepScalar */ true)
      if (isNode(node) && node.range) return lineNumberAt(yaml, node.range[0])
    }
    return 1
  }
  const placeholders = yaml.includes(OPEN) ? documents.flatMap((one) => placeholdersIn(one, yaml)) : []
  return { text, sourceLineAt, placeholders, yamlScalars }
}
