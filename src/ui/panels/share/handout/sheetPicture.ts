/** Combines the pictures of a lesson's parts and their captions into one picture. */
import type { Picture } from '../../../pictures/picture.ts'

export interface CaptionedPicture {
  readonly picture: Picture
  readonly caption: string
  /** A stored picture may come from someone else's file. It is embedded as an image, in which no script runs. */
  readonly isStored?: boolean
}

const GAP = 24
const LINE = 22
/** Width of a caption's letter, and of a letter in scripts without spaces. */
const LETTER_PX = 8.2
const WIDE_LETTER_PX = 16.2

/** Escapes a text for XML and removes characters that XML does not allow. */
function escapeXml(text: string): string {
  const known = [...text].filter((letter) => letter >= ' ' && letter !== '\uFFFE' && letter !== '\uFFFF').join('')
  return known.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`)
}

function sizeOf(letter: string): number {
  return /[\u2E80-\u9FFF\uAC00-\uD7FF\uFF00-\uFF60]/.test(letter) ? WIDE_LETTER_PX : LETTER_PX
}

const UNSPACED = /[\u2e80-\u9fff\uac00-\ud7af\uf900-\ufaff\uff00-\uffef]/u
/** Punctuation that must not start a line. */
const CLOSING = /[\u3001\u3002\u300b\u300d\u300f\uff01\uff09\uff0c\uff1a\uff1b\uff1f\u201d\u2019]/u

/** Index at which a line that is one letter too long is broken: before that letter, or before its word. */
function breakOf(line: string): number {
  for (let end = line.length - 1; end > 0; end -= 1) {
    const [before, after] = [line[end - 1] as string, line[end] as string]
    if (after === ' ') return end
    if (before === ' ' && end > 1) return end - 1
    if ((UNSPACED.test(before) || UNSPACED.test(after)) && !CLOSING.test(after)) return end
  }
  return Math.max(1, line.length - ([...line].at(-1)?.length ?? 1))
}

/** Wraps a text at spaces, or next to letters of scripts without spaces if possible. */
export function wrapCaption(text: string, width: number): readonly string[] {
  const lines: string[] = []
  let line = ''
  let size = 0
  for (const letter of text.replace(/\s+/g, ' ').trim()) {
    line += letter
    size += sizeOf(letter)
    if (size <= width) continue
    const end = breakOf(line)
    lines.push(line.slice(0, end))
    line = line.slice(end).trimStart()
    size = [...line].reduce((sum, one) => sum + sizeOf(one), 0)
  }
  return line === '' ? lines : [...lines, line]
}

/** Makes the ids of a frame's patterns unique. */
function prefixIds(svg: string, n: number): string {
  return svg.replace(
    /(\bid="|url\((?:'|&quot;)?#)([^"'&)]+)/g,
    (_, before: string, id: string) => `${before}f${n}-${id}`,
  )
}

/** Combines the frames into one picture, arranged vertically with their captions above them. */
export function sheetPicture(frames: readonly CaptionedPicture[]): Picture {
  const inner = Math.max(0, ...frames.map(({ picture }) => picture.width))
  const width = inner + 2 * GAP
  let y = GAP
  const parts = frames.map(({ picture, caption, isStored }, n) => {
    const lines = wrapCaption(`${n + 1}. ${caption}`, inner)
    const spans = lines.map((line, k) => `<tspan x="${GAP}" y="${y + 16 + k * LINE}">${escapeXml(line)}</tspan>`)
    const title = `<text font-family="system-ui, sans-serif" font-size="16" fill="#1b2230">${spans.join('')}</text>`
    y += lines.length * LINE + GAP / 2
    const image = `<image width="${picture.width}" height="${picture.height}" href="${imageUrl(picture)}"/>`
    const drawn = `<g transform="translate(${GAP} ${y})">${isStored ? image : prefixIds(picture.svg, n)}</g>`
    y += picture.height + GAP
    return title + drawn
  })
  const ground = `<rect width="${width}" height="${y}" fill="#ffffff"/>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${y}" viewBox="0 0 ${width} ${y}">${ground}${parts.join('')}</svg>`
  return { svg, width, height: y }
}

/** URL for an image element. Browsers run no scripts in such images. */
export function imageUrl({ svg }: Picture): string {
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
}
