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

/** Markdown and chat programs end a link at a bracket or a quote, and drop punctuation from its end, `_` included. */
const ENDS_AUTOLINK = /[()'*]|[^\da-z]$/gi

/** `encodeURIComponent`, except for `: / , @ ~` inside the text, which are allowed in a fragment and easier to read. */
function encoded(text: string): string {
  return encodeURIComponent(text.replace(LONE_SURROGATES, '\ufffd'))
    .replace(/%(3A|2F|2C|40|7E)/g, (hex) => decodeURIComponent(hex))
    .replace(ENDS_AUTOLINK, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
}

export function formatFragment({ source, params }: RawLink): string {
  const pairs = Object.entries(params).map(([key, value]) => `${encoded(key)}=${encoded(value)}`)
  const head = source.kind === 'builtIn' ? `s/${encoded(source.id)}` : `d/${source.data}`
  return `#/${head}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`
}

/** Keys whose value is a user's text, so that punctuation at its end may belong to it. */
const FREE_TEXT = /^(?:m|title|note|ask)=/
/** Chinese punctuation, dashes and curly quotes, plain or as a browser escapes them. No space need follow them. */
const WIDE_PUNCTUATION = /[\u2010-\u2027\u3000-\u303f\uff01-\uff65]|%E2%80%[9A]|%E3%80|%EF%B[CD]/i
/** The parts of a link that are always ASCII. The others can contain a user's names. */
const ASCII_PART =
  /^(?:\/?[sd]\/.|(?:[vxctrklph]|name|say|was|kept|seed|at|after|to|depth|lang|view|ts|lesson)=.|follow=(?:all|one)|panel=[am]|sel=(?:ev|ch|lost):)/
/** Plain, or as a browser escapes it. */
const NON_ASCII = /\P{ASCII}|%[89A-Fa-f]/u
const FINAL_PUNCTUATION = /(?<![.,:;!?*~'")\]>])[.,:;!?*~'")\]>]+$/

/** Removes the rest of the sentence that a link stood in, as in `…&depth=2.`, `…?v=1，请看` or `…?v=1这个链接`. */
function withoutSentenceEnd(link: string): string {
  const lastPairAt = Math.max(link.lastIndexOf('&'), link.indexOf('?', link.indexOf('#')), link.indexOf('#')) + 1
  const lastPair = link.slice(lastPairAt)
  if (FREE_TEXT.test(lastPair)) return link
  const [ascii = ''] = lastPair.split(NON_ASCII, 1)
  const [kept = ''] = ASCII_PART.test(ascii) ? [ascii] : lastPair.split(WIDE_PUNCTUATION, 1)
  return link.slice(0, lastPairAt) + kept.replace(FINAL_PUNCTUATION, '')
}

/** Mail and wiki programs turn `&` into `&amp;`, sometimes twice. No key begins with `amp;`, and values escape `&`. */
function withoutHtmlEscapes(link: string): string {
  return link.replace(/&(?:amp(?:;|%3B))+/gi, '&')
}

/** Keys whose value is base64url that `intro.ts` checks, so that no damage to it can keep the run from opening. */
const INTRO_KEY = /^(?:name|h|say)$/

/** Parses a fragment with or without `#`, or a whole address. Null if it is not in our format. */
export function parseFragment(text: string): RawLink | null {
  const match = /^(?:[^#]*#)?\/?([sd])\/([^?#]+)(?:\?(.*))?$/s.exec(withoutSentenceEnd(withoutHtmlEscapes(text.trim())))
  if (!match) return null
  const [, kind, head = '', query = ''] = match
  const pairs = query.split('&').flatMap((pair) => (pair === '' ? [] : [pair.split(/=(.*)/s)])) // at the first `=`
  if (pairs.some(([key = '', value = '']) => !INTRO_KEY.test(key) && (key + value).includes('#'))) return null
  try {
    const id = decodeURIComponent(head)
    const params = Object.fromEntries(
      pairs.map(([key = '', value = '']) =>
        INTRO_KEY.test(key) ? [key, value] : [key, value].map(decodeURIComponent),
      ),
    )
    return { source: kind === 's' ? { kind: 'builtIn', id } : { kind: 'packed', data: head }, params }
  } catch {
    return null // A percent escape is malformed.
  }
}
