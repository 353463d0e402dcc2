/** Translates the sentence with which the simulator refuses an action. Marathon's own messages stay as they are. */
import { REFUSALS_TEXTS } from '#content/locales/features/refusals.ts'
import type { Words } from '#content/locales/words.ts'

const PATTERNS = Object.entries(REFUSALS_TEXTS.en).map(([key, english]) => ({
  name: key.slice('reason.'.length),
  pattern: new RegExp(`^${english.replace(/\{(\w)\}/g, '(?<$1>.+?)')}$`),
}))

export function reasonText(words: Words, reason: string): string {
  for (const { name, pattern } of PATTERNS) {
    const match = pattern.exec(reason)
    if (match) return words.with(REFUSALS_TEXTS).maybe(`reason.${name}`, { ...match.groups }, reason)
  }
  return reason
}
