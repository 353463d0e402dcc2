import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'

const src = path.resolve(import.meta.dirname, '../..')
const read = (file: string): string => readFileSync(path.join(src, file), 'utf8')
const found = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].flatMap(([, names = '']) => names.split(' '))

/** Unlike the classes of modules, the shared ones have no types. */
describe('the shared classes', () => {
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((file) => /\.(css|tsx)$/.test(file))
  const used = files.flatMap((file) => [
    ...found(read(file), /composes: ([a-z -]+) from global;/g),
    ...found(read(file), /className="([a-z -]+)"/g),
    ...found(read(file), /className=\{`([a-z-]+) \$\{styles/g),
  ])
  const styles = ['ui/shell/base.css', 'ui/theme/unseen.css', 'ui/reader/frame.css']
    .map(read)
    .join('')
    .replaceAll(/\/\*[\s\S]*?\*\/|url\(.*\)/g, '')

  it('are exactly those that components and modules use', () => {
    expect(new Set(used)).toEqual(new Set(found(styles, /\.([a-z][a-z-]*)/g)))
  })
})
