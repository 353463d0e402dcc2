/**
 * Functions that fill in and format translations: sentences by key with `{name}` placeholders, plurals, numbers and
 * times as `Intl` formats them. Each language is a folder; the English files define the keys and the
 * placeholders of each sentence.
 */
import { getOrAdd } from '#base/collections.ts'
import type { ParamsOf } from '#model/errors/coded.ts'
import type { shared } from './en/initial.ts'
import type initialFeatures from './en/features.ts'
import type lazyFeatures from './en/lazyFeatures.ts'
import { type DocumentLang, documentLang, type Lang, LANGUAGES } from './languages.ts'
import { filled, filledChinese, joinedChinese, type Params, type Value } from './placeholders.ts'

export { type Lang, LANGS } from './languages.ts'
export type { PlaceholderNames } from '#model/errors/coded.ts'
export { filled, filledChinese, type Params, type Value }

/** A sentence, or its plural and, where the language has one, its form for a `count` of 1. */
export type Sentence = string | { readonly one?: string; readonly other: string }

type EnglishFeatures = typeof initialFeatures & typeof lazyFeatures

/** Keys of the shared texts. */
export type Key = keyof typeof shared
/** The name of a file of texts that is not shared, such as `share` for `en/share.ts`. */
export type Feature = keyof EnglishFeatures
/** The English texts of a feature. */
export type TextsOf<F extends Feature> = EnglishFeatures[F]
/** The texts of all features in one language. */
export type Features = { readonly [F in Feature]: Translation<TextsOf<F>> }
/** The key under which a dictionary has the texts of the features. */
export const FEATURES = Symbol('features')
/** All texts of a language: the shared ones by their keys, and those of the features. */
export type Dictionary = Translation<typeof shared> & { readonly [FEATURES]: Features }
/** A dictionary without the texts that only lazily loaded code uses. */
export type InitialDictionary = Translation<typeof shared> & {
  readonly [FEATURES]: Pick<Features, keyof typeof initialFeatures>
}

/** The text of a sentence, or those of its singular and plural. */
type TextOf<S> = S extends string ? S : S[keyof S]
/** The arguments that follow the key of the sentence `S`: none, or a value for each placeholder. */
type ArgumentsOf<S> = ParamsOf<TextOf<S>, Value>
/** Keys of sentences without placeholders. */
export type PlainKey = { [K in Key]: ArgumentsOf<(typeof shared)[K]> extends readonly [] ? K : never }[Key]

export type Texts = Readonly<Record<string, Sentence>>
/** The English texts `D` in another language: a missing key is a type error. */
export type Translation<D> = { readonly [K in keyof D]: D[K] extends string ? string : Sentence }
/** Fills in one of the texts `D`. */
export type Say<D extends Texts> = <K extends keyof D>(key: K, ...params: ArgumentsOf<D[K]>) => string

export interface Words {
  readonly lang: Lang
  /** Which language of a bilingual document is edited. To show its texts, use `documentText`. */
  readonly documentLang: DocumentLang
  /** BCP 47 tag of the language. */
  readonly locale: string
  readonly t: Say<typeof shared>
  /** For keys that are made from data; returns the fallback if there is no such key. */
  readonly maybe: (key: string, params: Params, fallback: string) => string
  /** The same words, with the texts of a feature too. */
  readonly with: <F extends Feature>(feature: F) => FeatureWords<F>
  /** The sentences of a feature in this language. */
  readonly sentencesOf: <F extends Feature>(feature: F) => Features[F]
  /** Fills in a sentence that is not looked up by key. */
  readonly say: (sentence: Sentence, params: Params) => string
  readonly number: (value: number, digits?: number) => string
  /** Virtual ms in seconds with three decimals: `720.041`. */
  readonly seconds: (ms: number) => string
  /** A duration in virtual ms: `5 ms`, `1.2 s`, `165 s`, `12 min`. Views may round it first, but never choose its unit. */
  readonly duration: (ms: number) => string
  /** Items joined as `a, b and c`. */
  readonly list: (items: readonly string[]) => string
  /** Items joined as `a, b, c`; in Chinese with the enumeration comma. */
  readonly series: (items: readonly string[]) => string
  /** Separator of two sentences; empty in Chinese, whose punctuation includes the space. */
  readonly gap: '' | ' '
  /** Separator of a name and its explanation. */
  readonly colon: '：' | ': '
}

/** Words whose `t` and `maybe` look in the texts of a feature before the shared ones. */
export interface FeatureWords<F extends Feature> extends Omit<Words, 't'> {
  readonly t: Words['t'] & Say<TextsOf<F>>
}

