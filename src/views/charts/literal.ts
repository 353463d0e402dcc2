/** Prints a value as a JavaScript literal, laid out as a person would write it. */

const LINE_WIDTH = 100

/** An expression that is printed as it is. */
export class Code {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

const isIdentifier = (name: string): boolean => /^[A-Za-z_$][\w$]*$/.test(name)

function quoted(text: string): string {
  return `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
}

export function propertyKey(name: string): string {
  return isIdentifier(name) || /^\d+$/.test(name) ? name : quoted(name)
}

export function propertyAccess(object: string, name: string): string {
  return isIdentifier(name) ? `${object}.${name}` : `${object}[${quoted(name)}]`
}

/** `indent` starts the line on which the literal begins, and `label` stands between the two. */
export function literal(value: unknown, indent = '', label = ''): string {
  if (value instanceof Code) return value.text
  if (typeof value === 'string') return quoted(value)
  if (typeof value !== 'object' || value === null) return String(value)
  const isArray = Array.isArray(value)
  const inner = `${indent}  `
  const items = Object.entries(value).map(([key, item]) => {
    const itemLabel = isArray ? '' : `${propertyKey(key)}: `
    return itemLabel + literal(item, inner, itemLabel)
  })
  const [open, close] = isArray ? '[]' : '{}'
  const padding = isArray || items.length === 0 ? '' : ' '
  const oneLine = `${open}${padding}${items.join(', ')}${padding}${close}`
  if (!oneLine.includes('\n') && indent.length + label.length + oneLine.length < LINE_WIDTH) return oneLine
  return `${open}\n${items.map((item) => `${inner}${item},\n`).join('')}${indent}${close}`
}
