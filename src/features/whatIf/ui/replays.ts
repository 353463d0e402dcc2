/** The replays of Try next. Each is a shortcut to a row of What if, and is offered only if its trial helps. */
import type { Experiment } from '#narration/suggestions/experiments.ts'
import type { Replay } from '#narration/suggestions/replays.ts'
import { type Plan, planAt, questionOf } from '#features/whatIf/narration/plan.ts'
import { FULL_CAPACITY, withFullOverCapacity } from '#features/whatIf/facts/startFirst.ts'
import type { Outcome } from '#features/whatIf/model/trial.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import type { SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { SettingValue } from '#model/settings/types.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchNameFromFeatureText } from '#ui/acting/branchName.ts'
import { shownMoment } from '#store/playback/selectedRow.ts'
import { rowParts } from './wording.ts'

interface Row {
  readonly plan: Plan
  readonly value: SettingValue
}

interface ReplayRule {
  readonly setting: SettingId
  readonly branchKey: `${Replay['kind']}.branch`
  readonly rowOf: (plan: Plan) => Row | null
  /** Without it, the replay needs no trial. */
  readonly helps?: (before: Outcome, after: Outcome) => boolean
}

const isUpgraded = ({ upgrade }: Outcome): boolean => typeof upgrade?.tookMs === 'number'

const RULES: Readonly<Record<Replay['kind'], ReplayRule>> = {
  spread: {
    setting: 'perHost',
    branchKey: 'spread.branch',
    // With one on each host, three instances on three agents could not recover from the loss of one.
    rowOf: (plan) => ({ plan, value: Math.ceil(plan.facts.instances / 2) }),
    helps: (before, after) => after.runsAtMs !== null && after.service.downMs < before.service.downMs,
  },
  startFirst: {
    setting: 'minimumHealthCapacity',
    branchKey: 'startFirst.branch',
    rowOf: (plan) => {
      const document = withFullOverCapacity(plan.document, plan.target)
      const place = document && SETTINGS[plan.setting].place(document, plan.target)
      return place && { plan: { ...plan, document, text: JSON.stringify(document), place }, value: FULL_CAPACITY }
    },
    // Without resources for the new instances, the app stays complete only because its upgrade never starts.
    helps: (before, after) =>
      after.service.shortMs < before.service.shortMs && (isUpgraded(after) || !isUpgraded(before)),
  },
  weightFromStart: {
    setting: 'weight',
    branchKey: 'weightFromStart.branch',
    rowOf: (plan) => ({ plan, value: plan.place.value }),
  },
}

/** The experiment at the shown moment, or none if its trial does not help. */
export async function replayExperiments(
  app: App,
  { kind, app: subject }: Replay,
  signal: AbortSignal,
): Promise<readonly Experiment[]> {
  const { setting, branchKey, rowOf, helps } = RULES[kind]
  const session = app.store.getState()
  const planned = planAt(shownMoment(session), currentBranch(session).document, session.words, { setting, subject })
  const row = planned.ok && rowOf(planned.value)
  if (!row) return []
  const outcomeOf = async ({ plan, value }: Row) => {
    const reply = await app.workers.ask(questionOf(plan, value), { signal })
    return reply.ok && reply.answer.state === 'done' ? reply.answer.outcome : null
  }
  if (helps) {
    const before = await outcomeOf({ plan: planned.value, value: planned.value.place.value })
    const after = await outcomeOf(row)
    if (!before || !after || !helps(before, after)) return []
  }
  const parts = { ...rowParts(row.plan), ...(setting === 'weight' && { role: subject, value: row.value ?? 1 }) }
  const nameOf = () => branchNameFromFeatureText(app.store.getState().words, 'caption', branchKey, parts)
  return [{ kind, app: subject, replay: () => void watchRow(app, row.plan, row.value, nameOf()) }]
}
