// Renders the manual's Markdown with the same heading anchors as GitHub.
import { Marked, Renderer } from 'marked'
import { getHeadingList, gfmHeadingId } from 'marked-gfm-heading-id'

/** The Markdown links to a run on the classroom server. The manual links to the page that it comes with. */
const LOCAL_PAGE = 'http://localhost:8080/'

const withoutTags = (html) => html.replaceAll(/<[^>]*>/g, '')

/** The manual leaves out the READMEs' animations, which would add 3 MB to the package. */
export const isAnimation = (file) => file.endsWith('.gif')

/** Each cell carries its column's heading, which a phone shows when it stacks the cells of a row. */
function table({ header, rows }) {
  const inline = ({ tokens }) => this.parser.parseInline(tokens)
  const headings = header.map(inline)
  const cell = (token, column) => `<td data-label="${withoutTags(headings[column])}">${inline(token)}</td>`
  const head = headings.map((heading) => (heading ? `<th>${heading}</th>` : '<td></td>')).join('')
  const body = rows.map((row) => `<tr>${row.map(cell).join('')}</tr>`).join('\n')
  return `<div class="table" tabindex="0"><table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>\n`
}

/** The focus lets keyboard users scroll a wide block. */
function code(token) {
  return Renderer.prototype.code.call(this, token).replace('<pre>', '<pre tabindex="0">')
}

/** The pages contain no HTML but comments, so `<name>` is a placeholder that readers must see. */
const html = ({ text }) => text.replaceAll(/<!--[^]*?-->/g, '').replaceAll('<', '&lt;')

/**
 * @param {string} markdown
 * @param {(link: string) => string | undefined} hrefOf the address of a linked file. A link to a file that is not in
 *   the manual, such as source code, becomes text.
 * @param {string} pageHref the address of Mesoscope's page
 * @returns {{ title: string, sections: { id: string, label: string }[], body: string }} all texts as HTML
 */
export function renderMarkdown(markdown, hrefOf, pageHref) {
  function link(token) {
    if (token.href.startsWith(LOCAL_PAGE) && token.text !== token.href)
      return Renderer.prototype.link.call(this, { ...token, href: pageHref + token.href.slice(LOCAL_PAGE.length) })
    const [file, anchor = ''] = token.href.split(/(#.*)/)
    const href = file === '' || URL.canParse(file) ? file : hrefOf(file)
    if (href === undefined) return this.parser.parseInline(token.tokens)
    return Renderer.prototype.link.call(this, { ...token, href: href + anchor })
  }
  function image(token) {
    if (isAnimation(token.href)) return ''
    const href = hrefOf(token.href) ?? token.href
    return `<a href="${href}">${Renderer.prototype.image.call(this, { ...token, href })}</a>`
  }
  const body = new Marked(gfmHeadingId(), { renderer: { table, code, html, link, image } }).parse(markdown)
  const headings = getHeadingList().map(({ level, id, text }) => ({ level, id, label: withoutTags(text) }))
  return { title: headings[0]?.label ?? '', sections: headings.filter(({ level }) => level === 2), body }
}

/**
 * Reads the navigation from the index page: its headings, and the link that starts each list item.
 * @param {string} markdown
 * @param {(link: string) => string | undefined} nameOf
 * @returns {{ heading: string, pages: { label: string, name: string }[] }[]}
 */
export function navigationOf(markdown, nameOf) {
  const marked = new Marked()
  const [, ...groups] = markdown.split(/^## /m)
  return groups.map((group) => ({
    heading: marked.parseInline(group.split('\n')[0]),
    pages: [...group.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].map(([, label, link]) => ({
      label: withoutTags(marked.parseInline(label)),
      name: nameOf(link),
    })),
  }))
}
