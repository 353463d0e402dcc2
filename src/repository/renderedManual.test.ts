import path from 'node:path'
import { builtIn } from '#store/links/builtIn.ts'
import { describe, expect, it } from 'vitest'
import { manualFiles } from '../../tools/manual/files.mjs'

const files = manualFiles()
const pages = new Map(
  [...files].filter(([name]) => name.endsWith('.html')).map(([name, render]) => [name, String(render())]),
)
const APP_FILES = ['../', '../icon.svg']

/** The local links of a page, with their targets as paths in the manual. */
function linksOf(page: string) {
  return [...(pages.get(page) ?? '').matchAll(/ (?:href|src)="(?!https?:)([^"#?]*)[^"#]*#?([^"]*)"/g)].map(
    ([, file = '', anchor = '']) => ({
      page,
      file,
      target: file === '' ? page : path.posix.join(path.posix.dirname(page), file),
      anchor: decodeURIComponent(anchor),
    }),
  )
}

describe('the rendered manual', () => {
  const links = [...pages.keys()].flatMap(linksOf)

  it('links only to existing files, by relative paths', () => {
    expect(links.filter(({ target }) => !files.has(target) && !APP_FILES.includes(target))).toEqual([])
    expect(links.filter(({ file }) => file.startsWith('/'))).toEqual([])
  })

  it('links only to existing headings', () => {
    const toHeadings = links.filter(({ target, anchor }) => anchor && !APP_FILES.includes(target))
    expect(toHeadings.filter(({ target, anchor }) => !pages.get(target)?.includes(` id="${anchor}"`))).toEqual([])
  })

  it('has no page or picture that cannot be reached from the index', () => {
    const reached = new Set(['index.html'])
    for (const page of reached) for (const { target } of linksOf(page)) reached.add(target)
    expect([...files.keys()].filter((name) => /\.(html|png|gif)$/.test(name) && !reached.has(name))).toEqual([])
  })

  it.each(['teach', 'teach.zh-CN', 'kubernetes', 'kubernetes.zh-CN'])(
    'links from %s to runs of its own page',
    (name) => {
      const html = pages.get(`${name}.html`)
      const idsAfter = (start: RegExp) => [...html.matchAll(start)].map(([, id]) => id)
      const lessons = idsAfter(/href="\.\.\/\?lesson=([\w-]+)/g)
      const scenarios = idsAfter(/href="\.\.\/#\/s\/([\w-]+)/g)
      expect(html).not.toContain('href="http://localhost')
      expect(lessons.length + scenarios.length).toBeGreaterThanOrEqual(4)
      expect(scenarios.filter((id) => !builtIn(id))).toEqual([])
    },
  )

  it('shows a link to a source file as text', () => {
    expect(pages.get('hosting.html')).toContain('The Dockerfile serves')
  })
})
