/** Combines the pictures of a lesson's parts and their captions into one picture. */
import { wrap } from '#ui/diagram/wrap.ts'
import { imageUrl, type Picture } from '#ui/pictures/picture.ts'
import { estimatedWidth } from '#ui/widgets/textWidth.ts'
import { numberedTitles } from './numberedTitles.ts'

export interface CaptionedPicture {
  readonly picture: Picture
  readonly caption: string
  /** A stored picture may come from someone else's file. It is embedded as an image, in which no script runs. */
  readonly isUntrusted?: boolean
}

const GAP = 24
const LINE = 22
/** A caption is this much wider than `estimatedWidth` says, because its font is larger. */
const CAPTION_SCALE = 1.35

/** Escapes a text for XML and removes characters that XML does not allow. */
function escapeXml(text: string): string {
  const known = [...text].filter((letter) => letter >= ' ' && letter !== '\uFFFE' && letter !== '\uFFFF').join('')
  return known.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`)
}

/** Wraps by estimated widths, because the file is later shown in an unknown font. */
export function wrapCaption(text: string, width: number): readonly string[] {
  const lines = wrap(text.replace(/\s+/g, ' '), width / CAPTION_SCALE, estimatedWidth)
  return lines.map((line) => line.trim()).filter((line) => line !== '')
}

/** Prefixes each `id="…"` and `url(#…)` with the picture's number, so that ids stay unique in the combined SVG. */
function prefixIds(svg: string, n: number): string {
  return svg.replace(/(\bid="|url\((?:'|&quot;)?#)([^"'&)]+)/g, `$1f${n}-$2`)
}

/** Combines the frames into one picture, arranged vertically with their captions above them. */
export function sheetPicture(frames: readonly CaptionedPicture[]): Picture {
  const inner = Math.max(0, ...frames.map(({ picture }) => picture.width))
  const width = inner + 2 * GAP
  let y = GAP
  const captions = numberedTitles(frames.map(({ caption }) => caption))
  const parts = frames.map(({ picture, isUntrusted }, n) => {
    const lines = wrapCaption(captions[n] ?? '', inner)
    const spans = lines.map((line, k) => `<tspan x="${GAP}" y="${y + 16 + k * LINE}">${escapeXml(line)}</tspan>`)
    const title = `<text font-family="Geist, Arial, sans-serif" font-size="16" fill="#1b2230">${spans.join('')}</text>`
    y += lines.length * LINE + GAP / 2
    const image = `<image width="${picture.width}" height="${picture.height}" href="${imageUrl(picture)}"/>`
    const drawn = `<g transform="translate(${GAP} ${y})">${isUntrusted ? image : prefixIds(picture.svg, n)}</g>`
    y += picture.height + GAP
    return title + drawn
  })
  const ground = `<rect width="${width}" height="${y}" fill="#ffffff"/>`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${y}" viewBox="0 0 ${width} ${y}">${ground}${parts.join('')}</svg>`
  return { svg, width, height: y }
}
