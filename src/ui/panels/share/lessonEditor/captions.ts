/** Default headlines of parts: what the page says at their moment. */
import { AFTER_TEXTS } from '#content/locales/features/aftermath.ts'
import type { Words } from '#content/locales/words.ts'
import { actedMoment, aftermathAt } from '#derive/narration/aftermath.ts'
import { stepCause } from '#derive/narration/stepCause.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { beatsIn } from '#store/playback/beats.ts'
import { headOf } from '#store/playback/follow.ts'
import type { Branch, Cursor } from '#store/session/session.ts'
import { aftermathText } from '../../inspect/narration/aftermathText.ts'

/** Headline of the step that a record belongs to, as its sending or arrival. */
export function stepCaption({ t }: Words, trace: TraceStore, ordinal: number): string {
  const sent = headOf(trace, ordinal)
  return t(`step.${stepCause(trace, sent, beatsIn(trace).stepsDone(sent - 1))}.headline`)
}

/** Caption of a moment: the headline of the last step, or of a later fault. */
export function captionOf(words: Words, { trace, scenario }: Branch, cursor: Cursor): string {
  const ordinal = Math.min(cursor.ordinal, trace.count - 1)
  const beats = beatsIn(trace)
  const sent = beats.at(ordinal)
  const acted = { trace, scenario, ...actedMoment(trace, ordinal, cursor.at) }
  const aftermath = aftermathAt(acted, sent)
  if (aftermath && (sent < aftermath.ordinal || aftermath.fault === 'crashMaster')) {
    return aftermathText(words, AFTER_TEXTS[words.lang], aftermath, scenario.agents.length === 1).head
  }
  return sent < 0 ? words.t('step.0.headline') : stepCaption(words, trace, sent)
}
