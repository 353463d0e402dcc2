/** A saved web page is a copy of the standalone page (the template) with a link's fragment in a `<meta>` element. */
import { type Result, err, ok } from '#base/result.ts'
import { parseFragment } from './fragment.ts'

export const TEMPLATE_FILE = 'mesoscope.html'

const linkElement = (content: string): string => `<meta name="mesoscope-link" content="${content}" />`

/** Null if the template is truncated, or is another page, such as a host's response for unknown paths. */
export function webPageWithLink(template: string, fragment: string): string | null {
  if (!template.includes(linkElement('')) || !template.trimEnd().endsWith('</html>')) return null
  const escaped = fragment.replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`)
  return template.replace(linkElement(''), () => linkElement(escaped))
}

/** Whether a text begins like an HTML file. */
export function isHtml(text: string): boolean {
  const head = text.slice(0, 4000)
  if (/^\s*<(?:head|body|meta|title|style|script|div|h1|p)[\s>]/i.test(head)) return true
  // A comment or an XML declaration may come first.
  return /^\s*</.test(head) && /<(?:!doctype\s+)?html[\s>]/i.test(head)
}

/** A browser's "Save page as" or a formatter may have rewritten the element's spaces, quotes and entities. */
const LINK_START = /<meta\s+name=["']mesoscope-link["']\s+content=(["'])/i

function unescaped(attribute: string): string {
  return attribute.replace(/&(?:#(\d{1,3})|#x([\da-f]{1,2})|amp);/gi, (_, decimal?: string, hex?: string) => {
    if (decimal) return String.fromCharCode(Number(decimal))
    return hex ? String.fromCharCode(parseInt(hex, 16)) : '&'
  })
}

/**
 * The fragment in a saved web page. The file is only searched as text, so none of its scripts runs. It may be truncated
 * after the link. `html`: it is another page, or the template.
 */
export function linkInWebPage(html: string): Result<string, 'html' | 'damagedPage'> {
  const match = LINK_START.exec(html)
  if (!match) return err('html')
  const [opening, quote = '"'] = match
  const start = match.index + opening.length
  const end = html.indexOf(quote, start)
  if (end === start) return err('html')
  // A fragment has no white space of its own, but a mail program may have wrapped the line.
  const fragment = end < 0 ? '' : unescaped(html.slice(start, end).replace(/\s+/g, ''))
  return fragment.startsWith('#') && parseFragment(fragment) ? ok(fragment) : err('damagedPage')
}
