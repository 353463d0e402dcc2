import { describe, expect, it } from 'vitest'
import { readArgs } from './args.ts'

const KNOWN = { seed: { value: 'N', about: '' }, json: { about: '' } }

function read(...words: string[]) {
  const { values, options, flags } = readArgs(words, KNOWN)
  return { values, options: Object.fromEntries(options), flags: [...flags] }
}

describe('the arguments of a command', () => {
  it('are values, options and flags in any order', () => {
    expect(read('a', '--json', 'b', '--seed', '3')).toEqual({
      values: ['a', 'b'],
      options: { seed: '3' },
      flags: ['json'],
    })
  })

  it.each([
    [['--seed=a=b'], 'a=b'],
    [['--seed='], ''],
    [['--seed', '-1'], '-1'],
    [['--seed', '--json'], '--json'],
    [['--seed', '1', '--seed', '2'], '2'],
  ])('%j give the option the value %j', (words, seed) => {
    expect(read(...words)).toEqual({ values: [], options: { seed }, flags: [] })
  })

  it('with one dash are values', () => {
    const values = ['-', '-x', '-my-app.json', '-5', '-a-', 'last']
    expect(read(...values, '--json')).toEqual({ values, options: {}, flags: ['json'] })
  })

  it('after -- are values', () => {
    expect(read('--json', '--', '--seed', 'a')).toEqual({ values: ['--seed', 'a'], options: {}, flags: ['json'] })
  })

  it.each([
    ['--nonsense', '--nonsense: there is no such option'],
    ['--constructor', '--constructor: there is no such option'],
    ['--seed', '--seed: a value is missing'],
    ['--json=1', '--json: this option takes no value'],
  ])('are refused for %s', (word, message) => {
    expect(() => read(word)).toThrow(message)
  })
})
