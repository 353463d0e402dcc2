// `npm run build [-- VITE_OPTIONS]`: builds the page and the standalone page into dist. Without options, an up-to-date
// build is kept.
import { parseArgs } from 'node:util'
import { ensureDeps, run } from './ensure.mjs'
import { buildPage, DIST } from './page.mjs'
import { buildStandalone, buildStandaloneInto } from './standalone/build.mjs'

ensureDeps()
const args = process.argv.slice(2)
if (args.length > 0) {
  const { status } = run('vite/bin/vite.js', ['build', ...args])
  if (status !== 0) process.exit(status ?? 1)
  const { values } = parseArgs({ args, options: { outDir: { type: 'string' } }, strict: false })
  buildStandaloneInto(values.outDir ?? DIST)
} else {
  const built = [buildPage(), buildStandalone()]
  console.log(built.includes(true) ? 'Built the page into dist.' : 'dist is up to date.')
}
