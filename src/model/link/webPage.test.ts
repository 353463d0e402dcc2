import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readFiles } from '../import/files.ts'
import { archive } from '../import/zip.fixture.ts'
import { formatFragment } from './fragment.ts'
import { linkInWebPage, webPageWithLink } from './webPage.ts'

/** The outline of the file that 1.1.0 writes. Its first script names the link's element too. */
const TEMPLATE = `<!doctype html>
<html lang="en"><head><title>Mesoscope</title>
<script>{const MESSAGES = {"old":"<p>old</p>"}
document.querySelector('meta[name=mesoscope-link]')}</script>
<meta name="mesoscope-link" content="" />
</head><body><script type="text/plain" id="payload">H4sI</script></body></html>
`
const FRAGMENT = '#/s/first-app?v=1&at=62&title=%E8%AF%BE'
const PAGE = webPageWithLink(TEMPLATE, FRAGMENT)
const APP = '{"id": "/web", "cmd": "sleep 1", "cpus": 1}'

async function found(content: string | Uint8Array) {
  const data = Buffer.from(content)
  const input = { name: 'file', size: data.length, isInside: false, bytes: async (a, b) => data.subarray(a, b) }
  return (await readFiles([input], 4)).files.map((file) => file.found)
}

const fragments = fc
  .record({ id: fc.string({ minLength: 1 }), params: fc.dictionary(fc.string(), fc.string({ unit: 'binary' })) })
  .map(({ id, params }) => formatFragment({ source: { kind: 'builtIn', id }, params }))

describe('the link in a web page', () => {
  it('is read as it was written', async () => {
    const readsBack = (fragment: string) => linkInWebPage(webPageWithLink(TEMPLATE, fragment)).value === fragment
    await fc.assert(fc.property(fragments, readsBack), { seed: 1 })
  })

  it('is whole or refused, wherever the file is cut off', async () => {
    const check = (fragment: string, cut: number): void => {
      const page = webPageWithLink(TEMPLATE, fragment)
      const length = cut % page.length
      const link = linkInWebPage(page.slice(0, length))
      expect(link.value).toBe(length > page.indexOf('" />') ? fragment : undefined)
    }
    await fc.assert(fc.property(fragments, fc.nat(), check), { seed: 1 })
  })

  it.each([
    ['unchanged', PAGE],
    ['with a byte order mark and CRLF', `\uFEFF${PAGE.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\uFEFF${PAGE}`, 'utf16le')],
    ['saved by a browser', `<!-- saved from url -->\n${PAGE.replaceAll('&#38;', '&amp;').replace('" />', '">')}`],
    ['with wrapped lines', PAGE.replace(' content=', '\n  content=').replace('at=62', 'at\r\n=62')],
    ['in a zip archive', archive([{ name: 'answer.html', text: PAGE, method: 8 }])],
  ])('is found in a file %s', async (_, content) => {
    expect(await found(content)).toEqual([{ kind: 'link', fragment: FRAGMENT, isWebPage: true }])
  })

  it('does not displace the other documents of an archive', async () => {
    const entries = [
      { name: 'run.html', text: PAGE, method: 8 },
      { name: 'web.json', text: APP, method: 8 },
    ]
    expect(await found(archive(entries))).toMatchObject([{ kind: 'apps' }])
  })
})

it.each([
  ['the template', TEMPLATE, 'html'],
  ['another page', '<html><script>const a = {"b": 1}</script><a href="#/s/first-app">Run</a></html>', 'html'],
  ['a page that is cut off in its link', PAGE.slice(0, PAGE.indexOf('at=62')), 'damagedPage'],
  ['a page that names stored work', webPageWithLink(TEMPLATE, '#/kept/1'), 'damagedPage'],
])('names %s as unusable', async (_, html, what) => {
  expect(await found(html)).toEqual([{ kind: 'foreign', what }])
})

it('still finds the app in a mail that was saved as HTML', async () => {
  const mail = `<html><body>\nMy app does not start:\n<pre>\n${APP}\n</pre>\n</body></html>`
  expect(await found(mail)).toMatchObject([{ kind: 'apps' }])
})
