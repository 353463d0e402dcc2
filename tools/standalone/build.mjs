// Builds the standalone page, unless it is up to date. It follows the page's build, which empties the folder.
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import { run } from '../ensure.mjs'
import { buildIfChanged } from '../fingerprint.mjs'
import { DIST, PAGE_SOURCES } from '../page.mjs'

const CONFIG = 'vite.standalone.config.ts'
const FILE = 'mesoscope.html'

/** Exits if the build fails. */
export function buildStandaloneInto(folder) {
  const args = ['build', '--config', CONFIG, '--logLevel', 'warn', '--outDir', folder]
  // The development server and Vitest set NODE_ENV, which would build React's development version.
  const options = { stdio: ['ignore', process.stderr, 'inherit'], env: { ...process.env, NODE_ENV: 'production' } }
  if (run('vite/bin/vite.js', args, options).status !== 0) process.exit(1)
}

/** Returns whether it built. */
export function buildStandalone() {
  const files = { sources: [...PAGE_SOURCES, CONFIG, 'LICENSE'], outputs: [`dist/${FILE}`] }
  return buildIfChanged('standalone', files, () => buildStandaloneInto(DIST))
}

let building = null

/** Builds in another process, so that a server keeps responding. Prints the error if the build fails. */
export function buildTemplate() {
  building ??= promisify(execFile)(process.execPath, [import.meta.filename])
    .catch((error) => console.error(error.message))
    .finally(() => (building = null))
  return building
}

/** Lets the development server provide the file. */
export function standaloneOnDemand() {
  const respond = (_request, response, next) =>
    buildTemplate()
      .then(() => readFile(path.join(DIST, FILE)))
      .then((html) => response.setHeader('content-type', 'text/html; charset=utf-8').end(html), next)
  return { name: 'standalone-on-demand', configureServer: (server) => void server.middlewares.use(`/${FILE}`, respond) }
}

if (process.argv[1] === import.meta.filename) buildStandalone()
