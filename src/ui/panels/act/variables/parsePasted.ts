/** Reads variables from pasted `.env` lines, YAML or JSON. */
import { parse as parseDotenv } from 'dotenv'
import { isMap, isScalar, isSeq, parseDocument, type YAMLMap } from 'yaml'

/** A value is a text, or a reference such as `{ secret: 'db' }`. */
type Variable = readonly [name: string, value: unknown]

type Kind = 'variable' | 'label'

/** The keys under which a definition lists its variables or labels. */
const LIST_KINDS: ReadonlyMap<string | null, Kind> = new Map([
  ['env', 'variable'],
  ['environment', 'variable'],
  ['labels', 'label'],
])

const isSecret = (node: unknown): node is YAMLMap => isMap(node) && node.has('secret')

/** Null if YAML would drop a part of the text as a tag or an anchor, or would join unquoted lines. */
function textOf(node: unknown, yaml: string): string | null {
  if (!isScalar(node) || node.tag || node.anchor || !node.range) return null
  const isJoined = node.type === 'PLAIN' && yaml.slice(node.range[0], node.range[1]).includes('\n')
  return isJoined ? null : String(node.value)
}

/** Kubernetes lists variables as `- name: A` with `value: b`. Null for a `valueFrom`, which Marathon does not have. */
function namedValueOf(item: YAMLMap, yaml: string): Variable | null {
  const name = textOf(item.get('name', true), yaml) ?? ''
  const value = item.has('value') ? textOf(item.get('value', true), yaml) : ''
  const hasOtherKeys = item.items.length > (item.has('value') ? 2 : 1)
  return /^[^\s=]+$/.test(name) && value !== null && !hasOtherKeys ? [name, value] : null
}

function variablesOf(node: unknown, yaml: string): readonly (Variable | null)[] {
  // Docker Compose lists variables as `- NAME=value`.
  if (isSeq(node))
    return node.items.map((item) => {
      if (isMap(item)) return namedValueOf(item, yaml)
      const [, name, value] = /^([^\s=]+)=(.*)$/s.exec(textOf(item, yaml) ?? '') ?? []
      return name ? [name, value] : null
    })
  if (!isMap(node)) return []
  return node.items.map(({ key, value }) => {
    const name = textOf(key, yaml) ?? ''
    const content: unknown = isSecret(value) ? value.toJSON() : textOf(value, yaml)
    return /^[^\s=]+$/.test(name) && content !== null ? [name, content] : null
  })
}

/** The lists of one kind in a whole or partial definition. Null if the node is no definition, but a list itself. */
function listsIn(node: unknown, yaml: string, kind: Kind): readonly unknown[] | null {
  if (!isMap(node)) return null
  const lists = node.items.filter(
    ({ key, value }) => LIST_KINDS.has(textOf(key, yaml)) && !isScalar(value) && !isSecret(value),
  )
  const isApp = node.has('id') && ['cmd', 'args', 'container', 'cpus'].some((key) => node.has(key))
  if (lists.length === 0 && !isApp) return null
  return lists.filter(({ key }) => LIST_KINDS.get(textOf(key, yaml)) === kind).map(({ value }) => value)
}

/**
 * JSON is YAML too. The failsafe schema keeps `3.10` and `0755` as they are written. Empty for a definition without a
 * readable list, so that no other format is tried.
 */
function fromYaml(yaml: string, kind: Kind): readonly Variable[] | null {
  const { contents, errors } = parseDocument(yaml, { schema: 'failsafe' })
  if (errors.length > 0) return null
  const lists = listsIn(contents, yaml, kind)
  const variables = (lists ?? [contents]).flatMap((list) => variablesOf(list, yaml))
  if (variables.length > 0 && variables.every((variable) => variable !== null)) return variables
  return lists && []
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
export function parsePasted(pasted: string, kind: Kind = 'variable'): readonly Variable[] | null {
  const text = pasted.replace(/\r\n?/g, '\n')
  // A selection that starts at the first name lacks that line's indentation.
  const indent = (text.startsWith('- ') ? /\n( *)- / : /\n( *)\S/).exec(text)?.[1] ?? ''
  const isJsonWithoutBraces = text.trimStart().startsWith('"')
  const completed = isJsonWithoutBraces ? `{${text}}` : indent + text
  const variables = fromYaml(text, kind) ?? fromYaml(completed, kind) ?? fromDotenv(text)
  return variables?.length ? variables : null
}
