// Builds the content of the package: the page (dist), and the program and the library with its types (lib).
// This is npm's `prepare` script, so it runs for `npm pack`, an install from a Git URL, and `npm ci` in a checkout.
import { rmSync } from 'node:fs'
import path from 'node:path'
import { buildCli } from './cli.mjs'
import { writeDeclarations } from './declarations.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildIfChanged } from './fingerprint.mjs'
import { buildPage, PAGE_SOURCES } from './page.mjs'

ensureDeps()
buildPage()
buildIfChanged('lib', { sources: [...PAGE_SOURCES, 'vite.cli.config.ts'], outputs: ['lib'] }, () => {
  const lib = path.join(root, 'lib')
  rmSync(lib, { recursive: true, force: true })
  buildCli(lib)
  writeDeclarations(path.join(lib, 'types'))
})
