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

/** The chunks of a PNG file, in order. */
function* chunks(file) {
  for (let at = 8; at < file.length;) {
    const length = file.readUInt32BE(at)
    yield { name: file.toString('latin1', at + 4, at + 8), content: file.subarray(at + 8, at + 8 + length) }
    at += length + 12
  }
}

const numbered = (number, content) => {
  const head = Buffer.alloc(4)
  head.writeUInt32BE(number)
  return Buffer.concat([head, content])
}

/** Runs in a page. Makes each pixel transparent that the picture before has too; null if no pixel is left. */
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
    context.putImageData(data, 0, 0)
    changes.push(pixels.some(Boolean) ? canvas.toDataURL().split(',')[1] : null)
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
    else frames.push({ png: Buffer.from(changes[index], 'base64'), ms })
  }
  return animatedPng(frames)
}

/** Each frame is drawn over the one before. */
function animatedPng(frames) {
  const header = [...chunks(frames[0].png)].find((it) => it.name === 'IHDR').content
  const control = Buffer.alloc(8)
  control.writeUInt32BE(frames.length)
  const parts = [frames[0].png.subarray(0, 8), chunk('IHDR', header), chunk('acTL', control)]
  let order = 0
  for (const [index, { png, ms }] of frames.entries()) {
    const own = [...chunks(png)]
    if (!own.find((it) => it.name === 'IHDR').content.equals(header)) throw new Error(`frame ${index} has another size`)
    const frame = Buffer.alloc(22)
    header.copy(frame, 0, 0, 8)
    frame.writeUInt16BE(ms, 16)
    frame.writeUInt16BE(1000, 18)
    frame.writeUInt8(1, 21) // APNG_BLEND_OP_OVER
    parts.push(chunk('fcTL', numbered(order++, frame)))
    const packed = Buffer.concat(own.filter((it) => it.name === 'IDAT').map((it) => it.content))
    const content = deflateSync(inflateSync(packed), { level: 9 })
    parts.push(index === 0 ? chunk('IDAT', content) : chunk('fdAT', numbered(order++, content)))
  }
  return Buffer.concat([...parts, chunk('IEND', Buffer.alloc(0))])
}
