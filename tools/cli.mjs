// Builds the command line program if its sources have changed, and returns its path.
import path from 'node:path'
import { ensureDeps, root, run } from './ensure.mjs'
import { buildIfChanged } from './fingerprint.mjs'

const LAYERS = [
  'base',
  'model',
  'sim',
  'facts',
  'narration',
  'views',
  'content',
  'analysis',
  'verification',
  'live',
  'features',
  'cli',
]
const SOURCES = ['package-lock.json', 'vite.cli.config.ts', ...LAYERS.map((layer) => `src/${layer}`)]
const folder = path.join(root, 'node_modules', '.mesoscope')

/** Builds the program into a folder; prints only errors, and exits if the build fails. */
export function buildCli(into) {
  const stdio = ['ignore', 'ignore', 'inherit']
  const args = ['build', '--config', 'vite.cli.config.ts', '--logLevel', 'error', '--outDir', into]
  if (run('vite/bin/vite.js', args, { stdio }).status === 0) return
  console.error('The headless program does not build.')
  process.exit(1)
}

/** Path of the built program, which is built first if it is outdated. */
export function builtCli() {
  ensureDeps()
  buildIfChanged('cli', { sources: SOURCES, outputs: ['node_modules/.mesoscope/main.mjs'] }, () => buildCli(folder))
  return path.join(folder, 'main.mjs')
}
