// Writes screenshots as a looping GIF, which GitHub plays in a README.
import { GifWriter } from 'omggif'
import { decodePng } from './decode.mjs'
import { toPalette } from './palette.mjs'

/** With the transparent index, a power of two. Fewer shades at the edges of letters compress better. */
const COLOUR_COUNT = 63
const TRANSPARENT = COLOUR_COUNT
const MAX_BYTES = 2_000_000

/** The rows of a frame that differ from the frame before, with the unchanged pixels transparent. */
function changedRows(indexes, previous, width) {
  if (!previous) return { top: 0, pixels: indexes }
  const changes = indexes.slice()
  // An unchanged pixel keeps its colour if that continues a run, which compresses better.
  for (let at = 0; at < changes.length; at += 1)
    if (indexes[at] === previous[at] && indexes[at] !== changes[at - 1]) changes[at] = TRANSPARENT
  const isChanged = (index) => index !== TRANSPARENT
  const top = Math.floor(Math.max(0, changes.findIndex(isChanged)) / width)
  const bottom = Math.floor(Math.max(0, changes.findLastIndex(isChanged)) / width) + 1
  return { top, pixels: changes.subarray(top * width, bottom * width) }
}

/** @param {{ frames: { still: Buffer, ms: number }[] }} animation each screenshot, and how long it is shown */
export function encodeGif({ frames }) {
  const width = frames[0].still.readUInt32BE(16)
  const height = frames[0].still.readUInt32BE(20)
  const area = width * height
  const allPixels = new Uint32Array(frames.length * area)
  frames.forEach(({ still }, n) => allPixels.set(decodePng(still), n * area))
  const { palette, indexes } = toPalette(allPixels, COLOUR_COUNT)
  const paletteBytes = Buffer.from([...palette, 0, 0, 0])
  const colours = Array.from({ length: COLOUR_COUNT + 1 }, (_, n) => paletteBytes.readUIntBE(3 * n, 3))

  const bytes = []
  const gif = new GifWriter(bytes, width, height, { palette: colours, loop: 0 })
  const frameAt = (n) => (n < 0 ? null : indexes.subarray(n * area, (n + 1) * area))
  frames.forEach(({ ms }, n) => {
    const { top, pixels } = changedRows(frameAt(n), frameAt(n - 1), width)
    const options = { delay: ms / 10, transparent: TRANSPARENT, disposal: 1 } // The next frame is drawn over this one.
    gif.addFrame(0, top, width, pixels.length / width, pixels, options)
  })
  const size = gif.end()
  if (size > MAX_BYTES) throw new Error(`The animation has ${size} bytes; the limit is ${MAX_BYTES}.`)
  return Buffer.from(bytes)
}
