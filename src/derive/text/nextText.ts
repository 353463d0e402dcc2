/** Describes what will happen to a waiting app if nobody acts. `Next` is found by running the simulation further. */
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import type { Findings } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import { type NamingFormats, whyText } from './whyText.ts'
import { frameworkName } from './names.ts'

type Forecast = Pick<Remedies, 'next' | 'endlessLoop' | 'tasksAtOnce'>

/** Says when the wait gets better without any fix. Null if it does not, or if `nextText` names that time already. */
export function withoutFixText(
  words: NamingFormats,
  remedies: Remedies,
  { running, wanted }: Findings['instances'],
): string | null {
  const { launchesAnywayAtMs: atMs, followsActions, next, scaledDown } = remedies
  const texts = words.sentencesOf('fixes')
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  if (scaledDown)
    return words.say(texts.scaledDown, { wanted: scaledDown.wanted, at: seconds(scaledDown.waitEndsAtMs) })
  if (atMs === null || (next && Math.abs(atMs - next.atMs) <= SAME_EVENT_MS)) return null
  const progress = running === 0 ? texts.first : texts.runs
  const result = words.say(running < wanted ? progress : texts.waitEnds, { at: seconds(atMs) })
  return words.say(followsActions ? texts['anyway.actions'] : texts.anyway, { result })
}

/** False if the search ended before it had a result. */
export const hasForecast = ({ next, tasksAtOnce }: Forecast): boolean => next !== undefined || tasksAtOnce !== undefined

/** The change whose time `nextText` names, or null. */
export function toldChange({ next, tasksAtOnce }: Forecast): Next | null {
  return next && tasksAtOnce === undefined && !isPassingPhase(next) ? next : null
}

/** Whether the change is only a phase of a loop that has gone round before it. Its time is then not worth telling. */
function isPassingPhase({ loop, outcome, wanted }: Next): boolean {
  return loop !== undefined && outcome === 'cause' && loop.failures > wanted
}

export function nextText(words: NamingFormats, { next, endlessLoop, tasksAtOnce }: Forecast): string {
  const texts = words.sentencesOf('fixes')
  if (tasksAtOnce !== undefined) return words.say(texts.queueMoves, { count: tasksAtOnce })
  const loop = next?.loop ?? endlessLoop
  if (!loop) return next ? changeText(words, next) : words.say(texts['next.nothing'], {})
  const ending = ['health', 'memory', 'overdue'].includes(loop.kind) ? 'killed' : 'fails'
  if (!next || isPassingPhase(next)) return words.say(texts[`loop.${ending}`], {})
  return [changeText(words, next), words.say(texts[`loop.${ending}.then`], {})].join(words.gap)
}

function changeText(words: NamingFormats, next: Next): string {
  const texts = words.sentencesOf('fixes')
  const { why, facts, event, outcome, scheduler, running, wanted } = next
  const framework = scheduler ?? ''
  const params = {
    framework: frameworkName(framework),
    at: words.number(next.atMs / 1000, 1),
    eventAt: words.number(next.eventAtMs / 1000, 1),
    running,
    wanted,
  }
  const say = (key: keyof typeof texts, more = {}): string => words.say(texts[key], { ...params, ...more })
  // The outcome 'cause' means that the app goes on waiting, but for another cause.
  const tellsCause = why !== null && (outcome === 'cause' || next.hasNewCause)
  const newCause = tellsCause
    ? [...(next.hasNewCause ? [say('next.rest')] : []), whyText(words, why, facts, framework)]
    : []
  // Any launch has a download, and any queue a task that ends, so these events explain nothing.
  if (event === 'other' || event === 'downloadEnds' || event === 'taskEnds')
    return [say(`next.${outcome}.alone`), ...newCause].join(words.gap)
  // "If nobody acts, EVENT at 8 s.", then "That ends the wait." or, if it is later, "At 9 s the wait is over."
  const result = say(params.at === params.eventAt ? `next.${outcome}.then` : `next.${outcome}`)
  return [say('next.event', { event: say(`event.${event}`) }), result, ...newCause].join(words.gap)
}
