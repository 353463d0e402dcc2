// Writes screenshots as small PNG files, still or animated.
import { crc32, deflateSync } from 'node:zlib'
import { decodePng } from './decode.mjs'
import { toPalette } from './palette.mjs'

const TRANSPARENT = 0
/** Shorter gaps between changed pixels are filled, because whole letters compress better than letters with holes. */
const MIN_GAP_PX = 48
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

function changedPixels(pixels, before) {
  const changes = new Uint8Array(pixels.length).fill(TRANSPARENT)
  let lastChange = -Infinity
  for (let at = 0; at < pixels.length; at += 1) {
    if (pixels[at] === before[at]) continue
    const from = at - lastChange <= MIN_GAP_PX ? lastChange : at
    changes.set(pixels.subarray(from, at + 1), from)
    lastChange = at
  }
  return changes
}

/** A frame holds only the pixels that have changed, and is drawn over the frame before. */
function frameChunks(frames, size) {
  return frames.flatMap(({ pixels, ms }, n) => {
    const before = frames[n - 1]?.pixels
    const changes = before ? changedPixels(pixels, before) : pixels
    const control = Buffer.alloc(14)
    control.writeUInt16BE(ms, 8)
    control.writeUInt16BE(1000, 10)
    control.writeUInt8(1, 13) // APNG_BLEND_OP_OVER
    return [chunk('fcTL', uint32(2 * n), size, control), chunk('fdAT', uint32(2 * n + 1), deflateRows(changes, size))]
  })
}

/**
 * @param {{ still: Buffer, frames?: { png: Buffer, ms: number }[] }} picture With `frames`, it is an animation that
 *   repeats, and only viewers that cannot play it show `still`.
 */
export function encodePng({ still, frames = [] }) {
  const screenshots = [still, ...frames.map(({ png }) => png)]
  const { palette, pictures } = toPalette(screenshots.map(decodePng))
  const [stillPixels, ...framePixels] = pictures
  const [signature, size] = [still.subarray(0, 8), still.subarray(16, 24)]
  return Buffer.concat([
    signature,
    chunk('IHDR', size, Buffer.of(8, 3, 0, 0, 0)), // 8-bit palette, not interlaced
    chunk('PLTE', Buffer.from(palette)),
    ...(frames.length > 0 ? [chunk('tRNS', Buffer.of(0)), chunk('acTL', uint32(frames.length), uint32(0))] : []),
    chunk('IDAT', deflateRows(stillPixels, size)),
    ...frameChunks(
      frames.map(({ ms }, n) => ({ ms, pixels: framePixels[n] })),
      size,
    ),
    chunk('IEND'),
  ])
}
