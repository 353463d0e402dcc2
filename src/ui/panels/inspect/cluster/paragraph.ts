/** Wraps a text into lines of SVG labels, because SVG does not wrap text by itself. */
import { wrap } from '../../../diagram/wrap.ts'
import { textWidth } from '../../../widgets/textWidth.ts'
import { type Label, TEXT_LINE_HEIGHT, type Scene } from './scene.ts'

/** A paragraph, broken at spaces and between Chinese characters. */
export function paragraph(label: Omit<Label, 'y'>, width: number, top: number): Scene {
  const lines = wrap(label.text, width, textWidth)
  const labels = lines.map((text, n) => ({
    ...label,
    key: `${label.key} ${n}`,
    y: top + TEXT_LINE_HEIGHT * (n + 0.5),
    text,
  }))
  return { height: TEXT_LINE_HEIGHT * lines.length, boxes: [], labels }
}
