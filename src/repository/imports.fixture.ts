import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

const src = path.resolve(import.meta.dirname, '..')

export const textOf = (file: string): string => readFileSync(path.join(src, file), 'utf8')

/** The source without its tests, as paths below `src`. */
export const SOURCE_FILES = readdirSync(src, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => /\.tsx?$/.test(file) && !/\.(test|fixture|bench)\./.test(file))

/** The project's files that a file imports, also for their types alone or with `import()`. */
export function importsOf(file: string, text = textOf(file)): string[] {
  return [...text.matchAll(/\b(?:from |import |import\(\s*)'([.#][^']+)'/g)].map(([, name]) =>
    name.startsWith('#') ? name.slice(1) : path.posix.join(path.posix.dirname(file), name),
  )
}
