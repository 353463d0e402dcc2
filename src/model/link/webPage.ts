/** A saved web page is a copy of the standalone page (the template) with a link's fragment in a `<meta>` element. */

export const TEMPLATE_FILE = 'mesoscope.html'

const linkElement = (content: string): string => `<meta name="mesoscope-link" content="${content}" />`

/** Null if the template is truncated, or is another page, such as a host's response for unknown paths. */
export function webPageWithLink(template: string, fragment: string): string | null {
  if (!template.includes(linkElement('')) || !template.trimEnd().endsWith('</html>')) return null
  const escaped = fragment.replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`)
  return template.replace(linkElement(''), () => linkElement(escaped))
}
