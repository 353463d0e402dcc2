/**
 * Menu entries for a Marathon app and for a task: only the actions that fit its framework and its state. `page` is this
 * web application, with its stores. A draft is a scenario action that has no time yet.
 */
import type { Words } from '#content/locales/words.ts'
import type { AppSnapshot } from '#derive/trace/seriesIndex.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch, shownMoment } from '#store/session/session.ts'
import { historyOf } from '#derive/history/history.ts'
import { canRollBack } from '#derive/repairs.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { shortTaskId } from '../widgets/names.ts'
import { formatActionLabel } from './actionLabel.ts'
import { isActionSupportedBy, type FrameworkKind, frameworkKindById } from './supportedActions.ts'
import { actionMenuEntry } from './perform.ts'

function frameworkKind(page: App, framework: string): FrameworkKind | undefined {
  return frameworkKindById(currentBranch(page.store.getState()).scenario, framework)
}

export function appMenuEntries(page: App, words: Words, { framework, point }: AppSnapshot): readonly MenuAction[] {
  // The processes of the BCS framework need no menu, because the heads of their tracks have buttons.
  if (frameworkKind(page, framework) === 'bcs') return []
  const { t } = words.with('apps')
  const { id, app: definition, queued, delayUntilMs, deployments } = point
  const isInBackoff = queued > 0 && delayUntilMs !== null
  const entryFor = (action: 'restartApp' | 'resetDelay' | 'destroyApp'): MenuAction =>
    actionMenuEntry(page, words, { do: action, framework, app: id })
  return [
    { label: t('apps.scale'), run: () => openDialog(page.panels, 'scale', id) },
    { label: t('apps.edit'), run: () => openDialog(page.panels, 'submit', id) },
    // Marathon has no request that restarts a pod.
    ...(embeddedPod(definition) ? [] : [entryFor('restartApp')]),
    ...(isInBackoff ? [entryFor('resetDelay')] : []),
    ...(deployments.length > 0 ? [cancelDeploymentEntry(page, words, framework, id)] : []),
    entryFor('destroyApp'),
  ]
}

/** Cancelling the deployment of an update brings back the previous version, so the entry is then called “Roll back”. */
function cancelDeploymentEntry(page: App, words: Words, framework: string, appId: string): MenuAction {
  const moment = shownMoment(page.store.getState())
  const appHistory = historyOf(moment).workload(appId, framework)
  const rollsBack = appHistory && canRollBack(appHistory, moment.ordinal)
  const label = rollsBack ? words.t('act.rollBack', { name: appId }) : undefined
  return actionMenuEntry(page, words, { do: 'cancelDeployment', framework, app: appId }, label)
}

interface MenuTask {
  readonly id: string
  readonly framework: string
  /** Whether its process has started; only then can it end by itself. */
  readonly isRunning: boolean
  readonly hasVolume?: boolean
}

function taskLabel(words: Words, draft: ActionDraft, name: string): string {
  if (draft.do === 'killTask' && draft.scale) return words.t('act.killAndScale', { name })
  if (draft.do === 'killTask' && draft.wipe) return words.t('act.killAndWipe', { name })
  return formatActionLabel(words, draft.do, { name })
}

export function taskMenuEntries(page: App, words: Words, task: MenuTask): readonly MenuAction[] {
  const { id, framework, isRunning, hasVolume } = task
  const kind = frameworkKind(page, framework)
  const kill = { do: 'killTask', framework, task: id } as const
  const endingActions = isRunning ? (['failTask', 'exceedMemory', 'finishTask'] as const) : []
  const drafts: readonly ActionDraft[] = [
    kill,
    ...(kind === 'marathon' ? [{ ...kill, scale: true }] : []),
    ...(hasVolume ? [{ ...kill, wipe: true }] : []),
    ...endingActions.map((name) => ({ do: name, task: id })),
  ]
  return drafts
    .filter((draft) => isActionSupportedBy(draft.do, kind))
    .map((draft) => actionMenuEntry(page, words, draft, taskLabel(words, draft, shortTaskId(id))))
}
