/** Describes what will happen to a waiting app if nobody acts. `Next` is found by running the simulation further. */
import { type Next, type NextEvent, SAME_EVENT_MS } from '#model/next.ts'
import { isRollingBack, oldServingCount } from '#model/headcount.ts'
import type { Course, Forecast, Remedies } from '#model/fixes.ts'
import type { InstanceFindings } from '#facts/why/instanceFindings.ts'
import { type NamingFormats, whyText } from './whyText.ts'
import { withoutForgottenTasks } from './censusText.ts'
import { joinClauses, resultText } from './fixText.ts'
import { harmClauses } from './harmText.ts'
import { frameworkName } from './names.ts'
import { nonEmptyTexts } from './phrases.ts'

/** Whether the whole wait is known to end if nobody acts. */
export const endsByItself = ({ upgradeEndsAtMs, recoversAtMs }: Forecast): boolean =>
  (upgradeEndsAtMs ?? recoversAtMs) !== undefined

/** What the unchanged scenario brings beyond the forecast of `nextText`. Null if nothing. */
export function withoutFixText(words: NamingFormats, remedies: Remedies, now: InstanceFindings): string | null {
  const sentences = [launchAnywayText(words, remedies, now), laterActionsText(words, remedies)]
  if (remedies.followedUntilMs !== undefined) {
    const at = words.number(remedies.followedUntilMs / 1000, 1)
    sentences.push(words.say(words.sentencesOf('fixes').followedUntil, { at }))
  }
  return sentences.filter((text) => text !== null).join(words.gap) || null
}

function laterActionsText(words: NamingFormats, remedies: Remedies): string | null {
  const { scaledDown, laterHarms } = remedies
  const texts = words.sentencesOf('fixes')
  const clauses = [...harmClauses(words, laterHarms)]
  if (scaledDown)
    clauses.push(
      words.say(texts.scaledDown, { wanted: scaledDown.wanted, at: words.number(scaledDown.waitEndsAtMs / 1000, 1) }),
    )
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
  const result = resultText(words, observedAnyway, atMs, now)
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
  forecast.harms !== undefined && (!keepsFailing(forecast) || oldServingCount(now.census) > 0)

/** The change that is worth waiting for, or null: the end of the whole wait, or else the last rise, or else the next. */
export function toldChange({ next, course, tasksAtOnce, upgradeEndsAtMs, recoversAtMs }: Forecast): Next | null {
  if (!next || tasksAtOnce !== undefined || next.loop || course?.loop) return null
  const atMs = upgradeEndsAtMs ?? recoversAtMs
  const { wanted } = course ?? next
  if (atMs !== undefined) return { ...next, atMs, outcome: 'ends', why: null, running: wanted, wanted }
  return course?.rise ? { ...next, ...course.rise, outcome: 'more' } : next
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
  const remaining = course?.isWaiting && !endsByItself(forecast) && !loopOf(forecast) ? course : null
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
  return remaining.minutes === 0 ? '' : stalledText(words, remaining, now, forecast.harms) // The budget may end too soon to know.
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
    rise && rise.running > count && resultText(words, rise, rise.atMs, now),
    queueEmptyAtMs !== undefined && words.say(texts.queueEmpty, { at: words.number(queueEmptyAtMs / 1000, 1) }),
    lostTasks && words.say(texts.tasksLost, { count: lostTasks.count, at: words.number(lostTasks.atMs / 1000, 1) }),
  ])
  const pace = words.say(texts.queueMoves, { count })
  return clauses.length > 0 ? pace + words.gap + words.say(texts.next, { result: joinClauses(words, clauses) }) : pace
}

/** For a wait that neither ends nor gets more instances. */
function stalledText(words: NamingFormats, course: Course, now: InstanceFindings, harms: Forecast['harms']): string {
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
  if (!now.census.isBatch && (isFullyServing || !isSame))
    return isSame && !newCause ? '' : words.say(texts['course.end'], { count: serving })
  if (isFullyServing && !newCause) return ''
  return words.say(texts[minutes < 60 ? 'next.nothingFor' : 'next.nothing'], { count: minutes })
}

function outcomeText(words: NamingFormats, next: Next, now: InstanceFindings, app?: string): string {
  const texts = words.sentencesOf('fixes')
  const { outcome, lostTasks, running, wanted, atMs } = next
  const at = words.number(atMs / 1000, 1)
  if (lostTasks) return words.say(texts.tasksLost, { count: lostTasks, at })
  const hasRisen = running > now.instances.running || (outcome === 'retries' && running < wanted)
  return resultText(words, hasRisen ? { ...next, ...(app && { app }) } : undefined, atMs, now)
}

/** Any launch has a download and checks, and any queue a task that ends. The cause names the unreachable agents. */
const UNNAMED_EVENTS = ['other', 'downloadEnds', 'checkPasses', 'taskEnds', 'markedUnreachable'] as const

const isNamed = (event: NextEvent): event is Exclude<NextEvent, (typeof UNNAMED_EVENTS)[number]> =>
  UNNAMED_EVENTS.every((unnamed) => unnamed !== event)

/** Names an event only if it leads straight to the final state. */
function progressText(words: NamingFormats, forecast: Forecast, now: InstanceFindings, app?: string): string {
  const { next, course, upgradeEndsAtMs } = forecast
  const last = toldChange(forecast)
  if (!next || !last || last.outcome === 'cause') return ''
  const texts = words.sentencesOf('fixes')
  const peak = now.census.isBatch && course?.rise
  // The count at the end of a queue is only that of its last tasks.
  if (peak && peak.atMs < last.atMs) {
    const [one = '', other = ''] = [peak, undefined].map((observed) => resultText(words, observed, last.atMs, now))
    return words.say(texts.next, { result: words.say(texts.clauses, { one, other }) })
  }
  const result =
    upgradeEndsAtMs === undefined
      ? outcomeText(words, last, now, app)
      : words.say(isRollingBack(now.census) ? texts.rollbackEnds : texts.upgradeEnds, {
          at: words.number(upgradeEndsAtMs / 1000, 1),
        })
  if (!isNamed(next.event) || last.atMs > next.atMs + SAME_EVENT_MS) return words.say(texts.next, { result })
  const event = words.say(texts[`event.${next.event}`], { framework: frameworkName(next.scheduler ?? '') })
  return words.say(texts['next.event'], { event, result })
}
