/** Words what apps lose in a simulated future, for forecasts, the scenario's later actions and fixes. */
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Harm } from '#model/fixes.ts'
import { compareService } from '#facts/history/serviceDifference.ts'
import { serviceClause } from './serviceText.ts'
import type { NamingFormats } from './whyText.ts'

/** Further apps are only named. */
const MAX_APPS = 3

const nameOf = ({ name, app }: Harm): string => name ?? app

/** Lost data is worst, then a displaced app, then the worse service. */
function worstFirst(a: Harm, b: Harm): number {
  const rank = ({ losesVolume, displaced }: Harm): number => 2 * Number(losesVolume) + Number(displaced !== undefined)
  return rank(b) - rank(a) || (a.service && b.service ? compareService(b.service, a.service) : 0)
}

/** The first clause begins with the name of an app, so it can begin a sentence. */
export function harmClauses(words: NamingFormats, harms: readonly Harm[] = []): readonly string[] {
  const say = (key: keyof TextsOf<'fixes'>, params: Params) => words.say(words.sentencesOf('fixes')[key], params)
  const sorted = harms.toSorted(worstFirst)
  const clauses: (string | null)[] = []
  for (const harm of sorted.slice(0, MAX_APPS)) {
    const { periods, fewest, displaced, losesVolume } = harm
    const app = nameOf(harm)
    clauses.push(serviceClause(words, app, periods, harm))
    if (fewest?.isLaunchTimeout) clauses.push(say('harm.timesOut', { at: words.number(fewest.fromMs / 1000, 1) }))
    if (displaced)
      clauses.push(say('harm.displaced', { app, count: displaced.serving, otherwise: displaced.otherwise }))
    if (losesVolume) clauses.push(say('harm.volume', { app }))
  }
  const others = sorted.slice(MAX_APPS).map(nameOf)
  if (others.length > 0) clauses.push(say('harm.others', { count: others.length, names: words.list(others) }))
  return clauses.filter((clause) => clause !== null)
}
