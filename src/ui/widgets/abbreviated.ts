/** Shortens names for lanes on a phone, which may be only 30 px apart. */

/** A Chinese character counts twice. */
const MAX_LETTERS = 4

function start(name: string, letters: number): string {
  let left = letters
  return [...name].filter((letter) => (left -= letter > '\u2e80' ? 2 : 1) >= 0).join('')
}

/**
 * The start of a name: `prod`, `Mara`. If another of `names` starts alike, the start and the last part (`te-a`), or
 * else the start and its position in `names`.
 */
export function abbreviated(name: string, names: readonly string[]): string {
  const withEnd = (one: string, end: string): string => start(one, MAX_LETTERS - end.length) + end
  const forms = [(one: string) => withEnd(one, ''), (one: string) => withEnd(one, /-\w$|\d{1,3}$/.exec(one)?.[0] ?? '')]
  const unique = forms.find((form) => names.every((other) => other === name || form(other) !== form(name)))
  return unique?.(name) ?? withEnd(name, String(names.indexOf(name) + 1))
}
