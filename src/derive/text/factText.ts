/** Formats the facts of a wait or a fix (names, times, amounts) for the placeholders of translated sentences. */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Params, Sentence } from '#content/locales/words.ts'
import type { FixFacts } from '#model/fixes.ts'
import { SCALARS } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { amountText, MB_PER_GB, sizeText } from './amounts.ts'
import { frameworkName } from './names.ts'
import type { Formats, NamingFormats } from './whyText.ts'

/** Facts that hold an amount, if the fact `resource` is set. Without it, `needed` lists ports, roles or constraints. */
const AMOUNT_FACTS: ReadonlySet<string> = new Set(['needed', 'offered', 'limit', 'used', 'kept'])

/** Facts that hold an agent's id, and those that hold the two ends of a link. */
const AGENT_FACTS: ReadonlySet<string> = new Set(['agent', 'busy', 'leftOn'])
const LINK_END_FACTS: ReadonlySet<string> = new Set(['one', 'other'])
/** Facts in ms, with the placeholders that show them in seconds. Times are rounded; durations are exact. */
const TIME_PLACEHOLDERS: Readonly<Record<string, string>> = { fromMs: 'from', untilMs: 'until', revivesAtMs: 'revives' }
const DURATION_PLACEHOLDERS: Readonly<Record<string, string>> = { ms: 's', timeoutMs: 'timeout' }

/** Converts facts to the placeholder values of a sentence: `{ untilMs: 5000 }` becomes `{ until: '5' }`. */
export function factsToParams(words: NamingFormats, facts: FixFacts | WhyFacts): Params {
  const { resource, used } = facts
  const params = Object.fromEntries(Object.entries(facts).map((fact) => placeholderOf(words, fact, resource)))
  // `count` selects the plural form: “1 CPU is in use”, “2 are in use”.
  if (used !== undefined) params['count'] ??= Number(used) / (resource === 'mem' || resource === 'disk' ? MB_PER_GB : 1)
  return params
}

type Entry<Value> = readonly [name: string, value: Value]

function placeholderOf(words: NamingFormats, [name, value]: Entry<unknown>, resource: unknown): Entry<string | number> {
  const text = String(value)
  if (AGENT_FACTS.has(name)) return [name, words.names?.agent(text) ?? text]
  if (LINK_END_FACTS.has(name)) return [name, words.names?.component(text) ?? text]
  if (TIME_PLACEHOLDERS[name]) return [TIME_PLACEHOLDERS[name], words.number(Number(value) / 1000, 1)]
  if (DURATION_PLACEHOLDERS[name]) return [DURATION_PLACEHOLDERS[name], Number(value) / 1000]
  if (AMOUNT_FACTS.has(name) && resource !== undefined)
    return [name, factAmount(words, name, String(resource), Number(value))]
  if (name === 'framework') return [name, text.split(', ').map(frameworkName).join(', ')]
  if (name === 'resources') return ['amount', capacityText(words, text)]
  if (name === 'mb') return ['amount', exactSizeText(words, value)]
  return [name, typeof value === 'number' ? value : text]
}

/** In English, the second number of CPUs in a sentence has no unit: “may use 2 CPUs, and 2 are in use”. */
function factAmount(words: NamingFormats, name: string, resource: string, value: number): string {
  const isSecondAmount = name === 'used' || name === 'offered'
  const omitsUnit = words.lang === 'en' && isSecondAmount && (resource === 'cpus' || resource === 'gpus')
  return omitsUnit ? words.number(value) : capacityText(words, `${resource}:${value}`)
}

/** `cpus:2;mem:2048;ports:[…]` becomes `2 CPUs, 2 GB`. */
export function capacityText(words: NamingFormats, resources: string): string {
  const parts = resources.split(';').flatMap((part) => {
    const [, name, value] = /^(\w+)[^:]*:([\d.]+)$/.exec(part) ?? [] // `cpus:2` or `cpus(role):2`
    const scalar = SCALARS.find((known) => known === name)
    return scalar ? amountText(words, scalar, Number(value), { exact: true }) : []
  })
  return parts.length === 0 ? translator(words)('nothing') : words.series(parts)
}

export function exactSizeText(words: NamingFormats, mb: unknown): string {
  return sizeText(words, Number(mb), { exact: true })
}

export function translator({ lang, say }: Formats): (key: string, params?: Params) => string {
  const texts = WHY_TEXTS[lang] as Readonly<Record<string, Sentence>>
  return (key, params = {}) => say(texts[key] ?? key, params)
}
