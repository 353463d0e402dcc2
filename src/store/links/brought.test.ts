import { archive, bundle } from '#model/bring/zip.fixture.ts'
import { describe, expect, it } from 'vitest'
import { LARGEST_MB, readSources, readText } from './brought.ts'
import { sourceOf } from './sources.ts'

const bytes = (text: string) => new TextEncoder().encode(text)
const file = (name: string, text: string | Uint8Array, isInside = false) => {
  const data = typeof text === 'string' ? bytes(text) : text
  return sourceOf(new File([data as BlobPart], name), name, isInside)
}

describe('imported files', () => {
  it('are all read and recognized by their content', async () => {
    const { files, refused } = await readSources([
      file('web.json', '{"id": "/web", "cmd": "sleep 1"}'),
      file('db.json', '{"id": "/db", "cmd": "sleep 1"}'),
      file('scenario.json', '{"version": 1, "agents": [], "frameworks": []}'),
    ])
    expect(files.map(({ name, found }) => `${name} ${found.kind}`)).toEqual([
      'web.json apps',
      'db.json apps',
      'scenario.json scenario',
    ])
    expect(refused).toEqual([])
  })

  it('are refused if they are not text, with the name of an unsupported encoding', async () => {
    const latin = Uint8Array.from('{"cmd": "Caf\u00e9"}', (c) => c.charCodeAt(0))
    const { refused } = await readSources([
      file('a.json', latin),
      file('b.png', Uint8Array.from([0x89, 0x50, 0x4e, 0x47])),
    ])
    expect(refused.map(({ key, params }) => [key, params['name']])).toEqual([
      ['notice.import.encoding', 'a.json'],
      ['notice.import.notText', 'b.png'],
    ])
  })

  it('inside a folder are skipped if they are hidden or not text', async () => {
    const picture = Uint8Array.from([0x89, 0x50, 0x4e, 0x47])
    const { files, refused } = await readSources([
      file('apps/logo.png', picture, true),
      file('apps/.git/config', 'x', true),
      file('apps/web.json', '{"id": "/web"}', true),
    ])
    expect(files.map(({ name }) => name)).toEqual(['apps/web.json'])
    expect(refused).toEqual([])
  })

  it('inside a zip archive are refused if they are damaged, and the others are read', async () => {
    const damaged = archive()
    // The first byte of the deflated file: after both headers, both names and the stored file.
    damaged[2 * 30 + 'a.json'.length + '{}'.length + new TextEncoder().encode('café/b.json').length] = 0xff
    const { files, refused } = await readSources([file('apps.zip', damaged)])
    expect(files.map(({ name }) => name)).toEqual(['apps.zip/a.json'])
    expect(refused).toMatchObject([{ key: 'notice.import.damaged', params: { name: 'apps.zip/café/b.json' } }])
  })

  it('above the size limit are refused without being read', async () => {
    const large = {
      ...file('a.json', '{}'),
      size: LARGEST_MB * 1024 * 1024 + 1,
      bytes: () => Promise.reject(new Error()),
    }
    const { refused } = await readSources([large])
    expect(refused).toMatchObject([{ key: 'notice.import.tooLarge', params: { limit: LARGEST_MB } }])
  })
})

describe('imported text', () => {
  it('is not confused by keys named like members of the prototype', () => {
    expect(readText('x', '{"__proto__":{"version":1},"constructor":1}').found.kind).toBe('unknown')
  })

  it('is recognized as a run by its first line', () => {
    expect(readText('x', '{"i":0,"at":0,"type":"state","cause":null}\n{"i":1}').found.kind).toBe('run')
  })
})

describe('a diagnostics bundle', () => {
  const dropped = (size?: number) => {
    const bytes = bundle('{"slaves":[]}', size)
    return readSources([{ name: 'b.zip', size: bytes.length, bytes: async () => bytes, isInside: false }])
  }

  it('is read with its gzipped JSON, without its logs', async () => {
    expect(await dropped()).toMatchObject({ files: [{ text: '{"slaves":[]}' }], refused: [] })
  })

  it('is refused if its gzipped JSON is too large or longer than declared', async () => {
    expect((await dropped(2 ** 30)).refused).toMatchObject([{ key: 'notice.import.tooLarge' }])
    expect((await dropped(2)).refused).toMatchObject([{ key: 'notice.import.damaged' }])
  })
})
