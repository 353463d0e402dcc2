// Writes screenshots as small PNG files.
import { crc32, deflateSync } from 'node:zlib'
import { decodePng } from './decode.mjs'
import { toPalette } from './palette.mjs'

const uint32 = (number) => Buffer.from([number >>> 24, number >>> 16, number >>> 8, number])

/** A chunk of a PNG file: length, name, content, checksum of name and content. */
function chunk(name, ...content) {
  const named = Buffer.concat([Buffer.from(name, 'latin1'), ...content])
  return Buffer.concat([uint32(named.length - name.length), named, uint32(crc32(named))])
}

/** Each row begins with its filter. Palette indexes compress best with none, which is 0. */
function deflateRows(pixels, size) {
  const width = size.readUInt32BE()
  const rows = []
  for (let at = 0; at < pixels.length; at += width) rows.push(Buffer.of(0), pixels.subarray(at, at + width))
  return deflateSync(Buffer.concat(rows), { level: 9 })
}

export function encodePng({ still }) {
  const { palette, indexes } = toPalette(decodePng(still))
  const [signature, size] = [still.subarray(0, 8), still.subarray(16, 24)]
  return Buffer.concat([
    signature,
    chunk('IHDR', size, Buffer.of(8, 3, 0, 0, 0)), // 8-bit palette, not interlaced
    chunk('PLTE', Buffer.from(palette)),
    chunk('IDAT', deflateRows(indexes, size)),
    chunk('IEND'),
  ])
}
