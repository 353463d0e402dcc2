// Reads Chromium's screenshots, which are PNG files in 8-bit RGB or RGBA without interlacing.
import { inflateSync } from 'node:zlib'

function imageData(png) {
  const parts = []
  for (let at = 8; at < png.length; at += png.readUInt32BE(at) + 12)
    if (png.toString('latin1', at + 4, at + 8) === 'IDAT')
      parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)))
  return inflateSync(Buffer.concat(parts))
}

function paeth(left, up, corner) {
  const toLeft = Math.abs(up - corner)
  const toUp = Math.abs(left - corner)
  const toCorner = Math.abs(left + up - 2 * corner)
  if (toLeft <= toUp && toLeft <= toCorner) return left
  return toUp <= toCorner ? up : corner
}

/** PNG's five row filters. Each predicts a byte from its neighbours, and the file stores the difference. */
const FILTERS = [() => 0, (left) => left, (_, up) => up, (left, up) => (left + up) >> 1, paeth]

/**
 * @param {Buffer} png
 * @returns {Uint32Array} the pixels as 0xRRGGBB
 */
export function decodePng(png) {
  const [width, height, channels] = [png.readUInt32BE(16), png.readUInt32BE(20), png[25] === 6 ? 4 : 3]
  const data = imageData(png)
  const stride = 1 + width * channels
  const pixels = new Uint32Array(width * height)
  let above = Buffer.alloc(stride)
  for (let y = 0; y < height; y += 1) {
    const predict = FILTERS[data[y * stride]]
    const row = data.subarray(y * stride + 1, (y + 1) * stride)
    for (let i = 0; i < row.length; i += 1)
      row[i] += i < channels ? predict(0, above[i], 0) : predict(row[i - channels], above[i], above[i - channels])
    for (let x = 0; x < width; x += 1) pixels[y * width + x] = row.readUIntBE(x * channels, 3)
    above = row
  }
  return pixels
}
