/** Words what apps lose in a simulated future, for forecasts, the scenario's later actions and fixes. */
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Dip, Harm } from '#model/fixes.ts'
import type { NamingFormats } from './whyText.ts'

/** Further apps are only named. */
const MAX_APPS = 3
const MAX_OUTAGES = 2

/** Each clause begins with the name of an app, so it can also begin a sentence. */
export function harmClauses(words: NamingFormats, harms: readonly Harm[] = []): readonly string[] {
  const say = (key: keyof TextsOf<'fixes'>, params: Params) => words.say(words.sentencesOf('fixes')[key], params)
  const seconds = (ms: number): string => words.number(Math.max(0.1, ms / 1000), 1)
  const dipClause = (app: string, { fromMs, toMs, serving, wanted, isLaunchTimeout }: Dip): string => {
    const params = { app, count: serving, wanted, at: seconds(fromMs), s: seconds((toMs ?? fromMs) - fromMs) }
    if (serving > 0) return say(toMs === null ? 'harm.drops' : 'harm.dips', params)
    if (toMs !== null) return say('harm.down', params)
    return say(isLaunchTimeout ? 'harm.timesOut' : 'harm.goesDown', params)
  }
  const serviceClauses = ({ app, outages, fewest, displaced }: Harm): readonly string[] => {
    if (!fewest) return []
    const at = seconds(fewest.fromMs)
    if (outages.length > MAX_OUTAGES) return [say('harm.repeats', { app, at })]
    if (outages.length > 0) return outages.map((outage) => dipClause(app, outage))
    return displaced && displaced.serving <= fewest.serving ? [] : [dipClause(app, fewest)]
  }
  const worstFirst = harms.toSorted((a, b) => severityOf(b) - severityOf(a))
  const clauses = worstFirst.slice(0, MAX_APPS).flatMap((harm) => {
    const { app, displaced, losesVolume } = harm
    return [
      ...serviceClauses(harm),
      ...(displaced ? [say('harm.displaced', { app, count: displaced.serving, otherwise: displaced.otherwise })] : []),
      ...(losesVolume ? [say('harm.volume', { app })] : []),
    ]
  })
  const others = worstFirst.slice(MAX_APPS).map(({ app }) => app)
  if (others.length > 0) clauses.push(say('harm.others', { count: others.length, names: words.list(others) }))
  return clauses
}

const severityOf = ({ losesVolume, outages }: Harm): number => (losesVolume ? 2 : Math.min(1, outages.length))
