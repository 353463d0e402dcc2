/** Labels and click handlers of experiments: the suggestions under the caption for what to try next. */
import { CAPTION_TEXTS } from '#content/locales/features/caption.ts'
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import { type Experiment, MAX_EXPERIMENTS } from '#derive/experiments.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { App } from '#store/app.ts'
import { comparedBranch, startComparison } from '#store/compare/comparing.ts'
import { compareWithout } from '#store/compare/without.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { frameworkName } from '../widgets/names.ts'
import { addFramework } from './additionMenu.ts'
import { actionMenuEntry } from './perform.ts'
import { repairEntry } from './repairMenu.ts'

function entryOf(app: App, words: Words, moment: TraceMoment, experiment: Experiment): MenuAction {
  const { t } = words.with(CAPTION_TEXTS)
  switch (experiment.kind) {
    case 'repair':
    case 'crash':
      return repairEntry(app, words, experiment.action)
    case 'addFramework':
      return { label: t('addFramework'), run: () => addFramework(app, words, 'batch') }
    case 'brokenVersion': {
      const isOnlyApp = existingApps(moment.trace, moment.ordinal).length === 1
      const label = isOnlyApp ? t('brokenVersion') : t('brokenVersionOf', { name: experiment.name })
      return actionMenuEntry(app, words, experiment.action, label)
    }
    case 'cutLink':
      return actionMenuEntry(app, words, experiment.action, t('cutLink', { name: experiment.name }))
    case 'weight':
    case 'limit': {
      const { kind, action } = experiment
      const amount = kind === 'limit' ? amountText(words, 'cpus', experiment.amount) : experiment.amount
      return actionMenuEntry(app, words, action, t(kind, { name: frameworkName(experiment.name), amount }))
    }
  }
}

/** Compares with the branch that this one came from, or else with the run without the faults and their repairs. */
function comparisonEntries(app: App, words: Words, moment: TraceMoment): readonly MenuAction[] {
  const { t } = words.with(CAPTION_TEXTS)
  const session = app.store.getState()
  const { parent, document } = currentBranch(session)
  const before = comparedBranch(session, parent)
  if (before !== null) return [{ label: t('compare'), run: () => startComparison(app, before) }]
  const faults = (document.actions ?? []).filter((action) => ['fault', 'recovery'].includes(TRAITS[action.do].kind))
  if (!faults.some(({ atMs = 0 }) => atMs <= moment.at) || isLive(session)) return []
  return [{ label: t('compareWithout'), run: () => compareWithout(app, faults, t('withoutFaults')) }]
}

/** Returns the buttons for the experiments, and one for a comparison if it is allowed and there is room. */
export function experimentEntries(
  app: App,
  words: Words,
  moment: TraceMoment,
  experiments: readonly Experiment[],
  mayCompare: boolean,
): readonly MenuAction[] {
  const entries = experiments.map((one) => entryOf(app, words, moment, one))
  const comparison = mayCompare ? comparisonEntries(app, words, moment) : []
  // If the list is full, the comparison replaces one experiment: on the original branch once nothing needs repair,
  // and on a branch that a suggested fix created as long as the user has not edited it.
  const { made: nameOrigin, undo, parent } = currentBranch(app.store.getState())
  const prefersComparison =
    parent === null ? experiments[0]?.kind !== 'repair' : nameOrigin?.from.is === 'fix' && undo.length === 0
  const isFull = entries.length + comparison.length > MAX_EXPERIMENTS
  const droppedIndex =
    prefersComparison && isFull
      ? experiments.findLastIndex(({ kind }) => kind !== 'addFramework' && kind !== 'repair')
      : -1
  const remaining = entries.filter((_, n) => n !== droppedIndex)
  return [...remaining, ...comparison].slice(0, MAX_EXPERIMENTS)
}
