/**
 * States lost service as periods (`history/lostPeriods.ts`):
 *
 *     /web is down from 50 s to 65 s, and has only 2 of 3 instances from 65 s on
 *     /api is down from 54.1 s to 58 s, and again and again after that, because it keeps failing
 */
import type { Params, TextsOf, Words } from '#content/locales/words.ts'
import type { ServicePeriod } from '#model/service.ts'
import { greatest, least, sort } from 'd3'
import type { Workload } from '#facts/history/types.ts'
import type { Phrases } from './phrases.ts'

type ServiceWords = Pick<Words, 'say' | 'sentencesOf' | 'number' | 'list'>
type Periods = readonly ServicePeriod[]

interface Options {
  /** `present` is for a simulated future. */
  readonly tense?: 'present' | 'past'
  /** From this time on, the periods repeat without end. */
  readonly loopFromMs?: number | undefined
  readonly finishes?: true
}

const MAX_PERIODS = 3
const MAX_APPS = 3

const endOf = ({ toMs }: ServicePeriod): number => toMs ?? Infinity
const lowestOf = (periods: Periods) => least(periods, ({ serving }) => serving)

/** The longest that has ended, the last and the lowest, and then the earliest. */
function mainPeriods(periods: Periods): Periods {
  if (periods.length <= MAX_PERIODS + 1) return periods // A count of one would be as long as its period.
  const longest = greatest(periods, ({ fromMs, toMs }) => (toMs ?? fromMs) - fromMs)
  const fewest = lowestOf(periods)?.serving
  const lowest = [longest, periods.at(-1)].find((period) => period?.serving === fewest) ?? lowestOf(periods)
  const chosen = [...new Set([longest, periods.at(-1), lowest, ...periods])].slice(0, MAX_PERIODS)
  return periods.filter((period) => chosen.includes(period))
}

/** Of a loop, only its first period and the first with its lowest count. */
function withoutRepeats(periods: Periods, loopFromMs: number): Periods {
  const loop = periods.filter((period) => endOf(period) > loopFromMs)
  const lowest = lowestOf(loop)
  return periods.filter((period) => endOf(period) <= loopFromMs || period === loop[0] || period === lowest)
}

/** A clause that begins with the app's name, and has no full stop. Null if there is no period. */
export function serviceClause(words: ServiceWords, app: string, all: Periods, options: Options = {}): string | null {
  if (all.length === 0) return null
  const { tense = 'present', loopFromMs } = options
  const say = (key: keyof TextsOf<'service'>, params: Params) => words.say(words.sentencesOf('service')[key], params)
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const spanOf = ({ fromMs, toMs }: ServicePeriod): string => {
    const from = seconds(fromMs)
    if (toMs === null) return say(loopFromMs === undefined ? 'service.span.open' : 'service.span.start', { from })
    return say(seconds(toMs) === from ? 'service.span.brief' : 'service.span', { from, to: seconds(toMs) })
  }
  const kindOf = ({ serving, varies }: ServicePeriod) => (serving === 0 ? 'down' : varies ? 'asFewAs' : 'only')
  const stateOf = (period: ServicePeriod, when: string): string =>
    say(`service.${tense}.${kindOf(period)}`, { count: period.serving, wanted: period.wanted, when })

  const periods = loopFromMs === undefined ? all : withoutRepeats(all, loopFromMs)
  const stated = mainPeriods(periods)
  // Neighbours with the same count share their verb.
  const parts: { readonly first: ServicePeriod; readonly spans: string[] }[] = []
  for (const period of stated) {
    const last = parts.at(-1)
    if (last && stateOf(last.first, '') === stateOf(period, '')) last.spans.push(spanOf(period))
    else parts.push({ first: period, spans: [spanOf(period)] })
  }
  const others = periods.filter((period) => !stated.includes(period))
  const alike = parts.findLast(({ first }) => others.every((other) => stateOf(other, '') === stateOf(first, '')))
  if (others.length > 0) alike?.spans.push(say('service.span.others', { count: others.length }))
  const texts = parts.map(({ first, spans }) => stateOf(first, words.list(spans)))
  const rest = lowestOf(others)?.serving === 0 ? 'mixed' : 'others'
  if (!alike) texts.push(say(`service.${tense}.${rest}`, { count: others.length }))
  const joined = texts.reduce((one, other, index) =>
    say(index === texts.length - 1 ? 'service.and' : 'service.comma', { one, other }),
  )
  const loopKey = options.finishes ? 'service.loop.finishes' : 'service.loop'
  return say(loopFromMs === undefined ? 'service.clause' : loopKey, { app, periods: joined })
}

/** The service that an app has lost so far. Empty if none. */
export function serviceSentence(phrases: Phrases, app: Workload, periods: Periods): string {
  const clause = serviceClause(phrases.words, phrases.nameOf(app), periods, { tense: 'past' })
  return clause ? phrases.sentence(clause) : ''
}

/** Of many apps, it names those that had the fewest instances, and counts the others. */
export function serviceSentences(phrases: Phrases, apps: readonly (readonly [Workload, Periods])[]): readonly string[] {
  const { words } = phrases
  const count = apps.length - MAX_APPS
  const named = count > 0 ? sort(apps, ([, periods]) => lowestOf(periods)?.serving).slice(0, MAX_APPS) : apps
  const sentences = named.map(([app, periods]) => serviceSentence(phrases, app, periods))
  return count > 0 ? [...sentences, words.say(words.sentencesOf('service')['service.otherApps'], { count })] : sentences
}
