/** "Replay with /web spread out": a branch with the same fault, in which the app has a placement constraint. */
import type { Words } from '#content/locales/words.ts'
import { applyPatch } from '#model/patch.ts'
import type { Question } from '#model/questions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { HostOutage, SpreadTrial } from '#model/spread.ts'
import type { App } from '#store/app.ts'
import { findBranchByDocument } from '#store/links/opening.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import { branchNameFromFeatureText } from './branchName.ts'

/** A run with an end lasts at least this long after the app has recovered. */
const AFTER_RECOVERY_MS = 30_000

export function spreadQuestion({ document }: Branch, { framework, app, faultMs }: HostOutage): Question<'spread'> {
  return { kind: 'spread', text: JSON.stringify(document), framework, app, faultMs }
}

export function spreadDocument(document: ScenarioDocument, { patch, after }: SpreadTrial): ScenarioDocument {
  const patched = applyPatch(document, patch)
  const spread = patched.ok ? (patched.value as ScenarioDocument) : document
  const { untilMs } = spread
  const neededMs = (after.recoveredAtMs ?? 0) + AFTER_RECOVERY_MS
  return typeof untilMs === 'number' && untilMs < neededMs ? { ...spread, untilMs: neededMs } : spread
}

export function replaySpreadOut(app: App, words: Words, outage: HostOutage, trial: SpreadTrial): void {
  const session = app.store.getState()
  const document = spreadDocument(currentBranch(session).document, trial)
  const { faultMs } = outage
  const earlierReplay = findBranchByDocument(session, document)
  if (earlierReplay === null) {
    openBranch(app, document, branchNameFromFeatureText(words, 'caption', 'spread.branch', { ...outage }), {
      actionAtMs: faultMs,
    })
    return
  }
  app.intents.switchBranch(earlierReplay)
  app.playback.seekTime(faultMs - 1)
  playToOutcome(app, { atMs: faultMs })
}

/** The outage that a branch replays. The origin of its name keeps that, also in a stored workspace. */
export function replayedOutageOf({ made }: Branch): HostOutage | null {
  if (made?.from.is !== 'text' || made.from.key !== 'spread.branch') return null
  const { framework, app, faultMs } = made.from.parts
  const isValid = typeof framework === 'string' && typeof app === 'string' && typeof faultMs === 'number'
  return isValid ? { framework, app, faultMs } : null
}
