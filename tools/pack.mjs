// Builds the content of the package: the page (dist), and the program and the library with its types (lib).
// `--for-git`: npm runs this script after every install in a checkout, where nothing has to be packed. Only when npm
// prepares a package from a Git URL, it sets the variable checked here. A script named `prepare` would cause a
// warning for everyone who installs the package.
import { rmSync } from 'node:fs'
import path from 'node:path'
import { buildCli } from './cli.mjs'
import { writeDeclarations } from './declarations.mjs'
import { ensureDeps, root } from './ensure.mjs'
import { buildIfChanged } from './fingerprint.mjs'
import { buildPage, PAGE_SOURCES } from './page.mjs'

if (process.argv.includes('--for-git') && process.env._PACOTE_NO_PREPARE_ === undefined) process.exit(0)

ensureDeps()
buildPage()
buildIfChanged('lib', { sources: [...PAGE_SOURCES, 'vite.cli.config.ts'], outputs: ['lib'] }, () => {
  const lib = path.join(root, 'lib')
  rmSync(lib, { recursive: true, force: true })
  buildCli(lib)
  writeDeclarations(path.join(lib, 'types'))
})
