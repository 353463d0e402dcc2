/**
 * States a `ServiceSummary`. The pattern has three parts: the lowest count, all degraded time, and the final count.
 *
 *     /api goes down at 92.4 s, 6 times and for 71 s in all, is degraded for 200 s starting at 60 s, and has 2 of 5
 *     instances at 600 s
 *
 * A part is left out only if it follows from the others.
 */
import type { Params, Words } from '#content/locales/words.ts'
import type { LowestService, ServiceFigures } from '#model/service.ts'

type ServiceWords = Pick<Words, 'say' | 'sentencesOf' | 'number'>
/** `present` is for a simulated future. */
type Tense = 'present' | 'past'

/** The instances of one launch start up to this far apart. */
const SAME_LAUNCH_MS = 1000

/**
 * A clause that begins with the app's name, and has no full stop. Null if the app had no shortfall. `goesOn`: the
 * trouble continues after the period, so its end is always stated.
 */
export function serviceClause(
  words: ServiceWords,
  app: string,
  summary: ServiceFigures,
  tense: Tense = 'present',
  goesOn = false,
): string | null {
  const { lowest, firstFallMs, falls, shortMs, toMs, serving, finalWanted } = summary
  const endsShort = serving < finalWanted
  if (!lowest || firstFallMs === null) return null
  const texts = words.sentencesOf('service')
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const duration = (ms: number): string => seconds(Math.max(100, ms))
  const say = (part: 'down' | 'drops' | 'has' | 'stillDown', params: Params) =>
    words.say(texts[`service.${tense}.${part}`], params)

  const fall = say(lowest.serving === 0 ? 'down' : 'drops', {
    count: lowest.serving,
    wanted: lowest.wanted,
    at: seconds(lowest.firstMs),
  })
  const extent = { fall, count: lowest.times, s: duration(lowest.totalMs) }
  const staysLowest = lastsToEnd(lowest, toMs) && endsShort && serving === lowest.serving
  const parts = [staysLowest ? fall : words.say(texts['service.extent'], extent)]

  const fallsEarlier = lowest.firstMs - firstFallMs >= SAME_LAUNCH_MS
  const isLonger = shortMs - lowest.totalMs >= SAME_LAUNCH_MS
  const lastsFromLowest = falls === 1 && endsShort && !fallsEarlier
  if (falls > lowest.times || (isLonger && !lastsFromLowest)) {
    const degraded = words.say(texts[`service.${tense}.degraded`], { count: falls, s: duration(shortMs) })
    parts.push(fallsEarlier ? words.say(texts['service.from'], { degraded, at: seconds(firstFallMs) }) : degraded)
  }

  // Totals of several falls mean nothing without the end of the period.
  if (goesOn || endsShort || falls > 1 || lowest.times > 1) {
    const end = { count: serving, wanted: finalWanted, at: seconds(toMs) }
    parts.push(say(serving === 0 && staysLowest ? 'stillDown' : 'has', end))
  }
  const [first = '', second = '', third = ''] = parts
  return words.say(texts[`service.parts.${parts.length as 1 | 2 | 3}`], { app, first, second, third })
}

function lastsToEnd({ firstMs, times, totalMs }: LowestService, toMs: number): boolean {
  return times === 1 && firstMs + totalMs >= toMs
}
