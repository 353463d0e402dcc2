/** Fills the `{name}` placeholders of a sentence. In Chinese, the spaces around a value depend on its script. */
export type Value = string | number
export type Params = Readonly<Record<string, Value>>

export function filled(text: string, params: Params): string {
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => (name in params ? String(params[name]) : whole))
}

const HAN = /[\u3400-\u9fff]/
const LATIN = /[\p{Script=Latin}\d]/u
const WIDE_PUNCTUATION = /[\u3000-\u303f\uff01-\uff65“”‘’…]/

/**
 * Space between two characters that meet at a placeholder of a Chinese sentence: one between Chinese and Latin, none
 * between Chinese characters.
 */
function spaceBetween(before: string, after: string, written: string): string {
  if (before === '' || after === '') return written
  if (WIDE_PUNCTUATION.test(before) || WIDE_PUNCTUATION.test(after)) return ''
  const isHan = [HAN.test(before), HAN.test(after)]
  if (isHan[0] && isHan[1]) return ''
  return (isHan[0] && LATIN.test(after)) || (isHan[1] && LATIN.test(before)) ? ' ' : written
}

/** Joins two items of a Chinese list: `/web 和 /search`, but `代理节点和执行器`. */
export function joinedChinese(before: string, after: string): string {
  const [last = '', first = ''] = [[...before].at(-1), [...after][0]]
  const needsSpace = last !== '' && !WIDE_PUNCTUATION.test(last + first) && HAN.test(last) !== HAN.test(first)
  return `${before}${needsSpace ? ' ' : ''}${after}`
}

/** `filled` for Chinese: `启动{x}` gives `启动 nginx`, but `启动任务`. Spaces inside a value never change. */
export function filledChinese(text: string, params: Params): string {
  if (!HAN.test(text)) return filled(text, params)
  let result = ''
  let writtenSpace = '' // What the translator wrote between `result` and the next content.
  for (const piece of text.split(/(\{\w+\})/)) {
    writtenSpace ||= piece.slice(0, piece.length - piece.trimStart().length)
    const content = filled(piece.trim(), params)
    if (content === '') continue
    result += spaceBetween([...result].at(-1) ?? '', [...content][0] ?? '', writtenSpace) + content
    writtenSpace = piece.slice(piece.trimEnd().length)
  }
  return result + writtenSpace
}
