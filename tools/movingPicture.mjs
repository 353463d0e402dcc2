import { crc32, deflateSync, inflateSync } from 'node:zlib'

/** A chunk of a PNG file: length, name, content, checksum of name and content. */
function chunk(name, content) {
  const named = Buffer.concat([Buffer.from(name, 'latin1'), content])
  const length = Buffer.alloc(4)
  length.writeUInt32BE(content.length)
  const sum = Buffer.alloc(4)
  sum.writeUInt32BE(crc32(named))
  return Buffer.concat([length, named, sum])
}

const numbered = (number, content) => {
  const head = Buffer.alloc(4)
  head.writeUInt32BE(number)
  return Buffer.concat([head, content])
}

/**
 * Runs in a page. Makes each pixel transparent that the picture before has too, and returns each picture's deflated
 * rows; null if no pixel is left.
 */
async function withoutRepeatedPixels(pictures) {
  const changes = []
  let before = null
  for (const base64 of pictures) {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` })
    await image.decode()
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height })
    const context = canvas.getContext('2d')
    context.drawImage(image, 0, 0)
    const data = context.getImageData(0, 0, image.width, image.height)
    const pixels = new Uint32Array(data.data.buffer)
    const whole = pixels.slice()
    for (let i = 0; before && i < pixels.length; i += 1) if (pixels[i] === before[i]) pixels[i] = 0
    before = whole
    // A row begins with its filter. Scattered pixels compress best with none, which is 0.
    const rows = Array.from({ length: image.height }, (_, y) => [
      '\0',
      pixels.subarray(y * image.width, (y + 1) * image.width),
    ])
    const deflated = new Response(new Blob(rows.flat()).stream().pipeThrough(new CompressionStream('deflate')))
    changes.push(pixels.some(Boolean) ? [...new Uint8Array(await deflated.arrayBuffer())] : null)
  }
  return changes
}

/** Joins screenshots `{ png, ms }` of equal size into one animated PNG that repeats. `page` decodes them. */
export async function movingPicture(page, screenshots) {
  const changes = await page.evaluate(
    withoutRepeatedPixels,
    screenshots.map(({ png }) => png.toString('base64')),
  )
  const frames = []
  for (const [index, { ms }] of screenshots.entries()) {
    if (changes[index] === null) frames.at(-1).ms += ms
    else frames.push({ rows: inflateSync(Buffer.from(changes[index])), ms })
  }
  return animatedPng(screenshots[0].png, frames)
}

/** Each frame is drawn over the one before. The signature and the size come from the PNG file `first`. */
function animatedPng(first, frames) {
  const header = Buffer.concat([first.subarray(16, 24), Buffer.from([8, 6, 0, 0, 0])]) // 8-bit RGBA, not interlaced
  const control = Buffer.alloc(8)
  control.writeUInt32BE(frames.length)
  const parts = [first.subarray(0, 8), chunk('IHDR', header), chunk('acTL', control)]
  let order = 0
  for (const [index, { rows, ms }] of frames.entries()) {
    if (rows.length !== frames[0].rows.length) throw new Error(`frame ${index} has another size`)
    const frame = Buffer.alloc(22)
    header.copy(frame, 0, 0, 8)
    frame.writeUInt16BE(ms, 16)
    frame.writeUInt16BE(1000, 18)
    frame.writeUInt8(1, 21) // APNG_BLEND_OP_OVER
    parts.push(chunk('fcTL', numbered(order++, frame)))
    const content = deflateSync(rows, { level: 9 })
    parts.push(index === 0 ? chunk('IDAT', content) : chunk('fdAT', numbered(order++, content)))
  }
  return Buffer.concat([...parts, chunk('IEND', Buffer.alloc(0))])
}
