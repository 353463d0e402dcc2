// Writes the files of src/content/locales that import the languages: features/*.ts and index.ts. Run it after adding a
// feature or a language.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

const locales = path.resolve(import.meta.dirname, '../src/content/locales')
const languages = readdirSync(locales).filter((name) => existsSync(path.join(locales, name, 'index.ts')))
const shared = readFileSync(path.join(locales, 'en/index.ts'), 'utf8')
const bindingOf = (file) => path.join(locales, 'features', file)

/** A feature keeps the name that it is exported under; `runList.ts` starts as `RUN_LIST_TEXTS`. */
function exportName(file) {
  const existing = existsSync(bindingOf(file)) && /export const (\w+)/.exec(readFileSync(bindingOf(file), 'utf8'))
  const stem = path.basename(file, '.ts').replace(/[A-Z]/g, '_$&')
  return existing ? existing[1] : `${stem.toUpperCase()}_TEXTS`
}

function binding(file) {
  return [
    '// Written by `npm run texts`.',
    ...languages.map((lang) => `import ${lang} from '../${lang}/${file}'`),
    "import type { FeatureTexts } from '../words.ts'",
    '',
    `export const ${exportName(file)}: FeatureTexts<typeof en> = { ${languages.join(', ')} }`,
    '',
  ].join('\n')
}

const loaders = languages.map((lang) =>
  lang === 'en' ? '  en: async () => en,' : `  ${lang}: async () => (await import('./${lang}/index.ts')).${lang},`,
)
const index = path.join(locales, 'index.ts')
writeFileSync(index, readFileSync(index, 'utf8').replace(/(?:^ {2}\w+: async .*\n)+/m, `${loaders.join('\n')}\n`))

for (const file of readdirSync(path.join(locales, 'en'))) {
  const isShared = file === 'index.ts' || shared.includes(`'./${file}'`)
  if (!isShared || existsSync(bindingOf(file))) writeFileSync(bindingOf(file), binding(file))
}
