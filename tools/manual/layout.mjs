// The header and the navigation around each page of the manual.

const TEXTS = {
  en: { manual: 'Manual', pages: 'All pages', sections: 'On this page', open: 'Open Mesoscope' },
  'zh-CN': { manual: '手册', pages: '全部页面', sections: '本页内容', open: '打开 Mesoscope' },
}
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; base-uri 'none'"

/** @param {{ href: string, label: string, isCurrent?: boolean }[]} links */
function linkList(links) {
  const items = links.map(
    ({ href, label, isCurrent }) => `<li><a href="${href}"${isCurrent ? ' aria-current="page"' : ''}>${label}</a></li>`,
  )
  return `<ul>${items.join('')}</ul>`
}

/**
 * @param {ReturnType<typeof import('./markdown.mjs').renderMarkdown> & {
 *   name: string,
 *   version: string,
 *   hrefTo: (name: string) => string,
 *   navigation: ReturnType<typeof import('./markdown.mjs').navigationOf>,
 * }} page
 */
export function pageHtml({ title, sections, body, name, version, hrefTo, navigation }) {
  const lang = Object.keys(TEXTS).find((tag) => name.endsWith(`.${tag}.html`)) ?? 'en'
  const texts = TEXTS[lang]
  const pageLink = (page) => ({ href: hrefTo(page.name), label: page.label, isCurrent: page.name === name })
  const groups = navigation.map(({ heading, pages }) => `<h2>${heading}</h2>${linkList(pages.map(pageLink))}`)
  const outline = linkList(sections.map(({ id, label }) => ({ href: `#${id}`, label })))
  return `<!doctype html>
<html lang="${lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Mesoscope ${version}</title>
<link rel="icon" href="${hrefTo('../icon.svg')}">
<script src="${hrefTo('theme.js')}"></script>
<link rel="stylesheet" href="${hrefTo('manual.css')}">
</head>
<body>
<header>
<a class="name" href="${hrefTo('index.html')}"><img src="${hrefTo('../icon.svg')}" alt="">${texts.manual}</a>
<a class="menu" href="#manual-navigation">${texts.pages}</a>
<a class="open" href="${hrefTo('../')}">${texts.open}</a>
</header>
<main>
${body}</main>
<nav class="pages" id="manual-navigation" aria-label="${texts.pages}">${groups.join('\n')}</nav>
${sections.length > 1 ? `<nav class="outline" aria-label="${texts.sections}"><h2>${texts.sections}</h2>${outline}</nav>` : ''}
</body>
</html>
`
}
