import { gzipSync } from 'node:zlib'
import { TextReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readFiles, readPasted } from './files.ts'
import { archive, bundle } from './zip.fixture.ts'

const APP = '{"id": "/web", "cmd": "sleep 1", "cpus": 1}'
const PICTURE = Uint8Array.from([0x89, 0x50, 0x4e, 0x47])

function input(name, content, isInside = false) {
  const data = Buffer.from(content)
  return { name, size: data.length, isInside, bytes: async (from, to) => new Uint8Array(data.subarray(from, to)) }
}

/** The outcome of each file, with a limit of 1 MB. */
async function outcomes(...inputs) {
  const { files, unreadable, unneeded } = await readFiles(inputs, 1)
  return Object.fromEntries([
    ...files.map(({ name, found }) => [name, found.kind]),
    ...unreadable.map(({ name, reason }) => [name, Object.values(reason).join(' ')]),
    ...unneeded.map((name) => [name, 'unneeded']),
  ])
}

describe('files', () => {
  it('are recognised by their content, or refused with a reason', async () => {
    const latin = Buffer.from('{"cmd": "Caf\u00e9"}', 'latin1')
    const files = { a: APP, b: '{"version": 1, "agents": []}', c: latin, d: PICTURE, 'e.gz': gzipSync(APP) }
    expect(await outcomes(...Object.entries(files).map(([name, content]) => input(name, content)))).toEqual({
      a: 'apps',
      b: 'scenario',
      c: 'encoding Windows-1252 1',
      d: 'binary a picture',
      'e.gz': 'apps',
    })
  })

  it('include an archive without files, which is called empty', async () => {
    expect(await outcomes(input('a.zip', archive([])))).toEqual({ 'a.zip': 'empty' })
  })

  it('above the limit are refused unread, and the others are read', async () => {
    const large = { ...input('large.json', '{}', true), size: 2 ** 21, bytes: () => Promise.reject(new Error()) }
    const packed = gzipSync(' '.repeat(2 ** 21))
    const lying = Buffer.concat([packed.subarray(0, -4), Buffer.from([1, 0, 0, 0])])
    expect(await outcomes(large, input('packed', packed), input('lying', lying), input('a', APP))).toEqual({
      'large.json': 'tooLarge 1',
      packed: 'tooLarge 1',
      lying: 'tooLarge 1',
      a: 'apps',
    })
  })

  it('in a folder are kept under any extension if they have a pod', async () => {
    const pod = input('web.pod', '{"id": "/web", "containers": [{"name": "a"}]}', true)
    const job = input('web.job', '{"id": "web", "run": {}}', true)
    expect(await outcomes(pod, job)).toEqual({ 'web.pod': 'foreign', 'web.job': 'unneeded' })
  })

  it('are not confused by keys named like members of the prototype', async () => {
    expect(await outcomes(input('x', '{"__proto__":{"version":1},"constructor":1}'))).toEqual({ x: 'unknown' })
  })
})

describe('a zip archive', () => {
  it('may be Zip64', async () => {
    const writer = new ZipWriter(new Uint8ArrayWriter(), { zip64: true, useWebWorkers: false })
    await writer.add('café/a.json', new TextReader(APP))
    expect(await outcomes(input('z', await writer.close()))).toEqual({ 'z/café/a.json': 'apps' })
  })

  it('accounts for each entry', async () => {
    const log = 'I1225 master.cpp] a line\n'.repeat(100_000)
    const zip = archive([
      { name: './stored.json', text: APP, method: 0 },
      { name: 'changed.json', text: APP, method: 0, crc: 1 },
      { name: 'changed-too.json', text: APP, method: 8, crc: 1 },
      { name: 'locked.json', text: APP, method: 0, isEncrypted: true },
      { name: 'bzip2.json', text: APP, method: 12 },
      { name: 'master.log', text: log, method: 0 },
      { name: 'stderr', text: log, method: 8 },
      { name: 'logo', text: PICTURE, method: 0 },
      { name: 'web.marathon', text: APP, method: 8 },
      { name: '__MACOSX/._stored.json', text: PICTURE, method: 0 },
    ])
    expect(await outcomes(input('z', zip))).toEqual({
      'z/./stored.json': 'apps',
      'z/changed.json': 'checksum',
      'z/changed-too.json': 'checksum',
      'z/locked.json': 'password',
      'z/bzip2.json': 'method bzip2',
      'z/master.log': 'unneeded',
      'z/stderr': 'unneeded',
      'z/logo': 'unneeded',
      'z/web.marathon': 'apps',
    })
  })

  it('of a diagnostics bundle is read with its gzipped JSON, without its logs', async () => {
    const read = async (size?: number) => Object.values(await outcomes(input('b', bundle('{"slaves":[]}', size))))
    expect(await read()).toEqual(['cluster', 'unneeded'])
    expect(await read(2)).toEqual(['damaged', 'unneeded'])
  })

  it('never gives other content when it is cut or a byte is changed', { tags: 'long' }, async () => {
    const zip = archive([0, 8].map((method) => ({ name: `${method}.json`, text: APP, method })))
    const holds = async (at, byte, isCut) => {
      const damaged = isCut ? zip.subarray(0, at) : Uint8Array.from(zip).with(at, byte)
      const { files } = await readFiles([input('z', damaged)], 1)
      for (const { name, text } of files) if (name !== 'z') expect(text).toBe(APP)
    }
    const property = fc.property(fc.nat(zip.length - 1), fc.nat(255), fc.boolean(), holds)
    await fc.assert(property, { seed: 1, numRuns: 200 })
  })
})

describe('YAML', () => {
  const read = async (text) => (await readPasted('pasted', text)).files[0]

  it('is read as an app, several apps or a scenario', async () => {
    expect((await read('# web\nid: /web\ncmd: sleep 600\ncpus: 0.5\n')).found).toMatchObject({
      apps: [{ id: '/web', cmd: 'sleep 600', cpus: 0.5 }],
    })
    expect((await read('---\nid: /a\n---\nid: /b\n---\n')).found.apps).toEqual([{ id: '/a' }, { id: '/b' }])
    expect((await read('- &a {id: /a, mem: 8}\n- <<: *a\n  id: /b\n')).found.apps[1]).toEqual({ id: '/b', mem: 8 })
    expect((await read('version: 1\r\nagents: [{id: a}]\r\nframeworks: []\r\n')).found.kind).toBe('scenario')
  })

  it('knows the line of a value', async () => {
    const { text, sourceLineAt: lineAt } = await read('id: /a\n---\nid: /b\n\nenv:\n  PORT: 8080\n')
    expect(lineAt(text.indexOf('8080'))).toBe(6)
  })

  it('is refused at its first error, without quoting the file', async () => {
    const { unreadable } = await readPasted('pasted', 'id: /a\ncmd: secret\ncmd: secret\n')
    expect(unreadable[0].reason).toEqual({ why: 'yaml', line: 3, error: 'Map keys must be unique' })
  })

  it('of other programs is no scenario', async () => {
    expect(await outcomes(input('a.yml', 'version: 1\nformatters: {}\n'))).toEqual({ 'a.yml': 'unknown' })
  })
})
