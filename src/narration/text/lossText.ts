/** Puts the effects of a lost message into sentences, for chapters, the summary, the caption and the map. */
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Launch, LossEffects, Repair, Stall } from '#model/loss.ts'
import { agentOf } from '#model/roles.ts'
import { shortCauseText } from './shortCauseText.ts'
import { nonEmptyTexts, type OptionalTexts, type Phrases, roundedTime } from './phrases.ts'

export function lossText({ words }: Phrases, key: keyof TextsOf<'lossEffects'>, params: Params = {}): string {
  return words.say(words.sentencesOf('lossEffects')[key], params)
}

/** The most important sentence comes first. Empty if nothing is known. */
export function lossSentences(phrases: Phrases, effects: LossEffects, launch: Launch | null): readonly string[] {
  const { name, to, stall } = effects
  return nonEmptyTexts([
    // Source: exec/exec.cpp, runTask.
    name === 'ExecutorRegisteredMessage' && lossText(phrases, 'driverIgnores'),
    ...repairTexts(phrases, effects.repair, effects.lostAtMs),
    openOfferText(phrases, effects),
    ...(stall && launch ? stallTexts(phrases, effects, stall, launch) : []),
    to === 'client' && lossText(phrases, /^\d{3}$/.test(name) ? 'client.answer' : 'client.event'),
  ])
}

/** Null until the launch is complete. */
export function completionText(phrases: Phrases, { completeAtMs }: LossEffects, launch: Launch | null): string | null {
  if (!launch || completeAtMs === null) return null
  const params = {
    scheduler: phrases.framework(launch.framework),
    name: launch.name,
    at: phrases.timestamp(completeAtMs),
  }
  return lossText(phrases, launch.isChange ? 'complete.change' : 'complete', params)
}

/** `time` counts from the loss, or from the repair before. */
function repairTexts(phrases: Phrases, repair: Repair | null, lostAtMs: number): readonly string[] {
  if (!repair) return []
  const { kind, by, atMs, state = '', after = null } = repair
  const delayMs = atMs - (after?.atMs ?? lostAtMs)
  const time = roundedTime(phrases, delayMs)
  const key = kind === 'nextReport' && delayMs < 1 ? 'repair.secondReport' : (`repair.${kind}` as const)
  const params = { by: phrases.framework(by), time, state, at: phrases.timestamp(atMs) }
  return [...repairTexts(phrases, after, lostAtMs), lossText(phrases, key, params)]
}

function openOfferText(phrases: Phrases, { onOffer, offerTimeoutMs }: LossEffects): string | null {
  if (onOffer.length === 0) return null
  const params = { agents: phrases.agents(onOffer), count: onOffer.length }
  return offerTimeoutMs === null
    ? lossText(phrases, 'onOffer', params)
    : lossText(phrases, 'onOffer.untilTimeout', { ...params, time: phrases.duration(offerTimeoutMs) })
}

function unrepeatedText(phrases: Phrases, { name, to }: LossEffects): string | null {
  // Only the package store sends the daemon a response.
  if (to === 'registry' || (to.startsWith('daemon:') && name === '200')) return lossText(phrases, 'stall.package')
  const expectsAnswer = to !== 'client' && !/^(?:DECLINE|ACKNOWLEDGE|20)|Acknowledgement/.test(name)
  return expectsAnswer ? lossText(phrases, 'stall.unrepeated', { name }) : null
}

function stallTexts(phrases: Phrases, effects: LossEffects, stall: Stall, launch: Launch): OptionalTexts {
  const scheduler = phrases.framework(launch.framework)
  if (stall.kind === 'request') return [lossText(phrases, 'stall.request', { scheduler })]
  if (stall.kind === 'taskEnded') return [lossText(phrases, 'stall.taskEnded', { scheduler, state: stall.state })]
  const { cause, unanswered } = stall
  // The offer timeout frees the agent, but does not make up for the launch.
  const isUnrepaired = effects.repair === null || (effects.repair.kind === 'offerTimeout' && effects.name === 'ACCEPT')
  // The diagnosis of a job goes by the master's tasks, so it would have this one wait for an offer.
  if (launch.app === null && effects.name === 'ACCEPT' && isUnrepaired)
    return [lossText(phrases, 'stall.accept', { scheduler })]
  const causeText =
    cause.why && lossText(phrases, 'stall.cause', { name: launch.name, cause: shortCauseText(phrases, cause, launch) })
  if (!unanswered) return [isUnrepaired && unrepeatedText(phrases, effects), causeText]
  const agent = agentOf(unanswered.to)
  // Source: slave/slave.cpp, killTask, without a framework.
  const isUnknownToAgent = agent === null && unanswered.to === effects.to && effects.name.startsWith('RunTask')
  const key = isUnknownToAgent ? 'stall.killIgnored' : agent === null ? 'stall.kill' : 'stall.killAtExecutor'
  return [lossText(phrases, key, { scheduler, name: unanswered.name, to: agent ?? unanswered.to }), causeText]
}
