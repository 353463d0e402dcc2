/** Describes what will happen to a waiting app if nobody acts. `Next` is found by running the simulation further. */
import { type Next, type NextEvent, SAME_EVENT_MS } from '#model/next.ts'
import { isRollingBack, oldServingCount } from '#model/headcount.ts'
import type { Course, Forecast, Remedies } from '#model/fixes.ts'
import { hasLeftovers, isAsWanted } from '#model/service.ts'
import type { InstanceFindings } from '#facts/why/instanceFindings.ts'
import { type NamingFormats, whyText } from './whyText.ts'
import { withoutForgottenTasks } from './censusText.ts'
import { remainsClauses, resultText, resultTimeMs } from './finalServiceText.ts'
import { joinClauses } from './fixText.ts'
import { harmClauses } from './harmText.ts'
import { frameworkName } from './names.ts'
import { nonEmptyTexts } from './phrases.ts'

/** When the scheduler stops waiting if nobody acts. It may have given up instances that still serve. */
const schedulerDoneMs = ({ upgradeEndsAtMs, recoversAtMs }: Forecast) => upgradeEndsAtMs ?? recoversAtMs

/** Whether the wanted instances, and no others, are known to serve in the end if nobody acts. */
export const endsByItself = (forecast: Forecast): boolean =>
  schedulerDoneMs(forecast) !== undefined && (!forecast.finalService || isAsWanted(forecast.finalService))

/** What the unchanged scenario brings beyond the forecast of `nextText`. Null if nothing. */
export function withoutFixText(words: NamingFormats, remedies: Remedies, now: InstanceFindings): string | null {
  const sentences = [launchAnywayText(words, remedies, now), laterActionsText(words, remedies, now)]
  if (remedies.followedUntilMs !== undefined) {
    const at = words.number(remedies.followedUntilMs / 1000, 1)
    sentences.push(words.say(words.sentencesOf('fixes').followedUntil, { at }))
  }
  return sentences.filter((text) => text !== null).join(words.gap) || null
}

function laterActionsText(words: NamingFormats, remedies: Remedies, now: InstanceFindings): string | null {
  const { scaledDown, laterHarms } = remedies
  const texts = words.sentencesOf('fixes')
  const clauses = [...harmClauses(words, laterHarms)]
  if (scaledDown) {
    const { finalService, waitEndsAtMs: doneMs } = scaledDown
    clauses.push(resultText(words, { finalService, doneMs }, now), ...remainsClauses(words, finalService))
  }
  return clauses.length > 0 ? words.say(texts.laterActions, { result: joinClauses(words, clauses) }) : null
}

/** Says when the wait gets better without any fix. Null if it does not, if later actions come first, or if `nextText` says it. */
function launchAnywayText(words: NamingFormats, remedies: Remedies, now: InstanceFindings): string | null {
  const { launchesAnywayAtMs: atMs, observedAnyway, followsActions } = remedies
  const texts = words.sentencesOf('fixes')
  if (atMs === null || followsActions || keepsFailing(remedies) || remedies.course) return null
  if (remedies.tasksAtOnce !== undefined) return null // The first rise of a moving queue cannot be compared with a fix's peak.
  const told = toldChange(remedies)
  if (told && Math.abs(atMs - told.atMs) <= SAME_EVENT_MS) return null
  if (!observedAnyway && !now.census.isBatch) return null // Nothing shows what serves after such a wait.
  const result = resultText(words, { observed: observedAnyway, doneMs: observedAnyway?.atMs ?? atMs }, now)
  const isAssumptionNew = observedAnyway?.assumesKeptPull && !remedies.assumesKeptPull
  return words.say(texts.anyway, { result }) + (isAssumptionNew ? words.gap + words.say(texts.keptPull, {}) : '')
}

/** False if the search ended before it had a result. */
export const hasForecast = ({ next, tasksAtOnce, harms }: Forecast): boolean =>
  next !== undefined || tasksAtOnce !== undefined || harms !== undefined

const loopOf = ({ next, endlessLoop, course }: Forecast) => next?.loop ?? endlessLoop ?? course?.loop

/** Whether the sentence about lost service says that the app keeps failing. */
const hasEndlessHarm = ({ harms = [] }: Forecast): boolean => harms.some(({ loopFromMs }) => loopFromMs !== undefined)

const keepsFailing = (forecast: Forecast): boolean => loopOf(forecast) !== undefined || hasEndlessHarm(forecast)

