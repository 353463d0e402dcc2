/** Reads where the texts of a printed page are. */
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs'

/** In points, from the bottom left corner of the page. */
interface TextBox {
  readonly text: string
  readonly left: number
  readonly right: number
  readonly baseline: number
  readonly top: number
}

/** The height of a capital letter, as a share of the font size. */
const CAP_HEIGHT = 0.75
/** Kerning and rounding let neighbouring texts intersect a little. */
const TOLERANCE_PT = 1

function boxOf({ str, transform: [, , , , left, baseline], width, height }): TextBox {
  return { text: str, left, right: left + width, baseline, top: baseline + CAP_HEIGHT * height }
}

/** The texts of each page. */
export async function readPdf(pdf: Buffer): Promise<TextBox[][]> {
  const loading = getDocument({ data: new Uint8Array(pdf), verbosity: 0 })
  const document = await loading.promise
  const pages: TextBox[][] = []
  for (let n = 1; n <= document.numPages; n += 1) {
    const { items } = await (await document.getPage(n)).getTextContent()
    pages.push(items.filter(({ str }) => str.trim() !== '').map(boxOf))
  }
  await loading.destroy()
  return pages
}

function overlap(a: TextBox, b: TextBox): boolean {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const height = Math.min(a.top, b.top) - Math.max(a.baseline, b.baseline)
  return width > TOLERANCE_PT && height > TOLERANCE_PT
}

/** A text with an outline is drawn twice in one place. */
function isOutline(a: TextBox, b: TextBox): boolean {
  return a.text === b.text && Math.hypot(a.left - b.left, a.baseline - b.baseline) < TOLERANCE_PT
}

/** Describes each pair of texts that are printed over each other. */
export function overlappingTexts(pages: readonly TextBox[][]): string[] {
  const found: string[] = []
  for (const [page, boxes] of pages.entries()) {
    for (const [index, box] of boxes.entries()) {
      const covering = boxes.slice(index + 1).filter((other) => overlap(box, other) && !isOutline(box, other))
      found.push(...covering.map(({ text }) => `page ${page + 1}: “${text}” over “${box.text}”`))
    }
  }
  return found
}
