// Measures the gzipped size of the scripts that are needed before the first interaction, and of those loaded later,
// from the imports in the build.
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'

const kilobytes = (files) =>
  files.reduce((sum, file) => sum + gzipSync(readFileSync(file), { level: 9 }).length, 0) / 1000

/** The lists of files in the first script of index.html. */
function filesOf(dist) {
  return JSON.parse(/\bFILES = (\{.*\})/.exec(readFileSync(path.join(dist, 'index.html'), 'utf8'))?.[1] ?? '{}')
}

/** Scripts that index.html loads for the opening or for the lab, with their direct and indirect static imports. */
function firstScripts(dist, opens) {
  const html = readFileSync(path.join(dist, 'index.html'), 'utf8')
  const found = new Set()
  const visit = (file) => {
    if (found.has(file)) return
    found.add(file)
    const text = readFileSync(file, 'utf8')
    for (const match of text.matchAll(/(?:from|^import|;import)\s*["'](\.\/[^"']+\.js)["']/g)) {
      visit(path.join(path.dirname(file), match[1]))
    }
  }
  for (const match of html.matchAll(/(?:src|href)="\.\/([^"]+\.js)"/g)) visit(path.join(dist, match[1]))
  for (const [, href] of filesOf(dist)[opens]) if (href.endsWith('.js')) visit(path.join(dist, href))
  return [...found]
}

export function benchSize(dist) {
  const opening = firstScripts(dist, 'story')
  const first = firstScripts(dist, 'lab')
  const pageFiles = readdirSync(dist, { recursive: true })
    .filter((file) => !file.startsWith('docs'))
    .map((file) => path.join(dist, file))
  const all = pageFiles.filter((file) => file.endsWith('.js'))
  const worker = filesOf(dist).worker.map(([, href]) => path.join(dist, href))
  const later = all.filter((file) => !first.includes(file) && !worker.includes(file))
  const styles = pageFiles.filter((file) => file.endsWith('.css'))
  const row = (name, files) => ({ bench: 'size', case: name, unit: 'kB gzip', value: kilobytes(files) })
  return [
    row('script until the first message moves', opening),
    row('script for the first interaction in the lab', first),
    row('worker', worker),
    row('script loaded when wanted', later),
    row('styles', styles),
  ]
}
