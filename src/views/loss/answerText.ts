/** Puts the answer to "what if it were lost?" into words. */
import type { Words } from '#content/locales/words.ts'
import { JITTER_MS, type Launch, type LossAnswer } from '#model/loss.ts'
import { Phrases, roundedTime } from '#narration/text/phrases.ts'
import { lossSentences } from '#narration/text/lossText.ts'

export interface AnswerText {
  readonly verdict: 'onTime' | 'later' | 'never' | 'notAtAll' | 'unknown'
  /** "62 s later" */
  readonly brief: string
  /** "/web would run 62 s later" */
  readonly headline: string
  readonly reason: string
}

export function answerText(words: Words, launch: Launch, { delayMs, runsOnTime, effects }: LossAnswer): AnswerText {
  const { t, gap } = words.with('loss')
  if (delayMs === null) return { verdict: 'unknown', brief: t('unknown'), headline: '', reason: t('unknown.why') }
  const phrases = new Phrases(words)
  const never = effects.stall?.kind === 'request' ? 'notAtAll' : 'never'
  const verdict = delayMs === 'never' ? never : delayMs < JITTER_MS ? 'onTime' : 'later'
  const time = delayMs === 'never' ? '' : roundedTime(phrases, delayMs)
  const params = { name: launch.name, scheduler: phrases.framework(launch.framework), time }
  const isOnlySeenLate = runsOnTime && (verdict === 'later' || verdict === 'never')
  const state = effects.awaitsHealth ? 'healthy.' : ''
  const launchKey = isOnlySeenLate ? (`see.${state}${verdict}` as const) : (`run.${verdict}` as const)
  return {
    verdict,
    brief: t(verdict, params),
    headline: t(launch.isChange ? `change.${verdict}` : launchKey, params),
    reason: [...(isOnlySeenLate ? [t('runsOnTime')] : []), ...lossSentences(phrases, effects, launch)].join(gap),
  }
}
