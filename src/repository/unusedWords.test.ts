import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'

const src = path.resolve(import.meta.dirname, '..')
/** The story is left out: its keys also stand in story.html, and are made from two variable parts. */
const FILES = import.meta.glob<object>(
  ['../content/locales/en/*.ts', '!**/{index,initial,features,lazyFeatures}.ts', '!**/story.ts'],
  {
    eager: true,
    import: 'default',
  },
)

/** Text of all source files of the page and the command, without translations and tests. */
function sources(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && !/\.(test|bench)\./.test(file) && !/locales.(?:en|zh)\b/.test(file))
    .map((file) => readFileSync(path.join(folder, file), 'utf8'))
}

function literal(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
}

/** Returns whether a key is used: in quotes, or by a template that can create it, such as `state.${name}`. */
function usesOf(texts: readonly string[]): (key: string) => boolean {
  const quoted = new Set<string>()
  const made: RegExp[] = []
  for (const text of texts) {
    for (const [, word] of text.matchAll(/['"]([\w.-]+)['"]/g)) quoted.add(word as string)
    for (const [, template] of text.matchAll(/`(\w+\.[^`\s]*\$\{[^`]*)`/g)) {
      const parts = (template as string).split(/\$\{[^}]*\}/).map(literal)
      made.push(new RegExp(`^${parts.join('.+')}$`))
    }
  }
  return (key) => quoted.has(key) || made.some((pattern) => pattern.test(key))
}

describe('the translations of the page', () => {
  let isUsed: (key: string) => boolean = () => false

  beforeAll(() => {
    isUsed = usesOf(sources(src))
  })

  it('are all used', () => {
    const keys = Object.values(FILES).flatMap((texts) => Object.keys(texts))
    expect(keys.filter((key) => key.includes('.') && !isUsed(key))).toEqual([])
  })

  it('are reported if they are unused', () => {
    expect(isUsed('machine.nobodySaysThis')).toBe(false)
    expect(isUsed('transport.play')).toBe(true)
  })
})
