/**
 * Text format of a link: `#/s/ID?v=1&at=37&…` for a built-in scenario, `#/d/PACKED?v=1&…` for a document of the
 * user. Keys and values are percent-encoded where a fragment requires it.
 */

export type Params = Readonly<Record<string, string>>

export interface RawLink {
  readonly source:
    | { readonly kind: 'builtIn'; readonly id: string }
    | { readonly kind: 'packed'; readonly data: string }
  readonly params: Params
}

/** Lone surrogates, which have no encoding. */
const LONE_SURROGATES = /\p{Cs}/gu

/** `encodeURIComponent`, except for `: / , @ ~`, which are allowed in a fragment and easier to read unencoded. */
function encoded(text: string): string {
  return encodeURIComponent(text.replace(LONE_SURROGATES, '\ufffd')).replace(/%(3A|2F|2C|40|7E)/g, (hex) =>
    decodeURIComponent(hex),
  )
}

export function formatFragment({ source, params }: RawLink): string {
  const pairs = Object.entries(params).map(([key, value]) => `${encoded(key)}=${encoded(value)}`)
  const head = source.kind === 'builtIn' ? `s/${encoded(source.id)}` : `d/${source.data}`
  return `#/${head}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`
}

/** Parses a fragment with or without `#`, or a whole address. Null if it is not in our format. */
export function parseFragment(text: string): RawLink | null {
  const match = /^(?:[^#]*#)?\/?([sd])\/([^?#]+)(?:\?([^#]*))?$/.exec(text.trim())
  if (!match) return null
  const [, kind, head = '', query = ''] = match
  const pairs = query.split('&').flatMap((pair) => (pair === '' ? [] : [pair.split(/=(.*)/s)])) // at the first `=`
  try {
    const id = decodeURIComponent(head)
    const params = Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value].map(decodeURIComponent)))
    return { source: kind === 's' ? { kind: 'builtIn', id } : { kind: 'packed', data: head }, params }
  } catch {
    return null // A percent escape is malformed.
  }
}
