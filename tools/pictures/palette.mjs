/** Enough for the flat interface. The 256 that a PNG palette holds make a file a quarter larger. */
const COLOUR_COUNT = 64

const rgbOf = (pixel) => [pixel >> 16, (pixel >> 8) & 255, pixel & 255]

/**
 * Reduces a picture to a palette, which makes a screenshot of the flat interface less than half as large.
 *
 * @param {Uint32Array} pixels as 0xRRGGBB
 * @returns {{ palette: number[], indexes: Uint8Array }} RGB triples, and each pixel's index
 */
export function toPalette(pixels, colourCount = COLOUR_COUNT) {
  const counts = new Uint32Array(2 ** 24)
  const distinct = []
  for (const pixel of pixels) if (counts[pixel]++ === 0) distinct.push(pixel)

  const colours = distinct.map((pixel) => ({
    pixel,
    count: counts[pixel],
    rgb: rgbOf(pixel),
    error: Infinity,
    index: 0,
  }))
  const palette = []
  // Each round adds the colour whose pixels the palette serves worst.
  for (let index = 0; index < colourCount; index += 1) {
    const [r, g, b] = colours.reduce((worst, colour) => (colour.error > worst.error ? colour : worst)).rgb
    palette.push(r, g, b)
    for (const colour of colours) {
      const error = colour.count * ((colour.rgb[0] - r) ** 2 + (colour.rgb[1] - g) ** 2 + (colour.rgb[2] - b) ** 2)
      if (error < colour.error) Object.assign(colour, { error, index })
    }
  }

  const indexOf = new Uint8Array(2 ** 24)
  for (const { pixel, index } of colours) indexOf[pixel] = index
  return { palette, indexes: new Uint8Array(pixels.length).map((_, at) => indexOf[pixels[at]]) }
}
