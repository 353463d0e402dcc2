/** Translates the simulator's refusal of an action. */
import type { ActionRefusal } from '#model/errors/refusal.ts'
import type { Words } from './words.ts'

export function translatedRefusal(
  { sentencesOf, say }: Pick<Words, 'sentencesOf' | 'say'>,
  { code, params }: ActionRefusal,
): string {
  return say(sentencesOf('refusals')[`refusal.${code}`], params)
}
