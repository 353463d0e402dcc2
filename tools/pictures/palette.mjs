/** The most that a PNG palette holds beside its transparent entry. */
const COLOUR_COUNT = 255

const rgbOf = (pixel) => [pixel >> 16, (pixel >> 8) & 255, pixel & 255]

/**
 * Reduces pictures to one palette, which makes a screenshot of the flat interface less than half as large.
 * Index 0 stays free for transparency.
 *
 * @param {Uint32Array[]} pictures pixels as 0xRRGGBB
 * @returns {{ palette: number[], pictures: Uint8Array[] }} RGB triples, and each picture's pixels as indexes
 */
export function toPalette(pictures) {
  const counts = new Uint32Array(2 ** 24)
  const distinct = []
  for (const pixels of pictures) for (const pixel of pixels) if (counts[pixel]++ === 0) distinct.push(pixel)

  const colours = distinct.map((pixel) => ({
    pixel,
    count: counts[pixel],
    rgb: rgbOf(pixel),
    error: Infinity,
    index: 0,
  }))
  const palette = [0, 0, 0]
  // Each round adds the colour whose pixels the palette serves worst.
  for (let index = 1; index <= COLOUR_COUNT; index += 1) {
    const [r, g, b] = colours.reduce((worst, colour) => (colour.error > worst.error ? colour : worst)).rgb
    palette.push(r, g, b)
    for (const colour of colours) {
      const error = colour.count * ((colour.rgb[0] - r) ** 2 + (colour.rgb[1] - g) ** 2 + (colour.rgb[2] - b) ** 2)
      if (error < colour.error) Object.assign(colour, { error, index })
    }
  }

  const indexOf = new Uint8Array(2 ** 24)
  for (const { pixel, index } of colours) indexOf[pixel] = index
  return { palette, pictures: pictures.map((pixels) => new Uint8Array(pixels.map((pixel) => indexOf[pixel]))) }
}
