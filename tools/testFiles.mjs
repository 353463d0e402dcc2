// Lists the test files of `src` by kind.
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'

function kindOf(file) {
  const project = /\.(fuzz|package)\.test\./.exec(file)?.[1]
  if (project) return project
  return readFileSync(path.join(root, file), 'utf8').includes('@module-tag long') ? 'long' : 'unit'
}

/** Paths relative to the project's root, with forward slashes. */
export function testFiles() {
  const kinds = { unit: [], long: [], fuzz: [], package: [] }
  for (const name of readdirSync(path.join(root, 'src'), { recursive: true })) {
    const file = `src/${name.replaceAll('\\', '/')}`
    if (/\.test\.tsx?$/.test(file)) kinds[kindOf(file)].push(file)
  }
  return kinds
}
