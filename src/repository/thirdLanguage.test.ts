// @module-tag long
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { runnerImport } from 'vite'
import { expect, it, onTestFinished } from 'vitest'

const repository = path.resolve(import.meta.dirname, '../..')

const PAGE = `
import { BUILT_IN_TEXTS } from '#content/builtInTexts.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { documentText } from '#content/locales/documentText.ts'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { QUOTA } from '#features/lessons/content/lessons/quota.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { TraceStore } from '#model/trace/store.ts'
import { titleOf } from '#store/links/builtIn.ts'

const words = makeWords('de', await loadDictionary('de'))
export const count = [...BUILT_IN_TEXTS.values()].flat().length
export const shown = {
  scenario: titleOf(FIRST_APP, 'de'),
  part: partTextFormatter(words, QUOTA, new TraceStore(), 0)(QUOTA.parts[0].title),
  hint: documentText(CHALLENGES[0].parts[0].goal.hints[0], 'de'),
}
export const others = [{ en: 'constructor', zh: '我的' }, 'Fix'].map((text) => documentText(text, 'de'))
export const english = documentText(QUOTA.title, 'en')
`

it('a language that is added as docs/extending.md says reaches lessons, challenges and scenario titles', async () => {
  const root = mkdtempSync(path.join(tmpdir(), 'mesoscope-language-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const at = (file: string): string => path.join(root, file)
  const edit = (file: string, from: string | RegExp, to: string): void =>
    writeFileSync(at(file), readFileSync(at(file), 'utf8').replace(from, to))
  const layers = ['base', 'model', 'content', 'facts', 'narration', 'views', 'features/lessons', 'store'].map(
    (layer) => `src/${layer}`,
  )
  for (const file of ['package.json', 'tools/texts.mjs', ...layers])
    cpSync(path.join(repository, file), at(file), { recursive: true, filter: (one) => !one.endsWith('tsconfig.json') })
  symlinkSync(path.join(repository, 'node_modules'), at('node_modules'), 'junction')
  const texts = (): string => execFileSync(process.execPath, [at('tools/texts.mjs')], { encoding: 'utf8' })
  const documents = 'src/content/locales/de/documents.ts'

  cpSync(at('src/content/locales/zh'), at('src/content/locales/de'), { recursive: true })
  edit('src/content/locales/de/index.ts', 'const zh', 'const de')
  edit('src/content/locales/languages.ts', '  zh: {', "  de: { name: 'Deutsch', tag: 'de' },\n  zh: {")
  texts()
  edit(documents, /^ {2}"(.*)": "",$/gm, '  "$1": "DE $1",')
  edit(documents, 'export default {', 'export default { "A former text": "Veraltet",')
  expect(texts()).toContain('Veraltet')

  writeFileSync(at('page.ts'), PAGE)
  const { module } = await runnerImport(at('page.ts'), { configFile: false, root })
  const translated = expect.stringMatching(/^DE \w/)
  expect(module.shown).toEqual({ scenario: translated, part: translated, hint: translated })
  expect(readFileSync(at(documents), 'utf8').match(/: "DE /g)).toHaveLength(module.count)
  expect(module.count).toBeGreaterThan(800)
  expect(module.others).toEqual(['constructor', 'Fix'])
  expect(module.english).not.toEqual(translated)
})
