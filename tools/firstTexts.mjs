// A build step that keeps other languages than English out of the scripts that every link waits for. Used by
// vite.config.ts.
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'

const LOCALES = path.resolve(import.meta.dirname, '../src/content/locales')
const LANGUAGES = readdirSync(LOCALES).filter(
  (name) => name !== 'en' && existsSync(path.join(LOCALES, name, 'index.ts')),
)
/**
 * The features of the first view. In the page their translations arrive with the language's dictionary, so they may be
 * read only for the language of a `Words`.
 */
const FEATURES = [
  'overview',
  'chapters',
  'chapterActions',
  'chapterLines',
  'chapterRows',
  'why',
  'timeline',
  'arrows',
  'cluster',
  'refusals',
]
const REGISTRY = 'virtual:first-texts'
const IMPORT = `import { loaded } from '${REGISTRY}'`

function featureModule(feature, code) {
  const [, name] = /export const (\w+)/.exec(code)
  const getters = LANGUAGES.map((lang) => `get ${lang}() { return loaded.${lang}.${feature} }`)
  return `${IMPORT}\nimport en from '../en/${feature}.ts'\nexport const ${name} = { en, ${getters.join(', ')} }`
}

function dictionaryModule(lang, code) {
  const imports = FEATURES.map((feature) => `import ${feature}Texts from './${feature}.ts'`)
  const members = FEATURES.map((feature) => `${feature}: ${feature}Texts`)
  return [code, IMPORT, ...imports, `loaded.${lang} = { ${members.join(', ')} }`].join('\n')
}

export function firstTexts() {
  return {
    name: 'first-texts',
    apply: 'build',
    resolveId: { filter: { id: /^virtual:first-texts$/ }, handler: () => `\0${REGISTRY}` },
    load: { filter: { id: /virtual:first-texts$/ }, handler: () => 'export const loaded = {}' },
    transform: {
      filter: { id: /\/locales\/\w+\/\w+\.ts$/ },
      handler(code, id) {
        const [, folder, name] = /(\w+)\/(\w+)\.ts$/.exec(id)
        if (folder === 'features' && FEATURES.includes(name)) return { code: featureModule(name, code), map: null }
        if (LANGUAGES.includes(folder) && name === 'index') return { code: dictionaryModule(folder, code), map: null }
        return null
      },
    },
  }
}
