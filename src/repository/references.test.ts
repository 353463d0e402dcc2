import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'

const root = path.resolve(import.meta.dirname, '../..')
const FOLDERS = ['docs', 'e2e', 'src', 'tools']

function filesIn(folder: string): string[] {
  return readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  )
}

const all = [...readdirSync(root), ...FOLDERS.flatMap(filesIn)]
const documents = all.filter((file) => file.endsWith('.md'))
const sources = all.filter((file) => /\.(ts|tsx|mjs|css)$/.test(file) && !file.endsWith('references.test.ts'))
const textOf = (file: string): string => readFileSync(path.join(root, file), 'utf8')

/** Anchors that GitHub creates for the headings of a page. */
function anchorsOf(text: string): Set<string> {
  const anchors = new Set<string>()
  for (const [, heading = ''] of text.replaceAll(/^```[^]*?^```/gm, '').matchAll(/^#+ +(.+)$/gm)) {
    const words = heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1').toLowerCase()
    const slug = words.replaceAll(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-')
    let anchor = slug
    for (let n = 1; anchors.has(anchor); n += 1) anchor = `${slug}-${n}`
    anchors.add(anchor)
  }
  return anchors
}

const anchors = new Map(documents.map((file) => [path.join(root, file), anchorsOf(textOf(file))]))

/** Headings that a page lacks, or the page itself if it does not exist. */
function missing(page: string, named: readonly string[], from: readonly string[]): string[] {
  const file = from.map((folder) => path.resolve(root, folder, page)).find((candidate) => existsSync(candidate))
  if (file === undefined) return [page]
  return named.filter((anchor) => !anchors.get(file)?.has(anchor)).map((anchor) => `${page}#${anchor}`)
}

/** Broken links `[words](page.md#heading)` outside of code. */
function brokenLinks(file: string): string[] {
  const text = textOf(file)
    .replaceAll(/^```[^]*?^```/gm, '')
    .replaceAll(/`[^`\n]*`/g, '')
  return [...text.matchAll(/\]\((?![a-z]+:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].flatMap(([, page = '', anchor]) =>
    missing(page || path.basename(file), anchor === undefined ? [] : [anchor], [path.dirname(file)]),
  )
}

/** Broken citations `docs/page.md#heading, #heading` and `ADR 0001` in a source file. */
function brokenCitations(file: string): string[] {
  const text = textOf(file).replaceAll(/https?:\S+|\[[^\]\n]*\]\([^)\n]*\)/g, '')
  const pages = [...text.matchAll(/(?<![\w*./$}])([\w./-]*\w\.md)\b((?:(?:, )?#[\w-]+)*)/g)].flatMap(
    ([, page = '', named = '']) =>
      missing(page, named.match(/[\w-]+/g) ?? [], ['.', 'docs', 'src', path.dirname(file)]),
  )
  const decisions = [...text.matchAll(/\bADR (\d{4})/g)].filter(
    ([, number]) => !documents.some((document) => document.startsWith(`docs/adr/${number}-`)),
  )
  const bareNumbers = text.match(/\breference \d[\d.]*/g) ?? []
  return [...pages, ...decisions.map(([decision]) => decision), ...bareNumbers]
}

/** Files that exist only in a build. */
const BUILT = ['main.mjs', 'runThread.mjs']

/** Names of source files in code font that do not exist. `ID.ts` stands for any name. */
function unknownFiles(file: string): string[] {
  const text = textOf(file).replaceAll(/^```[^]*?^```/gm, '')
  const named = [...text.matchAll(/`(?:\.\.?\/)*([\w./-]+\.(?:tsx?|mjs|css))`/g)].map(([, name = '']) => name)
  return named.filter(
    (name) =>
      !BUILT.includes(name) && !/\b[A-Z]+\b/.test(name) && !all.some((known) => `/${known}`.endsWith(`/${name}`)),
  )
}

const brokenIn = (files: readonly string[], find: (file: string) => string[]): string[] =>
  files.flatMap((file) => find(file).map((name) => `${file}: ${name}`))

describe('references', () => {
  it('between documents lead to existing pages and headings', () => {
    expect(brokenIn(documents, brokenLinks)).toEqual([])
  })

  it('in comments lead to existing pages and headings', { tags: 'long' }, () => {
    expect(brokenIn(sources, brokenCitations)).toEqual([])
  })

  it('in the text of documents name existing pages', () => {
    const own = documents.filter((file) => !file.startsWith('docs/reference/'))
    expect(brokenIn(own, brokenCitations)).toEqual([])
  })

  it('in the text of documents name existing source files', () => {
    const own = documents.filter((file) => !file.startsWith('docs/reference/'))
    expect(brokenIn(own, unknownFiles)).toEqual([])
  })
})
