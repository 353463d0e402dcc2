// Writes the files of src/content/locales that list languages and features: dictionaries.ts, storyTexts.ts, the loaders
// of index.ts and each language's features.ts and lazyFeatures.ts. Updates the documents.ts of each language besides
// English and Chinese. Run it after adding a feature, a lesson or a language.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..')
const locales = path.join(root, 'src/content/locales')
const languages = readdirSync(locales).filter((name) => existsSync(path.join(locales, name, 'index.ts')))
const shared = readFileSync(path.join(locales, 'en/initial.ts'), 'utf8')
const HEAD = '// Written by `npm run texts`.'
const write = (file, lines) => writeFileSync(path.join(locales, file), [HEAD, ...lines, ''].join('\n'))

/** The story shows these texts in every language, without the lab's dictionaries. */
const STORY_FEATURES = ['steps', 'story', 'units']
/** Only lazily loaded code uses these texts, which src/repository/lazyTexts.test.ts checks. */
const LAZY_FEATURES = [
  'board',
  'challenge',
  'chartWords',
  'compare',
  'decide',
  'delivery',
  'dialogs',
  'editor',
  'explain',
  'gallery',
  'handout',
  'import',
  'inspector',
  'lessonEditor',
  'lessons',
  'loadErrors',
  'logs',
  'operate',
  'presentation',
  'privacy',
  'requests',
  'scale',
  'share',
  'simplifications',
  'story',
  'submit',
  'sweep',
  'warnings',
  'whatIf',
  'work',
]
const features = readdirSync(path.join(locales, 'en'))
  .map((file) => path.basename(file, '.ts'))
  .filter((name) => !['index', 'initial', 'features', 'lazyFeatures'].includes(name))
  .filter((name) => STORY_FEATURES.includes(name) || !shared.includes(`...${name},`))

/** `import` is a feature, and a reserved word. */
const variableOf = (name) => (name === 'import' ? 'importing' : name)

function featureList({ isLazy }) {
  const names = features.filter((name) => LAZY_FEATURES.includes(name) === isLazy)
  return [
    ...names.map((name) => `import ${variableOf(name)} from './${name}.ts'`),
    '',
    'export default {',
    ...names.map((name) => (variableOf(name) === name ? `  ${name},` : `  ${name}: ${variableOf(name)},`)),
    '}',
  ]
}

function dictionaryList() {
  return [
    ...languages.map((lang) => `import { ${lang} } from './${lang}/index.ts'`),
    "import type { Dictionary, Lang } from './words.ts'",
    '',
    `export const DICTIONARIES: Readonly<Record<Lang, Dictionary>> = { ${languages.join(', ')} }`,
  ]
}

function storyList() {
  const variable = (lang, name) => `${lang}${name[0].toUpperCase()}${name.slice(1)}`
  const entries = (lang) => STORY_FEATURES.map((name) => `${name}: ${variable(lang, name)}`).join(', ')
  return [
    ...languages.flatMap((lang) =>
      STORY_FEATURES.map((name) => `import ${variable(lang, name)} from './${lang}/${name}.ts'`),
    ),
    '',
    'export const STORY_TEXTS = {',
    ...languages.map((lang) => `  ${lang}: { ${entries(lang)} },`),
    '}',
  ]
}

/** The built-in documents hold these languages themselves. */
const isInDocuments = (lang) => lang === 'en' || lang === 'zh'

function loader(lang) {
  const entry = (key, file, name) => `    ${key}: async () => (await import('./${lang}/${file}.ts')).${name},`
  return [
    `  ${lang}: {`,
    entry('initial', 'initial', 'initial'),
    entry('lazy', 'lazyFeatures', 'default'),
    ...(isInDocuments(lang) ? [] : [entry('documents', 'documents', 'default')]),
    '  },',
  ].join('\n')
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

for (const lang of languages) {
  write(`${lang}/features.ts`, featureList({ isLazy: false }))
  write(`${lang}/lazyFeatures.ts`, featureList({ isLazy: true }))
}
write('dictionaries.ts', dictionaryList())
write('storyTexts.ts', storyList())

const index = path.join(locales, 'index.ts')
writeFileSync(
  index,
  readFileSync(index, 'utf8').replace(/^ {2}en: \{[^]*?^\}/m, `${languages.map(loader).join('\n')}\n}`),
)
