/** Describes what will happen to a waiting app if nobody acts. `Next` is found by running the simulation further. */
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import type { Remedies } from '#model/fixes.ts'
import { type NamingFormats, whyText } from './whyText.ts'
import { frameworkName } from './names.ts'

/** When the app launches without any fix. Null if it does not, or if the text for `next` already names that time. */
export function unmentionedLaunchMs({ launchesAnywayAtMs: atMs, next }: Remedies): number | null {
  const isAlreadyNamed = atMs !== null && next && Math.abs(atMs - next.atMs) <= SAME_EVENT_MS
  return isAlreadyNamed ? null : atMs
}

/** Whether the change is only a phase of a loop that has gone round before it. Its time is then not worth telling. */
export function isPassingPhase({ loop, outcome, wanted }: Next): boolean {
  return loop !== undefined && outcome === 'cause' && loop.failures > wanted
}

export function nextText(words: NamingFormats, { next, endlessLoop }: Pick<Remedies, 'next' | 'endlessLoop'>): string {
  const texts = words.sentencesOf('fixes')
  const loop = next?.loop ?? endlessLoop
  if (!loop) return next ? changeText(words, next) : words.say(texts['next.nothing'], {})
  const ending = ['health', 'memory', 'overdue'].includes(loop.kind) ? 'killed' : 'fails'
  if (!next || isPassingPhase(next)) return words.say(texts[`loop.${ending}`], {})
  return [changeText(words, next), words.say(texts[`loop.${ending}.then`], {})].join(words.gap)
}

/** Says that the wait ends only because the scenario scales the app down; null if it does not. */
export function scaledDownText(words: NamingFormats, { scaledDown }: Remedies): string | null {
  if (!scaledDown) return null
  const { wanted, waitEndsAtMs } = scaledDown
  return words.say(words.sentencesOf('fixes').scaledDown, { wanted, at: words.number(waitEndsAtMs / 1000, 1) })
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
  const newCause = why !== null && outcome === 'cause' ? [whyText(words, why, facts, framework)] : []
  // Without a known event: "If nobody acts, the wait is over at 9 s."
  if (event === 'other') return [say(`next.${outcome}.alone`), ...newCause].join(words.gap)
  // "If nobody acts, EVENT at 8 s.", then "That ends the wait." or, if it is later, "At 9 s the wait is over."
  const result = say(params.at === params.eventAt ? `next.${outcome}.then` : `next.${outcome}`)
  return [say('next.event', { event: say(`event.${event}`) }), result, ...newCause].join(words.gap)
}
