/** Notes on an app's failures that both the chapters and the explanations show. */
import type { Failures } from '#model/explanation.ts'
import type { Formats } from './whyText.ts'

/** What to check if the scenario itself makes the app fail. The run does not show why a real one would. */
export function brokenText(words: Formats, { kind, container }: Failures): string {
  if (kind === 'fetch' && container) return words.say(words.sentencesOf('why')['broken.artifacts'], { container })
  const hasOwnText = kind === 'pull' || kind === 'fetch' || kind === 'health' || kind === 'finished'
  return words.say(words.sentencesOf('why')[hasOwnText ? (`broken.${kind}` as const) : 'broken'], {})
}

export function rejectedRelaunchText(words: Formats, { rejectedRelaunches: count }: Failures): string | null {
  return count ? words.say(words.sentencesOf('why')['failures.rejected'], { count }) : null
}
