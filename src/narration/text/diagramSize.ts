/** Whether Mermaid or PlantUML, with its default settings, would fail to draw a whole diagram. */
import { max, sum } from 'd3'
import type { ExportFormat } from './diagramSyntax.ts'

/** Maximum length of a text that Mermaid draws, unless the page sets a higher `maxTextSize`. */
export const MERMAID_MAX_TEXT_SIZE = 50_000
/** PlantUML cuts a PNG off at this width and height, and reports no error, unless PLANTUML_LIMIT_SIZE is set. */
export const PLANTUML_MAX_PX = 4096

/** Rounded up from PlantUML's drawings. */
const PX = { letter: 7.5, padding: 30, head: 100, arrow: 30, selfArrow: 43, box: 43, line: 16 }
const ARROW = /^p(\d+) -+>x? p(\d+) : (.*)/

const textPx = (text: string): number =>
  PX.padding + PX.letter * text.replace(/<U\+\w+>/g, '.').replace(/\p{sc=Han}/gu, '..').length

/** An estimate. Two neighbouring lifelines are as far apart as their names and the labels between them need. */
function plantUmlSize(text: string): { readonly width: number; readonly height: number } {
  const lines = text.split('\n')
  const names = lines.flatMap((line) => /^participant "(.*)"/.exec(line)?.[1] ?? [])
  const gaps = names.map((name, index) => (textPx(name) + textPx(names[index + 1] ?? '')) / 2)
  const arrows = lines.flatMap((line) => {
    const [, from, to, label] = ARROW.exec(line) ?? []
    const ends = [Number(from), Number(to)]
    return label === undefined ? [] : { left: Math.min(...ends), right: Math.max(...ends), px: textPx(label) }
  })
  for (const { left, right, px } of arrows.toSorted((a, b) => a.right - a.left - (b.right - b.left))) {
    const last = Math.max(left, right - 1)
    gaps[last] = (gaps[last] ?? 0) + Math.max(0, px - sum(gaps.slice(left, last + 1)))
  }
  const boxes = lines.filter((line) => /^(r?note|caption|==|\.\.\.|loop)/.test(line)).map((line) => line.split('\\n'))
  return {
    width: Math.max(sum(gaps) + textPx(names[0] ?? '') / 2, max(boxes.flat(), textPx) ?? 0),
    height:
      PX.head +
      sum(arrows, ({ left, right }) => (left === right ? PX.selfArrow : PX.arrow)) +
      sum(boxes, (box) => PX.box + (box.length - 1) * PX.line),
  }
}

export function isTooLargeFor(format: ExportFormat, text: string): boolean {
  if (format === 'mermaid') return text.length > MERMAID_MAX_TEXT_SIZE
  const { width, height } = plantUmlSize(text)
  return Math.max(width, height) > PLANTUML_MAX_PX
}
