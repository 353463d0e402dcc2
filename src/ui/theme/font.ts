/** Waits for the page's font, which `tools/font.mjs` declares. Drawings must not keep the widths of another font. */
import { clearWidths } from '../widgets/textWidth.ts'

/** The font is far smaller than the lab's scripts. If it takes this much longer than they do, its request is stuck. */
const MAX_WAIT_MS = 3000

/** Resolves when the font has loaded or failed. Texts are measured again from then on. */
export async function loadFont(): Promise<void> {
  await document.fonts.load('12px Geist').catch(() => null)
  clearWidths()
}

/** Resolves when the font can no longer change. If it is too late, this visit keeps the system's font. */
export function settleFont(): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      document.documentElement.dataset['systemFont'] = ''
      clearWidths()
      resolve()
    }, MAX_WAIT_MS)
    void loadFont().then(() => {
      clearTimeout(timer)
      resolve()
    })
  })
}
