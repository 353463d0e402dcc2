/** Reads variables from pasted `.env` lines, YAML or JSON. */
import { parse as parseDotenv } from 'dotenv'
import { isMap, isScalar, isSeq, parseDocument } from 'yaml'

/** A value is a text, or a reference such as `{ secret: 'db' }`. */
type Variable = readonly [name: string, value: unknown]

const LIST_KEYS = new Set<unknown>(['env', 'environment', 'labels'])

/** Null if YAML would drop a part of the text as a tag or an anchor, or would join unquoted lines. */
function textOf(node: unknown, yaml: string): string | null {
  if (!isScalar(node) || node.tag || node.anchor || !node.range) return null
  const isJoined = node.type === 'PLAIN' && yaml.slice(node.range[0], node.range[1]).includes('\n')
  return isJoined ? null : String(node.value)
}

function variablesOf(node: unknown, yaml: string): readonly (Variable | null)[] {
  // Docker Compose lists variables as `- NAME=value`.
  if (isSeq(node))
    return node.items.map((item) => {
      const [, name, value] = /^([^\s=]+)=(.*)$/s.exec(textOf(item, yaml) ?? '') ?? []
      return name ? [name, value] : null
    })
  if (!isMap(node)) return []
  return node.items.flatMap(({ key, value }) => {
    const name = textOf(key, yaml) ?? ''
    if (LIST_KEYS.has(name) && !isScalar(value)) return value ? variablesOf(value, yaml) : [null]
    const isSecret = isMap(value) && value.has('secret')
    const content: unknown = isSecret ? value.toJSON() : textOf(value, yaml)
    return [/^[^\s=]+$/.test(name) && content !== null ? [name, content] : null]
  })
}

/** JSON is YAML too. The failsafe schema keeps `3.10` and `0755` as they are written. */
function fromYaml(yaml: string): readonly Variable[] | null {
  const { contents, errors } = parseDocument(yaml, { schema: 'failsafe' })
  const variables = errors.length === 0 ? variablesOf(contents, yaml) : []
  return variables.length > 0 && variables.every((variable) => variable !== null) ? variables : null
}

// dotenv would cut `PASSWORD=a#b` at the `#`, and skip `Logging:Level=Debug`. Words stand in for those characters.
const HASH = '__mesoscope_hash__'
const COLON = '__mesoscope_colon__'
/** A `#` begins a comment only after a space, or after a quoted value. */
const HASH_IN_VALUE = /#(?<=\S#)(?<!^[^=\n]*= *(?:"[^"]*"|'[^']*')#)/gm
const mask = (text: string): string => text.replace(HASH_IN_VALUE, HASH).replace(/(?<=\w):(?=\w)/g, COLON)
const unmask = (text: string): string => text.replaceAll(HASH, '#').replaceAll(COLON, ':')

function fromDotenv(text: string): readonly Variable[] | null {
  const masked = mask(text)
  const variables = parseDotenv(masked)
  const values = Object.values(variables)
  // dotenv silently skips the lines that it does not understand.
  const wasRead = (line: string): boolean => {
    if (/^\s*(#|$)/.test(line)) return true
    if (Object.keys(parseDotenv(line)).some((name) => Object.hasOwn(variables, name))) return true
    const withoutClosingQuote = line.replace(/["'`]\s*(#[^"'`]*)?$/, '')
    return values.some((value) => value.includes('\n') && value.includes(withoutClosingQuote))
  }
  const lines = masked.split('\n')
  if (values.length === 0 || !lines.every(wasRead)) return null
  // The padding of base64, as in `Zg==` or a lone `Zm8=`, assigns nothing.
  if (Object.keys(variables).some((name) => lines.includes(`${name}==`) || text.trim() === `${name}=`)) return null
  return Object.entries(variables).map(([name, value]) => [unmask(name), unmask(value)])
}

/** Null unless one format accounts for every line. */
export function parsePasted(pasted: string): readonly Variable[] | null {
  const text = pasted.replace(/\r\n?/g, '\n')
  // A selection that starts at the first name lacks that line's indentation.
  const indent = /\n( *)\S/.exec(text)?.[1] ?? ''
  const isJsonWithoutBraces = text.trimStart().startsWith('"')
  return fromYaml(text) ?? fromYaml(isJsonWithoutBraces ? `{${text}}` : indent + text) ?? fromDotenv(text)
}
