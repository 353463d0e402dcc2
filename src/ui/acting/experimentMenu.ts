/** The labels of experiments, and what a click on one does. */
import { CAPTION_TEXTS } from '#content/locales/features/caption.ts'
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import { type Experiment, MAX_EXPERIMENTS } from '#derive/experiments.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { App } from '#store/app.ts'
import { comparedBranch, compareWith, comparing } from '#store/compare/comparing.ts'
import { currentBranch } from '#store/session/session.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { frameworkName } from '../widgets/names.ts'
import { addFramework } from './additionMenu.ts'
import { actionEntry } from './perform.ts'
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
      return actionEntry(app, words, experiment.action, label)
    }
    case 'cutLink':
      return actionEntry(app, words, experiment.action, t('cutLink', { name: experiment.name }))
    case 'weight':
    case 'limit': {
      const { kind, action } = experiment
      const amount = kind === 'limit' ? amountText(words, 'cpus', experiment.amount) : experiment.amount
      return actionEntry(app, words, action, t(kind, { name: frameworkName(experiment.name), amount }))
    }
  }
}

/** The branch that the current one came from, by a fix or by an action in its past. */
function comparisonEntries(app: App, words: Words): readonly MenuAction[] {
  const session = app.store.getState()
  const before = comparedBranch(session, currentBranch(session).parent)
  if (before === null || comparing.getState().with !== null) return []
  return [{ label: words.with(CAPTION_TEXTS).t('compare'), run: () => compareWith(before) }]
}

export function experimentEntries(
  app: App,
  words: Words,
  moment: TraceMoment,
  experiments: readonly Experiment[],
  mayCompare: boolean,
): readonly MenuAction[] {
  const comparison = mayCompare ? comparisonEntries(app, words) : []
  // The comparison takes the place of a crash, which “Break it” has too.
  const dropped =
    comparison.length + experiments.length > MAX_EXPERIMENTS ? experiments.find(({ kind }) => kind === 'crash') : null
  const entries = experiments.filter((one) => one !== dropped).map((one) => entryOf(app, words, moment, one))
  return [...entries, ...comparison].slice(0, MAX_EXPERIMENTS)
}
