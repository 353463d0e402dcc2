/**
 * States the result of a forecast or a fix from the instances that really serve in its replay:
 *
 *     all 3 are running within a second
 *     4 instances are serving instead of 2 at 110.4 s; 2 old instances keep serving on agent-1, which …
 */
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { InstanceFindings } from '#facts/why/instanceFindings.ts'
import type { Observation } from '#model/fixes.ts'
import { oldServingCount } from '#model/headcount.ts'
import { SAME_EVENT_MS } from '#model/next.ts'
import { type FinalService, isAsWanted } from '#model/service.ts'
import { agentsText } from './factText.ts'
import type { NamingFormats } from './whyText.ts'

export interface ReplayResult {
  /** Absent for batch tasks, which are meant to end. */
  readonly finalService?: FinalService | undefined
  /** The last rise of the scheduler's count, if any. */
  readonly observed?: Observation | undefined
  /** When the scheduler is done. */
  readonly doneMs: number
  /** If set, times are given as durations from this one. */
  readonly sinceMs?: number | undefined
  /** A rollback returns to an old definition, so its instances are not called new. */
  readonly isRollback?: boolean
}

function say(words: NamingFormats, key: keyof TextsOf<'fixes'>, params: Params): string {
  return words.say(words.sentencesOf('fixes')[key], params)
}

function whenText(words: NamingFormats, atMs: number, sinceMs: number | undefined): string {
  if (sinceMs === undefined) return say(words, 'when.at', { at: words.number(atMs / 1000, 1) })
  return say(words, 'when.within', { count: Math.max(1, Math.ceil((atMs - sinceMs) / 1000)) })
}

/** An end needs the scheduler too. Any other result has the time of its instances, unless the two nearly agree. */
export function resultTimeMs({ finalService, doneMs }: ReplayResult): number {
  if (!finalService || finalService.fromMs === null) return doneMs
  const { fromMs } = finalService
  return isAsWanted(finalService) || doneMs - fromMs <= SAME_EVENT_MS ? Math.max(fromMs, doneMs) : fromMs
}

function countText(words: NamingFormats, observed: Observation, when: string, isNew: boolean, state?: 'serving') {
  const { running: count, wanted, check, name, app = '' } = observed
  const params = {
    when,
    count,
    wanted,
    app: name ?? app,
    state: say(words, `state.${state ?? check ?? 'running'}`, {}),
  }
  if (isNew) return say(words, count === wanted ? 'runs.allNew' : 'runs.new', params)
  if (app) return say(words, 'runs.app', params)
  return say(words, count === wanted && count > 2 ? 'runs.all' : 'runs', params)
}

/** States only the scheduler's count. */
function observationText(words: NamingFormats, { observed }: ReplayResult, when: string, now: InstanceFindings) {
  if (!observed) return say(words, 'waitEnds', { when })
  const hasCutOff = now.census.groups.some(({ kind }) => kind === 'cutOff')
  // A queue's wanted number shrinks as its tasks finish or are written off.
  if (now.census.isBatch && (hasCutOff || observed.wanted < now.instances.wanted))
    return say(words, hasCutOff ? 'runs.tasks.reachable' : 'runs.tasks', { when, count: observed.running })
  return countText(words, observed, when, oldServingCount(now.census) > 0)
}

/** `now` has the counts at the question. The service's `remains` are left to `remainsClauses`. */
export function resultText(words: NamingFormats, result: ReplayResult, now: InstanceFindings): string {
  const { finalService: service, observed, sinceMs, isRollback } = result
  const atMs = resultTimeMs(result)
  const when = whenText(words, atMs, sinceMs)
  if (!service) return observationText(words, result, when, now)
  // The clauses about lost service and missing instances say what is left after a rise that is passing or partial.
  if (observed && (service.serving < observed.running || (isAsWanted(service) && observed.running < service.wanted)))
    return observationText(words, result, whenText(words, observed.atMs, sinceMs), now)
  const { fromMs, serving, wanted, remains } = service
  const counts = { count: serving, wanted, when }
  if (wanted === 0 && serving === 0) return say(words, fromMs === null ? 'waitEnds' : 'final.gone', counts)
  const stopsLater = remains.every(({ untilMs }) => untilMs !== undefined)
  if (wanted === 0) return say(words, stopsLater ? 'final.notGone.yet' : 'final.notGone', counts)
  if (serving > wanted) return say(words, fromMs === null ? 'final.surplus.same' : 'final.surplus', counts)
  if (fromMs === null && !isAsWanted(service)) return say(words, 'final.same', counts)
  const hasCutOff = now.census.groups.some(({ kind }) => kind === 'cutOff')
  if (fromMs === null) return say(words, hasCutOff ? 'final.reached' : 'waitEnds', counts)

  const old = remains.find(({ kind }) => kind === 'old')?.count ?? 0
  const isNew = old + oldServingCount(now.census) > 0 && serving > old && !isRollback
  const hasLostSurplus = service.followsSurplus && isAsWanted(service)
  if (hasLostSurplus && !observed) return say(words, 'final.only', counts)
  // The wanted instances may be up long before the others stop.
  if (hasLostSurplus && observed && atMs - observed.atMs > SAME_EVENT_MS) {
    const rise = countText(words, observed, whenText(words, observed.atMs, sinceMs), isNew)
    return say(words, 'final.othersStop', { rise, when })
  }
  const count = { ...observed, atMs, wanted, running: isNew ? serving - old : serving }
  const isReported = observed?.running === count.running && observed.atMs <= atMs
  return countText(words, count, when, isNew, isReported ? undefined : 'serving')
}

const whereText = (words: NamingFormats, agents: readonly string[]): string =>
  say(words, 'remains.where', { agents: agentsText(words, agents) })

function withEnd(words: NamingFormats, clause: string, untilMs: number | undefined): string {
  return untilMs === undefined ? clause : say(words, 'remains.until', { clause, at: words.number(untilMs / 1000, 1) })
}

/** Says which instances serve on that are not as wanted. */
export function remainsClauses(words: NamingFormats, service: FinalService | undefined): readonly string[] {
  if (!service) return []
  const { remains, stoppedAtMs } = service
  const surplus = remains.find(({ kind }) => kind === 'surplus')
  const cutOff = remains.find(({ kind }) => kind === 'cutOff')
  // Which of several cut-off instances are the surplus ones is arbitrary, so they share a clause.
  const isShared = surplus?.cutOffOn && cutOff?.cutOffOn && remains.length === 2 && stoppedAtMs === undefined
  if (isShared && surplus.untilMs === undefined && cutOff.untilMs === undefined) {
    const count = surplus.count + cutOff.count
    const instances = say(words, 'remains.tooMany', { count, surplus: surplus.count })
    return [
      say(words, 'remains', { instances, count, where: whereText(words, [...surplus.cutOffOn, ...cutOff.cutOffOn]) }),
    ]
  }
  return remains.map(({ kind, count, cutOffOn, untilMs }) => {
    const where = cutOffOn ? whereText(words, cutOffOn) : ''
    const instances = say(words, `remains.${kind}`, { count })
    const key = kind === 'cutOff' ? 'remains.stays' : 'remains'
    if (stoppedAtMs === undefined) return withEnd(words, say(words, key, { instances, count, where }), untilMs)
    return say(words, 'remains.stopped', { instances, count, at: words.number(stoppedAtMs / 1000, 1) })
  })
}
