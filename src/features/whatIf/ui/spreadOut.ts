/** "Replay with /web spread out" is a shortcut to one row of `perHost`. */
import type { Experiment } from '#derive/experiments.ts'
import { planAt, questionOf } from '#features/whatIf/derive/plan.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import type { SettingValue } from '#model/settings/types.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchNameFromFeatureText } from '#ui/acting/branchName.ts'
import { shownMoment } from '#store/playback/selectedRow.ts'
import { rowParts } from './wording.ts'

/** The experiment at the shown moment, if the app is then down for less time and gets all its instances back. */
export async function spreadExperiments(
  app: App,
  subject: string,
  signal: AbortSignal,
): Promise<readonly Experiment[]> {
  const session = app.store.getState()
  const planned = planAt(shownMoment(session), currentBranch(session).document, session.words, {
    setting: 'perHost',
    subject,
  })
  if (!planned.ok) return []
  const plan = planned.value
  const outcomeWith = async (value: SettingValue) => {
    const reply = await app.workers.ask(questionOf(plan, value), { signal })
    return reply.ok && reply.answer.state === 'done' ? reply.answer.outcome : null
  }
  // With one on each host, three instances on three agents could not recover from the loss of one.
  const half = Math.ceil(plan.facts.instances / 2)
  const [before, after] = [await outcomeWith(plan.place.value), await outcomeWith(half)]
  if (!before || !after || after.runsAtMs === null || after.service.downMs >= before.service.downMs) return []
  const nameOf = () => branchNameFromFeatureText(app.store.getState().words, 'caption', 'spread.branch', rowParts(plan))
  return [{ kind: 'spread', app: subject, replay: () => void watchRow(app, plan, half, nameOf()) }]
}
