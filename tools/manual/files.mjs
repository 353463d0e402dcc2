// Lists the files of the rendered manual. A *source* is a path in the repository, and a *name* a path in the manual.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { root } from '../ensure.mjs'
import { fontFace } from '../font.mjs'
import { pageHtml } from './layout.mjs'
import { isAnimation, navigationOf, renderMarkdown } from './markdown.mjs'

const INDEX = 'docs/README.md'
const ROOT_PAGES = {
  'README.md': 'about.html',
  'README.zh-CN.md': 'about.zh-CN.html',
  'CHANGELOG.md': 'changelog.html',
  'CONTRIBUTING.md': 'contributing.html',
}

const readText = (source) => readFileSync(path.join(root, source), 'utf8')

/** @returns {Map<string, string>} the name of each source */
function namesBySource() {
  const docs = readdirSync(path.join(root, 'docs'), { recursive: true })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/(^|\/)\./.test(file) && statSync(path.join(root, 'docs', file)).isFile())
    .filter((file) => !isAnimation(file))
    .map((file) => [`docs/${file}`, file.replace(/README\.md$/, 'index.html').replace(/\.md$/, '.html')])
  return new Map([...docs, ...Object.entries(ROOT_PAGES)])
}

/** @returns {Map<string, () => string | Buffer>} for each name, a function that returns the file's content */
export function manualFiles() {
  const names = namesBySource()
  const { version } = JSON.parse(readText('package.json'))
  const nameOfLink = (source, link) => names.get(path.posix.join(path.posix.dirname(source), link))
  const navigation = navigationOf(readText(INDEX), (link) => nameOfLink(INDEX, link))

  function render(source, name) {
    if (!source.endsWith('.md')) return readFileSync(path.join(root, source))
    // Every address is relative, so that the manual works under any path.
    const hrefTo = (target) => '../'.repeat(name.split('/').length - 1) + target
    const hrefOf = (link) => {
      const target = nameOfLink(source, link)
      return target && hrefTo(target)
    }
    const page = renderMarkdown(readText(source), hrefOf, hrefTo('../'))
    return pageHtml({ ...page, name, hrefTo, navigation, version })
  }

  return new Map([
    ...[...names].map(([source, name]) => [name, () => render(source, name)]),
    ['manual.css', () => fontFace('../') + readText('src/ui/theme/tokens.css') + readText('tools/manual/manual.css')],
    ['theme.js', () => readText('tools/manual/theme.js')],
  ])
}
