// Builds the content of the package: the page (dist), and the program and the library with its types (lib).
// This is npm's `prepare` script, so it runs for `npm pack`, an install from a Git URL, and `npm ci` in a checkout.
import { rmSync } from 'node:fs'
import path from 'node:path'
import { buildCli } from './cli.mjs'
import { writeDeclarations } from './declarations.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildIfChanged } from './fingerprint.mjs'
import { buildPage, PAGE_SOURCES } from './page.mjs'
import { buildStandalone } from './standalone/build.mjs'

// npm 10 and 11 would report success, and leave a link to their temporary clone, which they then delete.
const { _PACOTE_NO_PREPARE_: gitUrl, npm_config_global: isGlobal, npm_config_install_links: copiesLinks } = process.env
if (gitUrl && isGlobal === 'true' && copiesLinks !== 'true') {
  console.error('To install Mesoscope globally from a Git URL, add --install-links to the command.')
  process.exit(1)
}

ensureDeps()
buildPage()
buildStandalone()
buildIfChanged('lib', { sources: [...PAGE_SOURCES, 'vite.cli.config.ts'], outputs: ['lib'] }, () => {
  const lib = path.join(root, 'lib')
  rmSync(lib, { recursive: true, force: true })
  buildCli(lib)
  writeDeclarations(path.join(lib, 'types'))
})