/** That a crash loop goes down again is no news, but that it takes the old version with it is. */
export const foreseesNewHarm = (forecast: Forecast, now: InstanceFindings): boolean =>
  hasLeftovers(forecast.finalService) ||
  (forecast.harms !== undefined && (!keepsFailing(forecast) || oldServingCount(now.census) > 0))

/** The end of the scheduler's wait, or else the last rise, or else the next change. */
function lastChange(forecast: Forecast): Next | null {
  const { next, course, tasksAtOnce } = forecast
  if (!next || tasksAtOnce !== undefined || next.loop || course?.loop) return null
  const atMs = schedulerDoneMs(forecast)
  const { wanted } = course ?? next
  if (atMs !== undefined) return { ...next, atMs, outcome: 'ends', why: null, running: wanted, wanted }
  return course?.rise ? { ...next, ...course.rise, outcome: 'more' } : next
}

/** The change that is worth waiting for, at the time that the forecast states. Null if there is none. */
export function toldChange(forecast: Forecast): Next | null {
  const { finalService } = forecast
  const last = lastChange(forecast)
  if (!last || last.outcome === 'cause') return last
  const changesNothing = finalService?.fromMs === null && !isAsWanted(finalService)
  return changesNothing ? null : { ...last, atMs: resultTimeMs({ finalService, doneMs: last.atMs }) }
}

/**
 * The final state, and the harm on the way. Empty if all instances simply go on serving, and for an outside scheduler.
 * `now` has the counts at the question. With `app`, a plain count names it.
 */
export function nextText(words: NamingFormats, forecast: Forecast, now: InstanceFindings, app?: string): string {
  if (now.census.outside) return ''
  const { course, next } = forecast
  const texts = words.sentencesOf('fixes')
  const framework = next?.scheduler ?? ''
  const remaining = course?.isWaiting && schedulerDoneMs(forecast) === undefined && !loopOf(forecast) ? course : null
  const end = endText(words, forecast, remaining, now, app)
  const harms = harmClauses(words, forecast.harms)
  const isKnown = forecast.tasksAtOnce === undefined && (remaining?.minutes !== 0 || remaining.rise)
  const cause = isKnown && !forecast.abandonsRest && remaining?.newCause
  return [
    end,
    harms.length > 0 && words.say(texts[end ? 'harm.sentence' : 'next'], { result: joinClauses(words, harms) }),
    cause && words.say(texts['course.endCause'], { cause: whyText(words, cause.why, cause.facts, cause.scheduler) }),
    !loopOf(forecast) && forecast.assumesKeptPull && words.say(texts.keptPull, {}),
    forecast.abandonsRest && words.say(texts.abandonsRest, { framework: frameworkName(framework) }),
  ]
    .filter(Boolean)
    .join(words.gap)
}

/** `remaining`: the final state, if the wait does not end. */
function endText(
  words: NamingFormats,
  forecast: Forecast,
  remaining: Course | null,
  now: InstanceFindings,
  app?: string,
) {
  const { tasksAtOnce, course } = forecast
  if (tasksAtOnce !== undefined) return movingQueueText(words, tasksAtOnce, course, now)
  const loop = loopOf(forecast)
  const isKilled = ['health', 'memory', 'overdue'].includes(loop?.kind ?? '')
  if (loop && hasEndlessHarm(forecast)) return ''
  const ownEnd = loop?.kind === 'finished' ? 'loop.finishes' : 'loop.fails'
  if (loop) return words.say(words.sentencesOf('fixes')[isKilled ? 'loop.killed' : ownEnd], {})
  if (!remaining || remaining.rise) return progressText(words, forecast, now, app)
  return remaining.minutes === 0 ? '' : stalledText(words, remaining, now, forecast) // The budget may end too soon to know.
}

/** A fix states its peak, so waiting does too, if that is above the present pace. */
function movingQueueText(
  words: NamingFormats,
  count: number,
  course: Course | undefined,
  now: InstanceFindings,
): string {
  const texts = words.sentencesOf('fixes')
  const { rise, queueEmptyAtMs, lostTasks } = course ?? {}
  const clauses = nonEmptyTexts([
    rise && rise.running > count && resultText(words, { observed: rise, doneMs: rise.atMs }, now),
    queueEmptyAtMs !== undefined && words.say(texts.queueEmpty, { at: words.number(queueEmptyAtMs / 1000, 1) }),
    lostTasks && words.say(texts.tasksLost, { count: lostTasks.count, at: words.number(lostTasks.atMs / 1000, 1) }),
  ])
  const pace = words.say(texts.queueMoves, { count })
  return clauses.length > 0 ? pace + words.gap + words.say(texts.next, { result: joinClauses(words, clauses) }) : pace
}

