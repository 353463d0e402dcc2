import { fromBase64url } from '#base/base64url.ts'
import type { StoredPicture } from '#model/lesson/document.ts'
import { inflate } from '#store/links/deflate.ts'
import type { Picture } from '#ui/pictures/picture.ts'

/** Size limit of a decompressed picture, in bytes. */
const MAX_BYTES = 8_000_000

/** Decompresses the picture that a storyboard stored; null if it is damaged, too large or not a picture. */
export async function unpackPicture({ z, width, height }: StoredPicture): Promise<Picture | null> {
  const bytes = fromBase64url(z)
  if (!bytes) return null
  try {
    const svg = new TextDecoder().decode(await inflate(bytes, MAX_BYTES))
    return svg.startsWith('<svg') ? { svg, width, height } : null
  } catch {
    return null
  }
}
