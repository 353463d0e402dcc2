// Builds the page into dist, unless dist already holds the build of the current sources.
import path from 'node:path'
import { root, run } from './ensure.mjs'
import { buildIfChanged } from './fingerprint.mjs'

export const DIST = path.join(root, 'dist')
export const PAGE_SOURCES = ['package-lock.json', 'vite.config.ts', 'index.html', 'NOTICE', 'public', 'src', 'tools']
const MANUAL_SOURCES = ['docs', 'README.md', 'README.zh-CN.md', 'CHANGELOG.md', 'CONTRIBUTING.md']

/** Returns whether it built; exits if the build fails. */
export function buildPage() {
  const sources = [...PAGE_SOURCES, ...MANUAL_SOURCES]
  return buildIfChanged('page', { sources, outputs: ['dist'], settings: process.env.MESOSCOPE_URL }, () => {
    const stdio = ['ignore', process.stderr, 'inherit']
    if (run('vite/bin/vite.js', ['build', '--logLevel', 'warn'], { stdio }).status !== 0) process.exit(1)
  })
}
