/** Compresses the pictures of a storyboard for storage, to a tenth of their size. */
import { fromBase64url, toBase64url } from '#base/base64url.ts'
import { deflate, inflate } from '#store/links/deflate.ts'
import type { SavedFrame } from '#store/session/session.ts'
import type { Picture } from '../../../pictures/picture.ts'
import type { Frame } from './frames.ts'

/** Size limit of a decompressed picture, in bytes. */
const LARGEST_PICTURE = 8_000_000

export type KeptPicture = Pick<SavedFrame, 'z' | 'width' | 'height'>

export async function packed({ picture, caption, ordinal, at }: Frame): Promise<SavedFrame> {
  const { svg, width, height } = picture
  return { caption, ordinal, at, width, height, z: toBase64url(await deflate(new TextEncoder().encode(svg))) }
}

/** Decompresses a stored picture; null if it is damaged, too large or not a picture. */
export async function pictureIn({ z, width, height }: KeptPicture): Promise<Picture | null> {
  const bytes = fromBase64url(z)
  if (!bytes) return null
  try {
    const svg = new TextDecoder().decode(await inflate(bytes, LARGEST_PICTURE))
    return svg.startsWith('<svg') ? { svg, width, height } : null
  } catch {
    return null
  }
}

/** Decompresses all frames and omits those whose picture is not readable. */
export async function unpacked(frames: readonly SavedFrame[]): Promise<readonly Frame[]> {
  const all = await Promise.all(
    frames.map(async (frame) => {
      const picture = await pictureIn(frame)
      const { caption, ordinal, at } = frame
      return picture && { picture, caption, ordinal, at }
    }),
  )
  return all.filter((frame) => frame !== null)
}
