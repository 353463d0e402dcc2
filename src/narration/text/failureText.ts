/** Sentences about the failures of an app: how often and how it failed, and what that means. */
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Failures, Findings } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { hasCheckTimedOut } from '#facts/why/failures.ts'
import type { Formats } from './whyText.ts'

type Key = keyof TextsOf<'why'>

function causeKey(words: Formats, failures: Failures): Key {
  const { kind, reason, message, wasHealthy, container } = failures
  if (failures.launchAborted) return 'failure.launchAborted'
  if (reason === 'REASON_MAX_COMPLETION_TIME_REACHED') return 'failure.timeLimit'
  if (reason === 'REASON_INVALID_OFFERS') return 'failure.offers'
  const isSignal = kind === 'exit' && message.includes('terminated with signal')
  const exactKind = isSignal ? 'signal' : kind
  const key = `failure.${wasHealthy ? 'turnedUnhealthy' : exactKind}` as const
  const forContainer = `${key}.container`
  return container && forContainer in words.sentencesOf('why') ? (forContainer as Key) : key
}

function failureCountKey({ reported, launched, count, kind }: Failures): Key {
  if (reported) return 'failures.reported' // Imported from a real Marathon; this run does not repeat it.
  // Only a batch framework has a count of launched tasks.
  if (launched === undefined) return kind === 'finished' ? 'failures.finished' : 'failures'
  return launched === count ? 'failures.allTasks' : 'failures.tasks'
}

/** Whether all tasks of a batch framework have ended, some by failing. It does not launch them again. */
export function hasNoTasksLeft({ waiting, instances, failures, census }: Findings): boolean {
  return !waiting && !census.outside && instances.wanted === 0 && failures?.launched !== undefined
}

/** "It failed once: its task was lost.", Mesos' message, and what to check if the app is `broken`. */
export function failureSentences(
  words: Formats,
  failures: Failures,
  facts: WhyFacts,
): readonly [history: string, status: string | null, verdict: string | null] {
  const say = (key: Key, params: Params = {}): string => words.say(words.sentencesOf('why')[key], params)
  const { kind, state, message, broken, rejectedRelaunches = 0 } = failures
  const count = failures.count - rejectedRelaunches
  const timeoutSeconds = Number(facts['timeoutMs'] ?? 0) / 1000 // Only the texts about a time limit use it.
  const cause = say(causeKey(words, failures), {
    container: failures.container ?? '',
    s: timeoutSeconds,
    ran: words.number(failures.ranMs / 1000, 1),
  })
  const how = kind === 'health' && state === 'TASK_KILLED' ? say('failure.killed', { cause }) : cause
  // After a failed health check, the message is Marathon's own note, or names only the signal.
  const quotesStatus = message !== '' && (kind !== 'health' || failures.reported)
  const endedGraceEarly = failures.wasHealthy && !failures.hostDown && facts.timeout === 'gracePeriodSeconds'
  const verdict = [
    failures.hostDown && say(state === 'TASK_RUNNING' ? 'failures.hostDown.killing' : 'failures.hostDown'),
    hasCheckTimedOut(failures) && say('failures.checkTimedOut'),
    endedGraceEarly && say('failures.graceEnded', { s: timeoutSeconds }),
    rejectedRelaunchText(words, failures),
    broken && brokenText(words, failures),
  ].filter(Boolean)
  return [
    say(failureCountKey(failures), { count, how, launched: failures.launched ?? count }),
    quotesStatus ? say('failures.message', { state, message }) : null,
    verdict.join(words.gap) || null,
  ]
}

/** What to check if the scenario itself makes the app fail. The run does not show why a real one would. */
export function brokenText(words: Formats, { kind, container }: Failures): string {
  if (kind === 'fetch' && container) return words.say(words.sentencesOf('why')['broken.artifacts'], { container })
  const hasOwnText =
    kind === 'pull' || kind === 'fetch' || kind === 'health' || kind === 'finished' || kind === 'memory'
  return words.say(words.sentencesOf('why')[hasOwnText ? (`broken.${kind}` as const) : 'broken'], {})
}

export function rejectedRelaunchText(words: Formats, { rejectedRelaunches: count }: Failures): string | null {
  return count ? words.say(words.sentencesOf('why')['failures.rejected'], { count }) : null
}
