import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import { gunzip, gunzipStream } from './gzip.ts'

afterEach(() => vi.unstubAllGlobals())

it('gives each member of joined files its own stream, wherever the chunks end', async () => {
  const Native = DecompressionStream
  const opened = vi.fn(function (format) {
    return new Native(format)
  })
  vi.stubGlobal('DecompressionStream', opened)
  const files = fc.array(fc.string({ maxLength: 200 }), { minLength: 1, maxLength: 4 })
  const property = fc.property(files, fc.integer({ min: 1, max: 60 }), async (texts, size) => {
    // Every second member has the flag FTEXT.
    const joined = Buffer.concat(texts.map((text, k) => gzipSync(text).fill(k % 2, 3, 4)))
    const chunks = Array.from({ length: Math.ceil(joined.length / size) }, (_, k) =>
      joined.subarray(k * size, (k + 1) * size),
    )
    const read = []
    opened.mockClear()
    for await (const bytes of gunzipStream(chunks)) read.push(bytes)
    expect([Buffer.concat(read).toString(), opened.mock.calls.length]).toEqual([texts.join(''), texts.length])
  })
  await fc.assert(property, { seed: 1, numRuns: 40 })
})

it('refuses a padded file with a wrong checksum', async () => {
  const member = gzipSync('a line')
  const bytes = [...member.fill(1, member.length - 8, member.length - 4), ...Buffer.alloc(20)]
  const readAll = async () => {
    for await (const chunk of gunzipStream(bytes.map((byte) => Uint8Array.of(byte)))) void chunk
  }
  await expect(readAll()).rejects.toThrow('damaged')
})

it('calls a truncated file damaged, even if its last bytes look like a large size', async () => {
  const truncated = gzipSync(Uint8Array.of(0, 16, 0, 0), { level: 0 }).subarray(0, -8)
  await expect(gunzip(truncated, 1000)).rejects.toThrow('damaged')
})
