/** Formats facts, the details of why a task waits or of a suggested remedy, for the placeholders of sentences. */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { Params, Texts } from '#content/locales/words.ts'
import type { FixFacts } from '#model/fixes.ts'
import { SCALARS } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { amountText, MB_PER_GB, sizeText } from './amounts.ts'
import { frameworkName } from './names.ts'
import type { Formats, NamingFormats } from './whyText.ts'

/** The placeholders of points in time, which are shown in rounded seconds. */
const TIME_PLACEHOLDERS = { fromMs: 'from', untilMs: 'until', revivesAtMs: 'revives' }

/** Converts facts to the placeholder values of a sentence: `{ untilMs: 5000 }` becomes `{ until: '5' }`. */
export function factsToParams(formats: NamingFormats, facts: FixFacts | WhyFacts): Params {
  const { resource, used } = facts
  const params = Object.fromEntries(Object.entries(facts).map((fact) => placeholderOf(formats, fact, resource)))
  // `count` selects the plural form (“1 GB is in use”, “2 GB are in use”), so a size is converted to the unit shown.
  const isSizeInMb = resource === 'mem' || resource === 'disk'
  if (used !== undefined) params['count'] ??= Number(used) / (isSizeInMb ? MB_PER_GB : 1)
  return params
}

type Placeholder = readonly [name: string, value: string | number]

function placeholderOf(formats: NamingFormats, [name, value]: [string, unknown], resource: unknown): Placeholder {
  const text = String(value)
  switch (name) {
    case 'agent':
    case 'executorsOn':
    case 'stoppingOn':
    case 'leftOn': // the agent on which a departed framework holds resources
      return [name, formats.names?.agent(text) ?? text]
    case 'one': // the two ends of a network link
    case 'other':
      return [name, formats.names?.component(text) ?? text]
    case 'framework': // one id, or several separated by commas
      return [name, text.split(', ').map(frameworkName).join(', ')]
    case 'turnover':
      return [name, formats.list(text.split(', '))]
    case 'fromMs':
    case 'untilMs':
    case 'revivesAtMs':
      return [TIME_PLACEHOLDERS[name], formats.number(Number(value) / 1000, 1)]
    case 'ms': // a duration, which sentences give in seconds: `{s}`
      return ['s', Number(value) / 1000]
    case 'timeoutMs':
      return ['timeout', Number(value) / 1000]
    case 'resources':
      return ['amount', capacityText(formats, text)]
    case 'alsoShort':
    case 'before':
      return [name, capacityText(formats, text)]
    case 'mb':
      return ['amount', exactSizeText(formats, value)]
    case 'needed': // without a `resource`, it is no amount but a list of ports, roles or constraints
    case 'offered':
    case 'forExecutor':
    case 'limit':
    case 'used':
    case 'reserved':
    case 'kept': // held back for the quotas of other roles
      if (resource !== undefined) return [name, factAmountText(formats, name, String(resource), Number(value))]
  }
  return [name, typeof value === 'number' ? value : text]
}

/** `agent-1 and agent-2`, or `3 agents`. */
export function agentsText(formats: NamingFormats, ids: readonly string[]): string {
  const all = [...new Set(ids)].sort(naturalOrder)
  if (all.length > 2) return whyTranslator(formats)('agents', { count: all.length })
  return formats.list(all.map((id) => formats.names?.agent(id) ?? id))
}

/** `25, 465, 587` becomes `25, 465, and 587`. `count` selects the plural form. */
export function portParams(formats: Pick<Formats, 'list'>, ports: string | number) {
  const numbers = String(ports).split(/, ?/)
  return { port: formats.list(numbers), count: numbers.length }
}

/** In English, the second number of CPUs in a sentence has no unit: “may use 2 CPUs, and 2 are in use”. */
function factAmountText(formats: NamingFormats, name: string, resource: string, value: number): string {
  const isSecondAmount = name === 'used' || name === 'offered'
  const omitsUnit = formats.lang === 'en' && isSecondAmount && (resource === 'cpus' || resource === 'gpus')
  return omitsUnit ? formats.number(value) : capacityText(formats, `${resource}:${value}`)
}

/** `cpus:2;mem:2048;ports:[…]` becomes `2 CPUs, 2 GB`. */
export function capacityText(formats: NamingFormats, resources: string): string {
  const parts = resources.split(';').flatMap((part) => {
    const [, name, value] = /^(\w+)[^:]*:([\d.]+)$/.exec(part) ?? [] // `cpus:2` or `cpus(role):2`
    const scalar = SCALARS.find((known) => known === name)
    return scalar ? amountText(formats, scalar, Number(value), { exact: true }) : []
  })
  return parts.length === 0 ? whyTranslator(formats)('nothing') : formats.series(parts)
}

export function exactSizeText(formats: NamingFormats, mb: unknown): string {
  return sizeText(formats, Number(mb), { exact: true })
}

/** Returns a function that fills in a sentence of a feature by its key, which callers may compose from facts. */
const translatorFor =
  (feature: 'why' | 'census') =>
  ({ sentencesOf, say }: Formats) => {
    const texts: Texts = sentencesOf(feature)
    return (key: string, params: Params = {}): string => say(texts[key] ?? key, params)
  }
export const whyTranslator = translatorFor('why')
export const censusTranslator = translatorFor('census')
