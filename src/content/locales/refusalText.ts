/** Translates the simulator's refusal of an action. */
import type { ActionRefusal } from '#model/errors/refusal.ts'
import { REFUSALS_TEXTS } from './features/refusals.ts'
import type { Words } from './words.ts'

export function translatedRefusal({ lang, say }: Pick<Words, 'lang' | 'say'>, { code, params }: ActionRefusal): string {
  return say(REFUSALS_TEXTS[lang][`refusal.${code}`], params)
}
