/** The words of every view for a count that differs from the instances that really serve. */
import type { Words } from '#content/locales/words.ts'
import type { Belief, Believer } from '#facts/history/belief.ts'
import { frameworkName } from './names.ts'

type Translator = Pick<Words, 'maybe'>

/** “the master” or “Marathon” */
export function believerName({ maybe }: Translator, holder: Believer, framework: string): string {
  return holder === 'master' ? maybe('belief.master', {}, holder) : frameworkName(framework)
}

/** A clause that follows the real count: “the master still counts 3”, “Marathon counts only 1”. */
export function beliefText(words: Translator, { holder, framework, count, serving }: Belief, isPast = false): string {
  const kind = count > serving ? 'more' : count === 0 ? 'none' : 'fewer'
  return words.maybe(
    isPast ? `belief.past.${kind}` : `belief.${kind}`,
    { who: believerName(words, holder, framework), count },
    '',
  )
}

/** The same as a sentence: “The master still counts 3 as serving.” A framework's id keeps its case. */
export function beliefSentence(words: Translator, belief: Belief): string {
  const clause = beliefText(words, belief)
  const capitalized = belief.holder === 'master' ? clause.charAt(0).toUpperCase() + clause.slice(1) : clause
  return words.maybe('belief.sentence', { clause: capitalized }, capitalized)
}
