/** Splits pasted text, such as a `.env` file or a piece of YAML, into variables. */
import { canBeName, isBase64Line } from '#model/secrets/names.ts'

/** `NAME=value`, `export NAME=value`, `- NAME=value` or `NAME: value`. */
const ASSIGNMENT = /^(\s*)(?:export\s+|-\s+)?([^\s=:]+)(?:=|\s+=\s*|:\s+|:$)(.*)$/s

interface Variable {
  readonly name: string
  readonly indent: number
  readonly lines: string[]
}

const indentOf = (line: string): number => line.search(/\S|$/)
const isYamlBlock = ({ lines }: Variable): boolean => /^\|-?$/.test(lines[0] ?? '') && lines.length > 1

/** Whether the value has an opening quote or the first line of a PEM block, but not yet its end. */
function isUnfinished({ lines }: Variable): boolean {
  const text = lines.join('\n')
  const lacksQuote = /^["']/.test(text) && !text.includes(text.charAt(0), 1)
  return lacksQuote || text.lastIndexOf('-----BEGIN') > text.lastIndexOf('-----END')
}

/** Whether a line such as `Zm8=` pads the long base64 text above it to a multiple of four, and so is no empty variable. */
function padsBase64({ lines }: Variable, line: string): boolean {
  // Base64 is wrapped at 60 characters or more. A shorter token or a hexadecimal one is complete.
  const above = /[A-Za-z\d+/]{60,}$/.exec(lines.join(''))?.[0] ?? ''
  return /[^\da-f]/i.test(above) && (above + line).length % 4 === 0
}

function valueOf(variable: Variable): string {
  const { lines } = variable
  if (isYamlBlock(variable)) {
    const indent = indentOf(lines[1] ?? '')
    const dedented = lines.slice(1).map((line) => line.slice(Math.min(indent, indentOf(line))))
    return dedented.join('\n').trimEnd()
  }
  const text = lines.join('\n').replace(/\n\s*$/, '')
  return /^(["'])((?:(?!\1).)*)\1\s*$/s.exec(text)?.[2] ?? text
}

/** A line that assigns nothing continues the value above it. Text before the first name gets an empty name. */
export function parsePasted(text: string): readonly (readonly [name: string, value: string])[] {
  const variables: Variable[] = []
  for (const line of text.split(/\r?\n/)) {
    const last = variables.at(-1)
    const [, indent = '', name = '', value = ''] = ASSIGNMENT.exec(line) ?? []
    const isEndOfBase64 = isBase64Line(name, value) && (value === '=' || (last && padsBase64(last, line)))
    if (last && (isUnfinished(last) || indentOf(line) > last.indent || isEndOfBase64)) last.lines.push(line)
    else if (name && canBeName(name)) variables.push({ name, indent: indent.length, lines: [value] })
    else if (/^\s*#/.test(line)) continue
    else if (last) last.lines.push(line)
    else if (line.trim()) variables.push({ name: '', indent: indentOf(line), lines: [line] })
  }
  return variables.map((variable) => [variable.name, valueOf(variable)])
}
