/** Menu entries for an app, a BCS process and a task: only the actions that fit its framework and its state. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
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
import { shortTask } from '../widgets/names.ts'
import { formatActionLabel } from './actionLabel.ts'
import { isActionSupportedBy, type FrameworkKind, frameworkKindById } from './supportedActions.ts'
import { actionMenuEntry } from './perform.ts'
import { repairEntry } from './repairMenu.ts'

function kindIn({ store }: App, framework: string): FrameworkKind | undefined {
  return frameworkKindById(currentBranch(store.getState()).scenario, framework)
}

export function appMenuEntries(app: App, words: Words, { framework, point }: AppSnapshot): readonly MenuAction[] {
  const { id } = point // `point` is the Marathon app's latest recorded state; `app` is this web application.
  const itemFor = (draft: ActionDraft): MenuAction => actionMenuEntry(app, words, draft)
  // A BCS process needs no menu: its row in the list has buttons.
  if (kindIn(app, framework) === 'bcs') return []
  const { t } = words.with(APP_TEXTS)
  const onApp = { framework, app: id }
  const moment = shownMoment(app.store.getState())
  const workload = historyOf(moment).workload(id, framework)
  const cancel = { do: 'cancelDeployment', ...onApp } as const
  const undo = workload && canRollBack(workload, moment.ordinal) ? repairEntry(app, words, cancel) : itemFor(cancel)
  return [
    { label: t('apps.scale'), run: () => openDialog(app.panels, 'scale', id) },
    { label: t('apps.edit'), run: () => openDialog(app.panels, 'submit', id) },
    // Marathon has no request that restarts a pod.
    ...(embeddedPod(point.app) ? [] : [itemFor({ do: 'restartApp', ...onApp })]),
    ...(point.queued > 0 && point.delayUntilMs !== null ? [itemFor({ do: 'resetDelay', ...onApp })] : []),
    ...(point.deployments.length > 0 ? [undo] : []),
    itemFor({ do: 'destroyApp', ...onApp }),
  ]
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

export function taskMenuEntries(app: App, words: Words, task: MenuTask): readonly MenuAction[] {
  const { id, framework, isRunning, hasVolume } = task
  const kind = kindIn(app, framework)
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
    .map((draft) => actionMenuEntry(app, words, draft, taskLabel(words, draft, shortTask(id))))
}
