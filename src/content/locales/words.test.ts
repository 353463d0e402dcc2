import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { en } from './en/index.ts'
import { TEXTS, wordsFor } from './allLanguages.ts'
import { LANGS, makeWords, type Sentence, type Texts, filledChinese } from './words.ts'
import { zh } from './zh/index.ts'

const IDENTIFIERS = import.meta.glob<Texts>('./*/identifiers.ts', { eager: true, import: 'default' })
const FILES = import.meta.glob<Texts>(
  ['./*/*.ts', '!./*/{index,documents,identifiers,initial,features,lazyFeatures}.ts'],
  {
    eager: true,
    import: 'default',
  },
)
const featuresOf = (lang: string): string[] =>
  Object.keys(FILES)
    .filter((file) => file.startsWith(`./${lang}/`))
    .map((file) => file.split('/')[2] as string)

function places(sentence: Sentence): string[] {
  const text = typeof sentence === 'string' ? sentence : `${sentence.one ?? ''}${sentence.other}`
  return [...new Set([...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name as string))].sort()
}

describe('the translations', () => {
  it.each(LANGS)('have a file in %s for every feature', (lang) => {
    expect(featuresOf('en').length).toBeGreaterThan(40)
    expect(featuresOf(lang)).toEqual(featuresOf('en'))
  })

  it.each(Object.keys(FILES))('in %s have the keys and placeholders of the English, and are not empty', (file) => {
    const texts = FILES[file] as Texts
    const placesOf = (all: Texts) => Object.fromEntries(Object.entries(all).map(([key, text]) => [key, places(text)]))
    expect(placesOf(texts)).toEqual(placesOf(FILES[file.replace(/^\.\/\w+/, './en')] as Texts))
    const empty = Object.entries(texts).filter(([, text]) => (typeof text === 'string' ? text : text.other) === '')
    expect(empty).toEqual([])
  })

  it.each(LANGS.filter((lang) => lang !== 'en'))('name in %s the states and timers that English spells out', (lang) => {
    const texts = IDENTIFIERS[`./${lang}/identifiers.ts`]
    expect(Object.keys(texts).sort()).toEqual(
      Object.keys(zh)
        .filter((key) => !(key in en))
        .sort(),
    )
    expect(Object.values(texts)).not.toContain('')
  })

  it('of a feature are found next to the shared ones, and on their own', () => {
    const words = makeWords('zh', zh)
    const [key, text] = Object.entries(TEXTS.zh.share).find(([, one]) => places(one).length === 0) ?? []
    expect(words.maybe(key, {}, 'missing')).toBe('missing')
    expect(words.with('share').maybe(key, {}, 'missing')).toBe(text)
    expect(words.with('share').t('transport.play')).toBe(zh['transport.play'])
    expect(words.with('share')).toBe(words.with('share'))
    expect(wordsFor('zh', 'share').t(key)).toBe(text)
    expect(wordsFor('zh', 'share').duration(5)).toBe('5 毫秒')
  })

  it('exist for every message of the twelve steps', () => {
    const figures = new Set(MESSAGE_ENTRIES.filter(({ depth }) => depth === 1).map(({ figure }) => `message.${figure}`))
    expect(figures.size).toBeGreaterThan(5)
    expect([...figures].filter((key) => !(key in en))).toEqual([])
  })
})

