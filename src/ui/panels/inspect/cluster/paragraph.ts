/** Wraps a text into lines of SVG labels, because SVG does not wrap text by itself. */
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import { type Label, TEXT_LINE_HEIGHT, type Scene } from './scene.ts'

/** A paragraph, broken at spaces and between Chinese characters. */
export function paragraph(label: Omit<Label, 'y'>, width: number, top: number): Scene {
  const lines = ['']
  for (const word of label.text.match(/[\u2e80-\uffff][，。、；：）]? *|[^ \u2e80-\uffff]+ */g) ?? []) {
    const last = lines.at(-1) ?? ''
    if (last !== '' && textWidth(last + word.trimEnd()) > width) lines.push(word)
    else lines[lines.length - 1] = last + word
  }
  const labels = lines.map((line, n) => {
    const text = textWidth(line.trimEnd()) > width ? truncate(line, width) : line
    return { ...label, key: `${label.key} ${n}`, y: top + TEXT_LINE_HEIGHT * (n + 0.5), text }
  })
  return { height: TEXT_LINE_HEIGHT * lines.length, boxes: [], labels }
}
