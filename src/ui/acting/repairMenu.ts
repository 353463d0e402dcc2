/** Menu entries that repair what is broken at the cursor, such as a crash, a cut link or a bad deployment. */
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { type UntimedAction, repairsAt } from '#narration/repairs/repairs.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { App } from '#store/app.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { type ActionGroup, groupRepairs } from '#narration/repairs/repairGroups.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { actionMenuEntry } from './perform.ts'
import { allowsGroupAction, groupActionEntry } from './groupActions.ts'

/** The deployment of a group is rolled back as a whole. Undefined if the app has its deployment to itself. */
export function sharedRollbackLabel(page: App, words: Words, framework: string, name: string): string | undefined {
  const { trace, ordinal } = actionMoment(page)
  const apps = existingApps(trace, ordinal).filter((app) => app.framework === framework)
  const [deployment = ''] = apps.find(({ point }) => point.id === name)?.point.deployments ?? []
  const count = apps.filter(({ point }) => point.deployments.includes(deployment)).length - 1
  return count > 0 ? words.t('act.rollBackShared', { name, count }) : undefined
}

export function repairEntry(app: App, words: Words, repair: UntimedAction): MenuAction {
  if (repair.do === 'cancelDeployment')
    return actionMenuEntry(app, words, repair, sharedRollbackLabel(app, words, repair.framework, repair.app))
  const definition = repair.do === 'updateApp' ? repair.app : podOfAction(repair)
  const name = definition && String(definition['id'])
  return actionMenuEntry(app, words, repair, name ? words.t('act.rollBack', { name }) : undefined)
}

/** One entry for all hosts of an event, or one for each host where they cannot be repaired together. */
export function groupRepairEntries(
  app: App,
  words: Words,
  repairs: ActionGroup,
): readonly [MenuAction, ...MenuAction[]] {
  const [first, ...others] = repairs
  if (others.length > 0 && allowsGroupAction(app, first.do)) return [groupActionEntry(app, words, repairs)]
  return [repairEntry(app, words, first), ...others.map((repair) => repairEntry(app, words, repair))]
}

/** No group if nothing is broken. */
export function repairsMenu(app: App, words: Words): readonly MenuGroup[] {
  const moment = actionMoment(app)
  const items = groupRepairs(moment, repairsAt(moment)).flatMap((repairs) => groupRepairEntries(app, words, repairs))
  return items.length === 0 ? [] : [{ label: words.t('act.repair'), items }]
}
