// Replaces the files of a build by mesoscope.html. README.md describes its parts.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { gzipAsync } from '@gfx/zopfli'
import { evaluate } from '../evaluate.mjs'
import { inlined } from '../firstPaint.mjs'
import { STANDALONE_POLICY, withPolicy } from '../policy.mjs'

const root = path.resolve(import.meta.dirname, '../..')
const PAYLOAD_TAG = '<script type="text/plain" id="payload">'
/** The file is 4% smaller than with zlib's best level. More iterations gain little. */
const ZOPFLI = { numiterations: 1, blocksplitting: true }

/**
 * Writes four bytes as five digits, which is 6% shorter than base64. The digits are the characters from `(` to `|`,
 * except that `~` stands for `<`, which could begin a tag. A last group of n bytes has n + 1 digits, as in Ascii85.
 */
function toBase85(bytes) {
  const padded = Buffer.concat([bytes], 4 * Math.ceil(bytes.length / 4))
  const digits = Buffer.alloc((padded.length / 4) * 5)
  for (let group = 0; group < padded.length / 4; group += 1) {
    let value = padded.readUInt32BE(4 * group)
    for (let place = 4; place >= 0; place -= 1) {
      digits[5 * group + place] = '('.charCodeAt(0) + (value % 85)
      value = Math.floor(value / 85)
    }
  }
  return digits.toString('ascii', 0, Math.ceil((bytes.length * 5) / 4)).replaceAll('<', '~')
}

/** The texts of loadErrors.ts in every language, as `[tag, texts]`. */
async function loadErrors() {
  const { LANGUAGES } = await evaluate('src/content/locales/languages.ts')
  const textsOf = async (code) => (await evaluate(`src/content/locales/${code}/loadErrors.ts`)).default
  return Promise.all(Object.entries(LANGUAGES).map(async ([code, { tag }]) => [tag, await textsOf(code)]))
}

/** index.html without references to other files. */
function selfContained(html) {
  const icon = readFileSync(path.join(root, 'public/icon.svg'), 'base64')
  const page = html
    .replace(/<script [^>]*\bsrc=[^>]*><\/script>/, '')
    .replace(/<a\s[^>]*\bdata-served-only\b[\s\S]*?<\/a\s*>/g, '')
    .replace('href="./third-party-licenses.txt"', '')
    .replaceAll('./icon.svg', `data:image/svg+xml;base64,${icon}`)
  const [reference] = /\b(?:src|href)="(?![#?]|data:|https:)[^"]*"/.exec(page) ?? []
  if (reference)
    throw new Error(`The standalone page refers to another file: ${reference}. See src/store/standalone.ts`)
  return page
}

/** The file with an empty link and an empty payload. */
function shellOf(html, errors) {
  const message = (key) => errors.map(([tag, texts]) => `<p lang="${tag}">${texts[key]}</p>`).join('')
  const messages = { truncated: message('truncated'), old: message('old'), blocked: message('blocked') }
  // These come first, so that a file which is cut off anywhere later can still say so.
  const head = [
    `<style>${readFileSync(path.join(import.meta.dirname, 'message.css'), 'utf8')}</style>`,
    `<script>{const MESSAGES = ${JSON.stringify(messages)}\n${inlined('tools/standalone/unpack.js')}}</script>`,
    '<meta name="mesoscope-link" content="" />',
  ]
  return selfContained(html)
    .replace('</title>', (tag) => [tag, ...head].join('\n'))
    .replace('<body>', (tag) => `${tag}<div id="file-message">${messages.blocked}</div>`)
    .replace('</body>', (tag) => `${PAYLOAD_TAG}</script>${tag}`)
}

async function pack(_options, bundle) {
  const take = (extension) => {
    const name = Object.keys(bundle).find((file) => file.endsWith(extension))
    const { code, source } = bundle[name]
    delete bundle[name]
    return code ?? Buffer.from(source).toString()
  }
  const count = Object.keys(bundle).length
  const parts = ['.html', '.js', '.css', '.txt'].map(take)
  if (count > parts.length) this.error(`The standalone page cannot include ${Object.keys(bundle).join(', ')}`)
  const [html, script, styles, thirdParty] = parts
  const licenses = `${thirdParty}\n${'='.repeat(80)}\nMesoscope\n\n${readFileSync(path.join(root, 'LICENSE'), 'utf8')}`
  const shell = withPolicy(shellOf(html, await loadErrors()), STANDALONE_POLICY, [script])
  const [before, after] = shell.split(PAYLOAD_TAG)
  const around = [before + PAYLOAD_TAG, after]
  const texts = [...around, script, styles, licenses]
  if (texts.some((text) => text.includes('\0'))) this.error('The payload’s parts must not contain their separator, NUL')
  const payload = toBase85(await gzipAsync(Buffer.from(texts.join('\0')), ZOPFLI))
  this.emitFile({ type: 'asset', fileName: 'mesoscope.html', source: around.join(payload) })
}

export function oneFile() {
  return { name: 'one-file', enforce: 'post', generateBundle: { order: 'post', handler: pack } }
}