/** For a wait that neither ends nor gets more instances. */
function stalledText(words: NamingFormats, course: Course, now: InstanceFindings, forecast: Forecast): string {
  const { harms, finalService } = forecast
  const { serving, wanted, newCause, minutes, lostTasks } = course
  const texts = words.sentencesOf('fixes')
  // The clause about a harm states the final count.
  if (harms?.some(({ periods }) => periods.at(-1)?.toMs === null)) return ''
  if (lostTasks) {
    const result = words.say(texts.tasksLost, { count: lostTasks.count, at: words.number(lostTasks.atMs / 1000, 1) })
    return words.say(texts.next, { result })
  }
  const isSame = serving === now.instances.serving
  const own = withoutForgottenTasks({ ...now.census, serving, wanted, framework: null }).serving
  const isFullyServing = serving > 0 && own - oldServingCount(now.census) >= wanted
  if (finalService && (isFullyServing || !isSame || finalService.serving !== serving)) {
    const isNews = finalService.serving !== now.instances.serving || newCause || hasLeftovers(finalService)
    const result = resultText(words, { finalService, doneMs: finalService.fromMs ?? course.atMs }, now)
    return isNews ? words.say(texts.next, { result: withRemains(words, result, forecast) }) : ''
  }
  if (isFullyServing && !newCause) return ''
  return words.say(texts[minutes < 60 ? 'next.nothingFor' : 'next.nothing'], { count: minutes })
}

const withRemains = (words: NamingFormats, result: string, { finalService }: Forecast): string =>
  joinClauses(words, [result, ...remainsClauses(words, finalService)])

function outcomeText(
  words: NamingFormats,
  forecast: Forecast,
  last: Next,
  now: InstanceFindings,
  app?: string,
): string {
  const texts = words.sentencesOf('fixes')
  const { outcome, lostTasks, running, wanted, atMs: doneMs } = last
  const { finalService } = forecast
  const at = words.number(resultTimeMs({ finalService, doneMs }) / 1000, 1)
  if (lostTasks) return words.say(texts.tasksLost, { count: lostTasks, at })
  const isRollback = isRollingBack(now.census)
  if (forecast.upgradeEndsAtMs !== undefined && endsByItself(forecast))
    return words.say(isRollback ? texts.rollbackEnds : texts.upgradeEnds, { at })
  const hasRisen = running > now.instances.running || (outcome === 'retries' && running < wanted)
  const observed = hasRisen ? { ...last, ...(app && { app }) } : undefined
  return withRemains(words, resultText(words, { finalService, observed, doneMs, isRollback }, now), forecast)
}

/** Any launch has a download and checks, and any queue a task that ends. The cause names the unreachable agents. */
const UNNAMED_EVENTS = ['other', 'downloadEnds', 'checkPasses', 'taskEnds', 'markedUnreachable'] as const

const isNamed = (event: NextEvent): event is Exclude<NextEvent, (typeof UNNAMED_EVENTS)[number]> =>
  UNNAMED_EVENTS.every((unnamed) => unnamed !== event)

/** Names an event only if it leads straight to the final state. */
function progressText(words: NamingFormats, forecast: Forecast, now: InstanceFindings, app?: string): string {
  const { next, course } = forecast
  const last = lastChange(forecast)
  if (!next || !last || last.outcome === 'cause') return ''
  const texts = words.sentencesOf('fixes')
  const peak = now.census.isBatch && course?.rise
  // The count at the end of a queue is only that of its last tasks.
  if (peak && peak.atMs < last.atMs) {
    const one = resultText(words, { observed: peak, doneMs: peak.atMs }, now)
    const other = resultText(words, { doneMs: last.atMs }, now)
    return words.say(texts.next, { result: words.say(texts.clauses, { one, other }) })
  }
  const result = outcomeText(words, forecast, last, now, app)
  const isDirect = Math.abs((toldChange(forecast)?.atMs ?? Infinity) - next.atMs) <= SAME_EVENT_MS
  if (!isNamed(next.event) || !isDirect) return words.say(texts.next, { result })
  const event = words.say(texts[`event.${next.event}`], { framework: frameworkName(next.scheduler ?? '') })
  return words.say(texts['next.event'], { event, result })
}