describe('formatting', () => {
  const BOTH = [
    ['en', 'en', makeWords('en', en)],
    ['zh', 'zh-CN', makeWords('zh', zh)],
  ] as const

  it.each(BOTH)('in %s writes numbers, times and plurals as Intl does', async (lang, locale, words) => {
    const number = new Intl.NumberFormat(locale, { maximumFractionDigits: 3 })
    const clock = new Intl.NumberFormat(locale, {
      minimumFractionDigits: 3,
      maximumFractionDigits: 3,
      useGrouping: false,
    })
    const plurals = new Intl.PluralRules(locale)
    await fc.assert(
      fc.property(fc.oneof(fc.maxSafeInteger(), fc.integer(), fc.constantFrom(0, -0, 999, 1000, -1000)), (value) => {
        expect(words.number(value)).toBe(number.format(value))
      }),
    )
    const decimal = fc.tuple(fc.integer(), fc.nat(9)).map(([digits, shift]) => digits / 10 ** shift)
    const edges = fc.constantFrom(1.005, 0.5, -0.0001, 999.9996, 1e-6, 1e-7, 999_999_999.9999)
    await fc.assert(
      fc.property(fc.oneof(fc.double(), decimal, edges), fc.nat(6), (value, digits) => {
        expect(words.number(value, digits)).toBe(value.toLocaleString(locale, { maximumFractionDigits: digits }))
      }),
      { numRuns: 2000 },
    )
    await fc.assert(
      fc.property(fc.oneof(fc.nat(), fc.double({ min: 0, max: 1e11, noNaN: true })), (ms) => {
        expect(words.seconds(ms)).toBe(clock.format(Math.floor(ms) / 1000))
      }),
    )
    for (const count of [0, 1, 2, 1.5, 11, 21, 101]) {
      const result = words.say(lang === 'en' ? { one: 'one', other: 'other' } : { other: 'other' }, { count })
      expect(result).toBe(lang === 'en' && plurals.select(count) === 'one' ? 'one' : 'other')
    }
  })

  const english = makeWords('en', en)
  const chinese = makeWords('zh', zh)

  it('uses the singular in English, and no plural forms in Chinese', () => {
    expect(english.t('unit.cpus', { count: 1 })).toBe('1 CPU')
    expect(english.t('unit.cpus', { count: 0.5 })).toBe('0.5 CPUs')
    expect(chinese.t('unit.cpus', { count: 1 })).toBe('1 个 CPU')
  })

  it('writes times with three decimals and durations in the most readable unit', () => {
    expect(english.seconds(720_041)).toBe('720.041')
    expect(english.seconds(1_000_000)).toBe('1000.000')
    expect([5, 165_000, 599_900, 600_000].map(english.duration)).toEqual(['5 ms', '165 s', '599.9 s', '10 min'])
    expect(chinese.duration(5)).toBe('5 毫秒')
  })

  it('returns the data’s own name if a key is missing', () => {
    expect(english.maybe('state.nobodyKnows', {}, 'nobody knows')).toBe('nobody knows')
  })
})

describe('a Chinese list', () => {
  const { list } = makeWords('zh', zh)
  it.each([
    [['/web', '/search'], '/web 和 /search'],
    [['/web', '/api', '/search'], '/web、/api 和 /search'],
    [['代理节点 1', '管理节点'], '代理节点 1 和管理节点'],
    [['/web'], '/web'],
  ])('of %j has spaces only next to Latin names', (items, text) => {
    expect(list(items)).toBe(text)
  })
})

describe('placeholders of a Chinese sentence', () => {
  it.each([
    ['{from}拒绝了{offers}', { from: 'Marathon', offers: 'O-0' }, 'Marathon 拒绝了 O-0'],
    ['{from}告诉 {to}：{what}。', { from: '管理节点', to: '代理节点 1', what: 'x' }, '管理节点告诉代理节点 1：x。'],
    ['交给 {to} 。', { to: '代理节点' }, '交给代理节点。'],
    ['已用 {n} 个 CPU', { n: 3 }, '已用 3 个 CPU'],
    ['应用 {id}', { id: '我的  应用' }, '应用我的  应用'],
    ['{a} {b}', { a: '甲', b: '乙' }, '甲 乙'],
    ['等待 {missing} 完成', {}, '等待 {missing} 完成'],
  ])('%s', (sentence, params, text) => {
    expect(filledChinese(sentence, params)).toBe(text)
  })
})

it.each([0, 1, 2, 3, 4])('joins %i English items like Intl', (count) => {
  const items = ['a', 'b', 'c', 'd'].slice(0, count)
  expect(makeWords('en', en).list(items)).toBe(new Intl.ListFormat('en').format(items))
})
