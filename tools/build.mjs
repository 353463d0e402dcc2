// `npm run build [-- VITE_OPTIONS]`: builds the page into dist. Without options, an up-to-date build is kept.
import { ensureDeps, run } from './ensure.mjs'
import { buildPage } from './page.mjs'

ensureDeps()
const options = process.argv.slice(2)
if (options.length > 0) process.exit(run('vite/bin/vite.js', ['build', ...options]).status ?? 1)
console.log(buildPage() ? 'Built the page into dist.' : 'dist is up to date.')
