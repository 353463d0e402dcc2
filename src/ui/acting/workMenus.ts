/** Menu entries for an app, a BCS process and a task: only the actions that fit its framework and its state. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { Words } from '#content/locales/words.ts'
import type { AppAt } from '#derive/panels/seriesIndex.ts'
import { podBehind } from '#model/marathon/podDocument.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { shortTask } from '../widgets/names.ts'
import { actionLabel, labelWith } from './actionLabel.ts'
import { fitsKind, type FrameworkKind, kindOf } from './fitting.ts'
import { perform } from './perform.ts'

export const PROCESS_ACTIONS = ['reloadProcess', 'restartProcess', 'stopProcess'] as const

function kindIn({ store }: App, framework: string): FrameworkKind | undefined {
  return kindOf(currentBranch(store.getState()).scenario, framework)
}

export function appActions(app: App, words: Words, { framework, point }: AppAt): readonly MenuAction[] {
  const { id } = point
  const of = (draft: ActionDraft): MenuAction => ({
    label: actionLabel(words, draft),
    run: () => void perform(app, words, draft),
  })
  if (kindIn(app, framework) === 'bcs')
    return point.wanted === 0 ? [] : PROCESS_ACTIONS.map((name) => of({ do: name, framework, process: id }))
  const { t } = words.with(APP_TEXTS)
  const onApp = { framework, app: id }
  return [
    { label: t('apps.scale'), run: () => openDialog(app.panels, 'scale', id) },
    { label: t('apps.edit'), run: () => openDialog(app.panels, 'submit', id) },
    // Marathon has no request that restarts a pod.
    ...(podBehind(point.app) ? [] : [of({ do: 'restartApp', ...onApp })]),
    ...(point.queued > 0 && point.delayUntilMs !== null ? [of({ do: 'resetDelay', ...onApp })] : []),
    ...(point.deployments.length > 0 ? [of({ do: 'cancelDeployment', ...onApp })] : []),
    of({ do: 'destroyApp', ...onApp }),
  ]
}

interface Task {
  readonly id: string
  readonly framework: string
  /** Whether its process has started; only then can it end by itself. */
  readonly isRunning: boolean
}

export function taskActions(app: App, words: Words, { id, framework, isRunning }: Task): readonly MenuAction[] {
  const ends = isRunning ? (['failTask', 'exceedMemory', 'finishTask'] as const) : []
  const drafts: readonly ActionDraft[] = [
    { do: 'killTask', framework, task: id },
    ...ends.map((name) => ({ do: name, task: id })),
  ]
  return drafts
    .filter((draft) => fitsKind(draft.do, kindIn(app, framework)))
    .map((draft) => ({
      label: labelWith(words, draft.do, { name: shortTask(id) }),
      run: () => void perform(app, words, draft),
    }))
}
