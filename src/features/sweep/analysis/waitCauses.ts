/** Says why the apps in a predicate's `waits(…)` have waited, so that a smaller scenario can keep the causes. */
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import type { Wait } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stretchesSince } from '#facts/waits/waits.ts'
import { callsIn } from '#features/sweep/model/grammar.ts'
import { readPredicate } from '#features/sweep/model/measures.ts'
import { namesApp } from './waits.ts'

/** Waiting for the next allocation round has the same code as having no agent at all. */
const nameOf = ({ why, facts }: Wait): string => (why === 'NoOffers' && !facts.agent ? 'NoAgents' : String(why))

/** An entry for each named app and each of its causes up to the moment, such as `/web Pulling`. */
export function waitCauses(moment: TraceMoment, find: string): ReadonlySet<string> {
  const predicate = readPredicate(find)
  const calls = predicate.ok ? callsIn(predicate.value).filter(({ name }) => name === 'waits') : []
  if (calls.length === 0) return new Set()
  const apps = workloadsUntil(historyOf(moment), moment.ordinal).filter((app) =>
    calls.some(({ words }) => namesApp(words, app.framework, app.id)),
  )
  return new Set(apps.flatMap((app) => stretchesSince(moment, app, 0).map(({ step }) => `${app.id} ${nameOf(step)}`)))
}
