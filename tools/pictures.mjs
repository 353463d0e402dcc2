// `node tools/pictures.mjs [SCENE…]`: takes the manual's pictures from the built page, or from the build in E2E_DIST.
// A scene is named like `tutorial` or `tutorial.zh-CN`; the default is all of them.
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { ensureDeps, root } from './ensure.mjs'
import { buildPage } from './page.mjs'
import { LABELS } from './pictures/labels.mjs'
import { encodePng } from './pictures/png.mjs'
import { SCENES } from './pictures/scenes.mjs'

const nameIn = (lang, name) => (lang === 'en' ? name : `${name}.${lang}`)
const scenes = new Map(
  Object.entries(SCENES).flatMap(([name, scene]) =>
    (scene.isTranslated ? Object.keys(LABELS) : ['en']).map((lang) => [nameIn(lang, name), { ...scene, lang }]),
  ),
)
const wanted = process.argv.length > 2 ? process.argv.slice(2) : [...scenes.keys()]
if (!wanted.every((name) => scenes.has(name))) throw new Error(`The scenes are: ${[...scenes.keys()].join(', ')}`)

ensureDeps()
const { requireChromium } = await import('./browser.mjs')
const { serve } = await import('./bench/serve.mjs')
const { encodeGif } = await import('./pictures/gif.mjs')
const { chromium } = await import('playwright-core')
if (!process.env.E2E_DIST) buildPage()

const executablePath = await requireChromium()
const args = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-lcd-text', // Its coloured fringes would use up the palette.
  '--disable-quic',
  '--disable-background-networking',
]
const browser = await chromium.launch({ executablePath, args })
const server = await serve(path.resolve(root, process.env.E2E_DIST ?? 'dist'))
try {
  for (const { play, options, lang } of wanted.map((name) => scenes.get(name))) {
    const page = await browser.newPage({
      viewport: { width: 1366, height: 650 },
      locale: lang,
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
      ...options,
    })
    const save = (name, picture) => {
      const file = `docs/pictures/${nameIn(lang, name)}.${picture.frames ? 'gif' : 'png'}`
      writeFileSync(path.join(root, file), picture.frames ? encodeGif(picture) : encodePng(picture))
      console.log(file)
    }
    await play({ page, url: server.url, lang, labels: LABELS[lang], save })
    await page.close()
  }
} finally {
  await browser.close()
  server.close()
}
