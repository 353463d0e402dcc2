/** Decodes the fragment of a shared URL, with the browser's decompression and the loaded built-in scenarios. */
import { decodeLink } from '#model/link/decode.ts'
import { type DecodedLink, URL_LIMITS, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { embeddedLink } from '../standalone.ts'
import { builtIn } from './builtIn.ts'
import { inflate } from './deflate.ts'

export function decodeFragment(fragment: string, isFromWebPage = fragment === embeddedLink()): Promise<DecodedLink> {
  return decodeLink(fragment, inflate, builtIn, isFromWebPage ? WEB_PAGE_LIMITS : URL_LIMITS)
}
