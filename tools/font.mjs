// The page's font, which the build takes from its package. src/ui/theme/font.ts waits for it.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'

export const FONT_PACKAGE = '@fontsource-variable/geist'
export const FONT_MODULE = `${FONT_PACKAGE}/files/geist-latin-wght-normal.woff2`
export const FONT_WEIGHTS = '100 900'

const bytes = readFileSync(path.join(root, 'node_modules', FONT_MODULE))
const fileName = `assets/geist-${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}.woff2`

/** The CSS rule that declares the font. `base` leads from the style sheet to the page's folder. */
export function fontFace(base) {
  const source = `url(${base}${fileName}) format('woff2')`
  return `@font-face { font-family: Geist; font-weight: ${FONT_WEIGHTS}; font-display: swap; src: ${source} }`
}

/** Adds the font to the served page. Texts show in a system font until it has arrived. */
export function font() {
  const serve = (_request, response) => response.setHeader('content-type', 'font/woff2').end(bytes)
  return {
    name: 'font',
    transformIndexHtml: () => [{ tag: 'style', children: fontFace('./'), injectTo: 'head' }],
    configureServer: ({ middlewares }) => void middlewares.use(`/${fileName}`, serve),
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source: bytes })
    },
  }
}
