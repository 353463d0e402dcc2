import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { textOfBytes } from './bytes.ts'

const APP = '{"id": "/café", "cmd": "echo 茶 🍵"}'
const utf8 = new TextEncoder().encode(APP)

function utf16(text: string, isLittle: boolean, mark: boolean): Uint8Array {
  const units = [...(mark ? [0xfeff] : []), ...Array.from({ length: text.length }, (_, i) => text.charCodeAt(i))]
  return Uint8Array.from(units.flatMap((unit) => (isLittle ? [unit & 255, unit >> 8] : [unit >> 8, unit & 255])))
}

describe('the text of a file', () => {
  it.each([
    ['UTF-8', utf8],
    ['UTF-8 with a mark', Uint8Array.from([0xef, 0xbb, 0xbf, ...utf8])],
    ['UTF-16 as PowerShell writes it', utf16(APP, true, true)],
    ['UTF-16, high byte first', utf16(APP, false, true)],
    ['UTF-16 without a mark', utf16(APP, true, false)],
    ['UTF-16 without a mark, high byte first', utf16(APP, false, false)],
  ])('is the same in %s', (_, bytes) => {
    expect(textOfBytes(bytes)).toEqual({ ok: true, value: APP })
  })

  it('is refused with the name of its legacy code page and the first line with such a letter', () => {
    const latin = Uint8Array.from('{\n"id": "/a",\n"cmd": "Caf\u00e9"}', (c) => c.charCodeAt(0))
    expect(textOfBytes(latin)).toEqual({
      ok: false,
      error: { why: 'encoding', encoding: 'Windows-1252', line: 3 },
    })
    const chinese = Uint8Array.from([0x7b, 0x22, 0xb2, 0xe8, 0xcb, 0xae, 0x22])
    expect(textOfBytes(chinese)).toMatchObject({ error: { encoding: 'GBK', line: 1 } })
  })

  it('is refused for archives and pictures', () => {
    expect(textOfBytes(Uint8Array.from([0x50, 0x4b, 3, 4, 0]))).toMatchObject({ error: { what: 'a zip archive' } })
    expect(textOfBytes(Uint8Array.from([1, 0, 0, 0, 9, 9]))).toMatchObject({ error: { why: 'binary' } })
  })

  it("accepts the same bytes as the platform's UTF-8 decoder", async () => {
    const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
    const isText = (bytes: Uint8Array): boolean => {
      try {
        strict.decode(bytes)
        return true
      } catch {
        return false
      }
    }
    const byte = fc.oneof(fc.integer({ min: 0x80, max: 0xff }), fc.constantFrom(0x41, 0xed, 0xe0, 0xf4, 0xa0, 0x9f))
    await fc.assert(
      fc.property(fc.array(byte, { maxLength: 6 }), (rest) => {
        const bytes = Uint8Array.from([0x22, ...rest])
        expect(textOfBytes(bytes).ok).toBe(isText(bytes))
      }),
    )
  })
})
