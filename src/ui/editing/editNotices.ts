/** Names the actions that suffer from an edit of the run's past. */
import type { Words } from '#content/locales/words.ts'
import { refusalsOf, RESPONDS_WITHIN_MS } from '#narration/refusals/actionRefusal.ts'
import { targetOf } from '#facts/records/messageTarget.ts'
import { actsOnOneMessage } from '#model/actions/messagePattern.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '#store/app.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { actionLabel } from '../acting/actionLabel.ts'
import type { Baseline } from './lastEdit.ts'

const MAX_NAMED = 8
/** A message is searched for this long after the time at which it is expected. */
const LATE_MS = 30_000
/** No search simulates more than this beyond the run before the edit. */
const MAX_AHEAD_MS = 600_000

export function refusedActions({ document, trace }: Branch, untilMs: number): readonly Action[] {
  return [...refusalsOf(trace, document, untilMs).keys()].flatMap((index) => document.actions?.[index] ?? [])
}

/** `suffering`: actions, and the names of other things. */
export function reportSuffering(
  { store, intents }: App,
  words: Words,
  kind: 'removed' | 'noSubject' | 'refused' | 'noMessage',
  suffering: readonly (Action | string)[],
  params = {},
): void {
  if (suffering.length === 0) return
  const { t } = words.with('editing')
  const { document } = currentBranch(store.getState())
  const names = suffering
    .slice(0, MAX_NAMED)
    .map((one) =>
      typeof one === 'string'
        ? one
        : t('actionAt', { action: actionLabel(words, one, document), s: (one.atMs ?? 0) / 1000 }),
    )
  const rest = suffering.length > MAX_NAMED ? [t('more', { count: suffering.length - MAX_NAMED })] : []
  const list = words.list([...names, ...rest])
  intents.notify({ key: `notice.edit.${kind}`, params: { ...params, list }, tone: 'warning' })
}

/** Only the replay shows that, say, a task has another id now. We look as far as the run before the edit had come. */
export async function reportRefusals(
  app: App,
  words: Words,
  before: Baseline,
  named: readonly Action[],
): Promise<void> {
  const lastMs = currentBranch(app.store.getState()).scenario.actions.at(-1)?.atMs ?? 0
  const atMs = Math.min(before.simulatedUntilMs, lastMs + RESPONDS_WITHIN_MS)
  const branch = await waitForRecords(app.opener.writer, { atMs }, { endsOnEdit: true })
  if (!branch) return
  const refused = refusedActions(branch, atMs).filter(
    (action) => !before.refused.has(action) && !named.includes(action),
  )
  reportSuffering(app, words, 'refused', refused)
}

/** `edited`: the new document before its actions were anchored, by which we know where their messages were. */
export async function reportMissingMessages(
  app: App,
  words: Words,
  before: Baseline,
  edited: ScenarioDocument,
): Promise<void> {
  const { actions = [] } = currentBranch(app.store.getState()).document
  const searches = actions.flatMap((action, index) => {
    const { sentAtMs = 0, cause } = before.anchors.get(edited.actions?.[index] ?? action) ?? {}
    if (!actsOnOneMessage(action) || sentAtMs === null) return []
    const afterCauseMs = cause ? sentAtMs - cause.action.atMs : 0
    const untilMs = Math.max(sentAtMs, (action.atMs ?? 0) + afterCauseMs) + LATE_MS
    return untilMs > before.simulatedUntilMs + MAX_AHEAD_MS ? [] : { action, untilMs }
  })
  if (searches.length === 0) return
  const atMs = Math.max(...searches.map(({ untilMs }) => untilMs))
  const branch = await waitForRecords(app.opener.writer, { atMs }, { endsOnEdit: true })
  if (!branch) return
  const missing = searches.flatMap(({ action }) =>
    targetOf(branch.trace, action, action.atMs ?? 0) === null ? action : [],
  )
  const s = Math.floor(Math.min(atMs, branch.document.untilMs ?? Infinity) / 1000)
  reportSuffering(app, words, 'noMessage', missing, { s })
}
