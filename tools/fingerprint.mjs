// Detects changes of files since a build, by their names, sizes and times.
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'

/** Tests and the READMEs beside the code are part of no build. */
const NOT_BUILT = /\.(test|fixture)\.tsx?$|^src.*README\.md$|[\\/]__\w+__[\\/]/

/** It lies in dist, but has its own build, which must not outdate that of the page. */
const STANDALONE_PAGE = 'mesoscope.html'

function filesBelow(name) {
  const whole = path.join(root, name)
  if (!existsSync(whole)) return []
  if (!statSync(whole).isDirectory()) return [whole]
  return readdirSync(whole, { recursive: true })
    .filter((file) => !NOT_BUILT.test(path.join(name, file)) && file !== STANDALONE_PAGE)
    .map((file) => path.join(whole, file))
}

/** Hash of files and folders, whose names are relative to the project's root. */
function fingerprint(names) {
  const hash = createHash('sha256')
  for (const file of names.flatMap(filesBelow).sort()) {
    const stats = statSync(file)
    if (stats.isFile()) hash.update(`${file} ${stats.size} ${stats.mtimeMs}\n`)
  }
  return hash.digest('hex')
}

/** Calls `build` if a source, an output or the text `settings` has changed since its last call; returns whether it did. */
export function buildIfChanged(name, { sources, outputs, settings = '' }, build) {
  const stamp = path.join(root, 'node_modules', '.mesoscope', `${name}.stamp`)
  const before = fingerprint(sources)
  const state = () => `${before} ${fingerprint(outputs)}${settings}`
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return false
  build()
  mkdirSync(path.dirname(stamp), { recursive: true })
  writeFileSync(stamp, state())
  return true
}
