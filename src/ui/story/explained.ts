/** The explanation shown by “Tell me more”: of the message's step, or of its specific cause. */
import { STEP_TEXTS } from '#content/locales/features/steps.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { StoryWords } from './storyWords.ts'

export function explained({ step, meaning }: StoryMessage, { lang, say }: StoryWords): string {
  if (meaning.is === 'declines' && meaning.because !== 'nothingWaits') return say('explain.tooSmall')
  return STEP_TEXTS[lang][`step.${step}.text` as keyof typeof STEP_TEXTS.en]
}
