/** Compares the counts and ends in a sentence with the processes that serve in a new run, then and five minutes later. */
import { reallyServes } from '#facts/history/service.ts'
import { historyOf } from '#facts/history/history.ts'
import { oneTaskPerInstance } from '#facts/history/census.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { explain, pendingWorkloadOf } from '#facts/why/explain.ts'
import type { Explanation } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { FOLLOW_MS, runUntil } from './lastingFixes.fixture.ts'

/** Sentences round to a tenth of a second. */
export const ROUNDING_MS = 50

const END = /finishes|wait ends|no instance is left|only the (?:\d+ )?wanted|can reach all|others have stopped/
const COUNT =
  /(\d+) of \d+ (?:new instances )?(?:is|are|keeps?) |(?:all|the) (\d+) (?:new |wanted )?(?:instances )?are |(\d+) instances (?:are serving )?instead/
const LOSS = /is down|has only|as few as|again and again/

/** Whether a clause states the result of a forecast or a fix, rather than a harm or a cause. */
export const isResult = (clause: string): boolean =>
  END.test(clause) || COUNT.test(clause) || /the new instance is|keeps? serving|stop completely/.test(clause)

function servingAt(moment: TraceMoment, asked: Explanation) {
  const app = historyOf(moment).workload('app' in asked ? asked.app : '', asked.scheduler ?? undefined)
  const newest = stepAt(app.versions, moment.ordinal)?.number ?? 1
  const tasks = oneTaskPerInstance(app.tasks.filter((task) => reallyServes(task, moment.ordinal)))
  const old = tasks.filter(({ version }) => newest > 1 && version < newest).length
  const { wanted, running } = explain(moment, asked).instances
  return { serving: tasks.length, old, surplus: Math.max(0, tasks.length - old - wanted), wanted, running }
}

function schedulerStateAt(moment: TraceMoment, asked: Explanation) {
  return [explain(moment, asked).waiting, pendingWorkloadOf(moment, asked)?.appState?.deployments.length]
}

/** `text` is the whole forecast or fix, and `fromMs` the time from which it applies. */
export function servesAsStated(text: string, document: ScenarioDocument, asked: Explanation, fromMs: number): boolean {
  const result = text.split(/; |(?<=\.) /).find(isResult)
  if (!result) return true
  const seconds = [...result.matchAll(/ at ([\d,.]+) s/g)].at(-1)?.[1]
  const atMs = seconds ? Math.round(Number(seconds.replace(',', '')) * 1000) : fromMs
  const laterMs = Math.max(atMs + ROUNDING_MS, asked.at) + FOLLOW_MS
  const end = runUntil(document, laterMs + 1000)
  const momentAt = (at: number): TraceMoment => ({ ...end, at, ordinal: end.trace.ordinalAt(at) })
  const stateAt = (at: number) =>
    JSON.stringify([servingAt(momentAt(at), asked), schedulerStateAt(momentAt(at), asked)])
  if (seconds && stateAt(atMs - ROUNDING_MS - 1) === stateAt(atMs + ROUNDING_MS)) return false

  const count = /the new instance is/.test(result) ? '1' : COUNT.exec(result)?.slice(1).find(Boolean)
  const hasCount = ({ serving, old, wanted }: ReturnType<typeof servingAt>): boolean => {
    if (END.test(result) && (serving !== wanted || old > 0)) return false
    const counted = /new instance/.test(result) ? serving - old : serving
    return count === undefined || counted === Number(count)
  }
  const then = servingAt(momentAt(atMs + ROUNDING_MS), asked)
  const later = servingAt(momentAt(laterMs), asked)
  const stated = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? 0)
  if (later.old !== stated(/(\d+) old instances? keep/)) return false
  if (later.surplus !== stated(/(\d+) (?:surplus instances?|too many\)) keep/)) return false
  // A count need not last if the text says so, or if a BCS process is meant to exit.
  const mayFall = LOSS.test(text) || !asked.app.startsWith('/')
  if (mayFall) return hasCount(then) || then.running === Number(count)
  return hasCount(then) && hasCount(later)
}
