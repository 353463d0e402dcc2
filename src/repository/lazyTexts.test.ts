import { expect, it } from 'vitest'
import lazyFeatures from '#content/locales/en/lazyFeatures.ts'
import { importsOf, textOf } from './imports.fixture.ts'

/** The imports that can run before the lazy texts have loaded. A file that calls `lazily` passes it its `import()`s. */
function unguardedImports(file: string): string[] {
  const text = textOf(file)
  const guarded = /\blazily[(<]/.test(text) ? /(?:await |withLazyTexts\(\s*)import\(/g : /withLazyTexts\(\s*import\(/g
  return importsOf(file, text.replace(guarded, '').replace(/^(?:import|export) type [^'=]*'.*/gm, ''))
}

function lazyFeaturesIn(file: string): string[] {
  const uses = textOf(file).matchAll(/(?:useWords\(|\.with\(|sentencesOf\(|FromFeatureText\(\s*\w+,\s*)'(\w+)'/g)
  return [...uses].map(([, feature]) => feature).filter((feature) => feature in lazyFeatures)
}

function firstScreenFiles(): Set<string> {
  const files = new Set(['main.tsx'])
  for (const file of files) for (const next of unguardedImports(file)) if (/\.tsx?$/.test(next)) files.add(next)
  return files
}

it('the first screen loads none of the export code', () => {
  const exports = /^(views\/figure|ui\/pictures|features\/lessons\/ui\/handout)\/|diagramSyntax/
  expect([...firstScreenFiles()].filter((file) => exports.test(file))).toEqual([])
})

it('only code that loads through `lazily` or `withLazyTexts` uses the lazy texts', () => {
  const files = firstScreenFiles()
  expect(files).toContain('ui/shell/TopBar.tsx')
  expect(lazyFeaturesIn('ui/panels/share/dialog/Share.tsx')).toContain('share')
  expect([...files].flatMap((file) => lazyFeaturesIn(file).map((feature) => `${file}: ${feature}`))).toEqual([])
})