/** Whether `String` writes a number without an exponent, and its first decimals are exact. */
const isOrdinary = (value: number): boolean =>
  Number.isSafeInteger(value) || (Math.abs(value) >= 1e-6 && Math.abs(value) < 1e9)

/** Rounds a number as it is written, like `Intl`: 1.005 becomes 1.01, where `toFixed` gives 1.00. */
function rounded(size: number, digits: number): string {
  const [whole = '', decimals = ''] = String(size).split('.')
  if (decimals.length <= digits) return String(size)
  const kept = Number(whole + decimals.slice(0, digits))
  return String((decimals.charAt(digits) < '5' ? kept : kept + 1) / 10 ** digits)
}

/** Formats an ordinary number like `Intl` in English and Chinese. Initialising `Intl` would delay the first picture. */
function numberText(value: number, digits: number): string {
  const sign = value < 0 || Object.is(value, -0) ? '-' : ''
  const text = rounded(Math.abs(value), digits)
  return sign + (text.length < 4 ? text : text.replace(/^\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ',')))
}

/** Equals `Intl.ListFormat` in English, without its delay at the first use. */
function englishList(items: readonly string[]): string {
  return items.length < 3 ? items.join(' and ') : `${items.slice(0, -1).join(', ')}, and ${items.at(-1)}`
}

/** `featureTexts` are looked up before the dictionary's shared texts. */
export function makeWords(lang: Lang, dictionary: Dictionary, featureTexts: Texts = {}): Words {
  const { tag: locale, isWide = false } = LANGUAGES[lang]
  const formats = new Map<number, Intl.NumberFormat>()
  const number = (value: number, digits = 3): string => {
    if (isOrdinary(value) && (lang === 'en' || lang === 'zh')) return numberText(value, digits)
    const format = getOrAdd(formats, digits, () => new Intl.NumberFormat(locale, { maximumFractionDigits: digits }))
    return format.format(value)
  }
  let listFormat: Intl.ListFormat | null = null
  const formatNumbers = (params: Params): Params =>
    Object.fromEntries(Object.entries(params).map(([k, v]) => [k, typeof v === 'number' ? number(v) : v]))
  const fill = isWide ? filledChinese : filled
  const say = (sentence: Sentence, params: Params): string => {
    const isOne = Number(params['count'] ?? 0) === 1
    const text = typeof sentence === 'string' ? sentence : ((isOne ? sentence.one : undefined) ?? sentence.other)
    return text.includes('{') ? fill(text, formatNumbers(params)) : text
  }
  const withFeature = new Map<Feature, Words>()
  return {
    lang,
    documentLang: documentLang(lang),
    locale,
    sentencesOf: (feature) => dictionary[FEATURES][feature],
    with: <F extends Feature>(feature: F) =>
      getOrAdd(withFeature, feature, () =>
        makeWords(lang, dictionary, { ...featureTexts, ...dictionary[FEATURES][feature] }),
      ) as FeatureWords<F>,
    t: (key, ...[params]) => say(featureTexts[key] ?? dictionary[key], params ?? {}),
    maybe: (key, params, fallback) => {
      const sentence = featureTexts[key] ?? (dictionary as Readonly<Record<string, Sentence | undefined>>)[key]
      return sentence === undefined ? fallback : say(sentence, params)
    },
    say,
    number,
    seconds: (ms) => (Math.floor(ms) / 1000).toFixed(3),
    duration: (ms) => durationText(ms, number, dictionary),
    list: (texts) => {
      if (lang === 'en') return englishList(texts)
      listFormat ??= new Intl.ListFormat(locale, { type: 'conjunction' })
      const pieces = listFormat.formatToParts(texts).map(({ value }) => value)
      return isWide ? pieces.reduce(joinedChinese, '') : pieces.join('')
    },
    series: (texts) => texts.join(isWide ? '、' : ', '),
    gap: isWide ? '' : ' ',
    colon: isWide ? '：' : ': ',
  }
}

/** Shorter durations are in seconds, like the clock and the ruler. */
export const MINUTES_FROM_MS = 600_000
const DAY_MS = 86_400_000

function durationText(ms: number, number: (value: number, digits?: number) => string, dictionary: Dictionary): string {
  const size = Math.abs(ms)
  const say = (key: 'unit.ms' | 'unit.s' | 'unit.min' | 'unit.days', n: string): string =>
    filled(dictionary[key] as string, { n })
  if (size < 1000) return say('unit.ms', number(ms, 0))
  if (size < MINUTES_FROM_MS) return say('unit.s', number(ms / 1000, size < 10_000 ? 2 : 1))
  if (size < 2 * DAY_MS) return say('unit.min', number(ms / 60_000, 1))
  return say('unit.days', number(ms / DAY_MS, 1))
}
