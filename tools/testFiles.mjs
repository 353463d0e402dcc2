// Lists the test files by kind.
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'

function kindOf(file) {
  const project = /\.(fuzz|package)\.test\./.exec(file)?.[1]
  if (project) return project
  return readFileSync(path.join(root, file), 'utf8').includes('@module-tag long') ? 'long' : 'unit'
}

/**
 * The test files of `src`, relative to the project's root, with forward slashes.
 * @returns {Record<'unit' | 'long' | 'fuzz' | 'package', string[]>}
 */
export function testFiles() {
  const kinds = { unit: [], long: [], fuzz: [], package: [] }
  for (const name of readdirSync(path.join(root, 'src'), { recursive: true })) {
    const file = `src/${name.replaceAll('\\', '/')}`
    if (/\.test\.tsx?$/.test(file)) kinds[kindOf(file)].push(file)
  }
  return kinds
}

/** The test files of `src` that compare something with a snapshot. */
export function snapshotFiles() {
  return Object.values(testFiles())
    .flat()
    .filter((file) => /\.to\w+Snapshot\(/.test(readFileSync(path.join(root, file), 'utf8')))
}

/** The files of `e2e` that contain a browser test of the quick tier. */
export function smokeFiles() {
  return readdirSync(path.join(root, 'e2e'), { recursive: true })
    .map((name) => `e2e/${name.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.spec.ts') && readFileSync(path.join(root, file), 'utf8').includes('@smoke'))
}
