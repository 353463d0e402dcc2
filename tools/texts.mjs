// Writes the files of src/content/locales that import the languages: features/*.ts, index.ts and each translation's
// diagramFeatures.ts, and updates the documents.ts of each language besides English and Chinese.
// Run it after adding a feature, a lesson or a language.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..')
const locales = path.join(root, 'src/content/locales')
const languages = readdirSync(locales).filter((name) => existsSync(path.join(locales, name, 'index.ts')))
const shared = readFileSync(path.join(locales, 'en/index.ts'), 'utf8')
const bindingOf = (file) => path.join(locales, 'features', file)

/** A feature keeps the name that it is exported under; `runList.ts` starts as `RUN_LIST_TEXTS`. */
function exportName(file) {
  const existing = existsSync(bindingOf(file)) && /export const (\w+)/.exec(readFileSync(bindingOf(file), 'utf8'))
  const stem = path.basename(file, '.ts').replace(/[A-Z]/g, '_$&')
  return existing ? existing[1] : `${stem.toUpperCase()}_TEXTS`
}

/** See `DiagramTexts` in words.ts. */
const DIAGRAM_FEATURES = [
  'arrows',
  'chapterActions',
  'chapterLines',
  'chapterRows',
  'chapters',
  'contest',
  'jsonErrors',
  'lossEffects',
  'overview',
  'why',
]

function diagramBinding(file, name) {
  return [
    '// Written by `npm run texts`.',
    `import en from '../en/${file}'`,
    "import type { DiagramTexts } from '../words.ts'",
    '',
    `export const ${exportName(file)}: DiagramTexts<typeof en> = { en, name: '${name}' }`,
    '',
  ].join('\n')
}

function diagramTranslations() {
  return [
    '// Written by `npm run texts`.',
    ...DIAGRAM_FEATURES.map((name) => `import type ${name}En from '../en/${name}.ts'`),
    "import type { Translation } from '../words.ts'",
    ...DIAGRAM_FEATURES.map((name) => `import ${name} from './${name}.ts'`),
    '',
    'export default {',
    ...DIAGRAM_FEATURES.map((name) => `  ${name}: ${name} satisfies Translation<typeof ${name}En>,`),
    '}',
    '',
  ].join('\n')
}

function binding(file) {
  const name = path.basename(file, '.ts')
  if (DIAGRAM_FEATURES.includes(name)) return diagramBinding(file, name)
  return [
    '// Written by `npm run texts`.',
    ...languages.map((lang) => `import ${lang} from '../${lang}/${file}'`),
    "import type { FeatureTexts } from '../words.ts'",
    '',
    `export const ${exportName(file)}: FeatureTexts<typeof en> = { ${languages.join(', ')} }`,
    '',
  ].join('\n')
}

/** The built-in documents hold these languages themselves. */
const isInDocuments = (lang) => lang === 'en' || lang === 'zh'

function loader(lang) {
  if (lang === 'en') return '  en: async () => en,'
  const texts = `(await import('./${lang}/index.ts')).${lang}`
  if (isInDocuments(lang)) return `  ${lang}: async () => ${texts},`
  const documents = `documents: (await import('./${lang}/documents.ts')).default`
  return [`  ${lang}: async () => ({`, `    ...${texts},`, `    ${documents},`, '  }),'].join('\n')
}

async function load(file) {
  const { runnerImport } = await import('vite')
  return (await runnerImport(file, { configFile: false, root })).module
}

/** Keeps the translations of texts that still exist, and adds the new texts with an empty one. */
async function writeDocuments(lang, groups) {
  const file = path.join(locales, lang, 'documents.ts')
  const known = new Map(existsSync(file) ? Object.entries((await load(file)).default) : [])
  const entry = (text) => `  ${JSON.stringify(text)}: ${JSON.stringify(known.get(text) ?? '')},`
  const lines = [...groups].flatMap(([heading, texts]) => [`  // ${heading}`, ...texts.map(entry)])
  const head =
    '/** Translations of the built-in documents, by their English texts. `npm run texts` updates the list. */'
  writeFileSync(file, [head, 'export default {', ...lines, '}', ''].join('\n'))
  const current = new Set([...groups.values()].flat())
  for (const [text, translation] of known)
    if (translation !== '' && !current.has(text))
      console.log(`${lang}: removed, as the English changed: ${translation}`)
}

const others = languages.filter((lang) => !isInDocuments(lang))
if (others.length > 0) {
  const { BUILT_IN_TEXTS } = await load(path.join(root, 'src/content/builtInTexts.ts'))
  for (const lang of others) await writeDocuments(lang, BUILT_IN_TEXTS)
}

for (const lang of languages)
  if (lang !== 'en') writeFileSync(path.join(locales, lang, 'diagramFeatures.ts'), diagramTranslations())

const index = path.join(locales, 'index.ts')
writeFileSync(
  index,
  readFileSync(index, 'utf8').replace(/^ {2}en: async [^]*?^\}/m, `${languages.map(loader).join('\n')}\n}`),
)

for (const file of readdirSync(path.join(locales, 'en'))) {
  const isShared = file === 'index.ts' || shared.includes(`'./${file}'`)
  if (!isShared || existsSync(bindingOf(file))) writeFileSync(bindingOf(file), binding(file))
}
