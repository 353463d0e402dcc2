/**
 * Prints JSON in few lines, so that a reply fits beside its question. Only a value that is too wide is broken:
 *
 *     {"queue":
 *      [{"app":{"id":"/web"},
 *        "delay":{"timeLeftSeconds":0,"overdue":true}}]}
 */

/** JSON on one line. Characters that are invisible, or that change the text's direction, are escaped. */
export function visibleJson(value: unknown): string {
  const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify(value).replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (text) => text.split('').map(escaped).join(''))
}

function isWrittenInline(value: unknown, column: number, width: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return Object.keys(value).length === 0 || column + JSON.stringify(value).length <= width
}

function print(value: unknown, column: number, width: number): string {
  if (isWrittenInline(value, column, width)) return visibleJson(value)
  const inner = column + 1
  const newLine = `\n${' '.repeat(inner)}`
  if (Array.isArray(value)) return `[${value.map((entry) => print(entry, inner, width)).join(`,${newLine}`)}]`
  const members = Object.entries(value as object).map(([key, member]) => {
    const name = `${visibleJson(key)}:`
    return isWrittenInline(member, inner + name.length, width)
      ? name + visibleJson(member)
      : name + newLine + print(member, inner, width)
  })
  return `{${members.join(`,${newLine}`)}}`
}

/** `width` is in characters. */
export function jsonLines(value: unknown, width: number): readonly string[] {
  return value === undefined ? [] : print(value, 0, width).split('\n')
}
