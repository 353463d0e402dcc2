/**
 * Menu entries for a Marathon app and for a task: only the actions that fit its framework and its state. `page` is this
 * web application, with its stores. A draft is a scenario action that has no time yet.
 */
import { asObject } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { appAt, type AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { embeddedPod, podRequest } from '#model/marathon/podDocument.ts'
import { VERSION_VARIABLE } from '#model/process.ts'
import type { App } from '#store/app.ts'
import { isLive } from '#store/live/live.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import { brokenVersionOf } from '#narration/suggestions/brokenVersion.ts'
import { decideForceAlone } from '#narration/cluster/force.ts'
import { historyOf } from '#facts/history/history.ts'
import { countStepsUntil, stepAt } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { rollbackOf } from '#narration/repairs/repairs.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { shortTaskId } from '../widgets/names.ts'
import { formatActionLabel } from './actionLabel.ts'
import { allowsGroupAction, performGroupAction } from './groupActions.ts'
import { isActionSupportedBy, type FrameworkKind, frameworkKindById } from './supportedActions.ts'
import { actionMenuEntry } from './perform.ts'
import { repairEntry, sharedRollbackLabel } from './repairMenu.ts'
import { groupsWithRanges } from './targetRanges.ts'

function frameworkKind(page: App, framework: string): FrameworkKind | undefined {
  return frameworkKindById(currentBranch(page.store.getState()).scenario, framework)
}

export function appMenuEntries(page: App, words: Words, shown: AppSnapshot): readonly MenuAction[] {
  const moment = actionMoment(page)
  const app = appAt(moment.trace, shown.framework, shown.point.id, moment.ordinal) ?? shown
  const { framework, point } = app
  // The processes of the BCS framework need no menu, because the heads of their tracks have buttons.
  if (frameworkKind(page, framework) === 'bcs') return []
  const { t } = words.with('apps')
  const { id, app: definition, queued, delayUntilMs } = point
  const isInBackoff = queued > 0 && delayUntilMs !== null
  const entryFor = (action: 'restartApp' | 'resetDelay' | 'destroyApp'): MenuAction =>
    actionMenuEntry(page, words, decideForceAlone(moment, { do: action, framework, app: id }).request)
  return [
    { label: t('apps.scale'), run: () => openDialog(page.panels, 'scale', id, framework) },
    { label: t('apps.edit'), run: () => openDialog(page.panels, 'submit', id, framework) },
    ...versionEntries(page, words, app),
    // Marathon has no request that restarts a pod.
    ...(embeddedPod(definition) ? [] : [entryFor('restartApp')]),
    ...(isInBackoff ? [entryFor('resetDelay')] : []),
    entryFor('destroyApp'),
  ]
}

/** An update that changes nothing but one variable, so that Marathon replaces the instances as in any upgrade. */
export function upgradeOf({ framework, point: { id, app } }: AppSnapshot, version: number): ActionDraft {
  const withVersion = (variables: unknown) => ({ ...asObject(variables), [VERSION_VARIABLE]: String(version) })
  const pod = embeddedPod(app)
  if (pod) return { ...podRequest({ ...pod, environment: withVersion(pod['environment']) }, id), framework }
  return { do: 'updateApp', framework, app: { id, env: withVersion(asObject(app)?.['env']) } }
}

/** Marathon refuses an upgrade during a deployment. The deployment of a launch or a scaling can be rolled back too. */
function versionEntries(page: App, words: Words, app: AppSnapshot): readonly MenuAction[] {
  const {
    framework,
    point: { id, deployments },
  } = app
  const moment = actionMoment(page)
  const workload = historyOf(moment).workload(id, framework)
  const rollback = workload && rollbackOf(moment, workload)
  const rollbackEntries = rollback ? [repairEntry(page, words, rollback)] : []
  if (rollback?.do === 'cancelDeployment') return rollbackEntries
  if (deployments.length > 0) {
    const cancel = { do: 'cancelDeployment', framework, app: id } as const
    const label = sharedRollbackLabel(page, words, framework, id) ?? words.t('act.rollBackDeployment', { name: id })
    return [...rollbackEntries, actionMenuEntry(page, words, cancel, label)]
  }
  const version = countStepsUntil(workload?.versions ?? [], moment.ordinal) + 1
  const label = words.with('apps').t('apps.upgrade', { version })
  const brokenLabel = words.with('caption').t('brokenVersion')
  const broken = workload ? [actionMenuEntry(page, words, brokenVersionOf(moment, workload), brokenLabel)] : []
  return [actionMenuEntry(page, words, upgradeOf(app, version), label), ...broken, ...rollbackEntries]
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

export function taskActions(page: App, task: MenuTask): readonly ActionDraft[] {
  const { id, isRunning, hasVolume } = task
  const framework = historyOf(actionMoment(page)).frameworkIdOfName(task.framework)
  const kind = frameworkKind(page, framework)
  const kill = { do: 'killTask', framework, task: id } as const
  const endingActions = isRunning ? (['failTask', 'exceedMemory', 'finishTask'] as const) : []
  const drafts: readonly ActionDraft[] = [
    kill,
    // Marathon's request that kills an instance of a pod has no `scale`.
    ...(kind === 'marathon' && !parsePodTaskId(id) ? [{ ...kill, scale: true }] : []),
    ...(hasVolume ? [{ ...kill, wipe: true }] : []),
    ...endingActions.map((name) => ({ do: name, framework, task: id })),
  ]
  return drafts.filter((draft) => isActionSupportedBy(draft.do, kind))
}

export function taskMenuEntries(page: App, words: Words, task: MenuTask): readonly MenuAction[] {
  const name = shortTaskId(task.id)
  return taskActions(page, task).map((draft) => actionMenuEntry(page, words, draft, taskLabel(words, draft, name)))
}

/** Tasks that ran before the scenario began belong to no job, so each is killed with an action of its own. */
function stopEntries(page: App, words: Words, job: Workload, ids: readonly string[]): readonly MenuAction[] {
  const { id, kind, framework, counts } = job
  if (kind === 'job') {
    const hasTasks = ids.length > 0 || stepAt(counts, actionMoment(page).ordinal)?.wanted
    return hasTasks ? [actionMenuEntry(page, words, { do: 'stopJob', framework, job: id })] : []
  }
  const [first, ...others] = ids.map((task) => ({ do: 'killTask', framework, task }) as const)
  const mayGroup = isLive(page.store.getState()) || allowsGroupAction(page, 'killTask')
  if (!first || others.length === 0 || !mayGroup) return []
  const label = formatActionLabel(words, 'stopJob', { name: id })
  return [{ label, isAction: true, run: () => performGroupAction(page, words, [first, ...others], label) }]
}

/** Stop for a job as a whole, and Kill for each of its live tasks. */
export function jobKillMenu(page: App, words: Words, job: Workload | undefined): readonly MenuGroup[] {
  if (!job || !isActionSupportedBy('killTask', frameworkKind(page, job.framework))) return []
  const { ordinal } = actionMoment(page)
  const ids = job.tasks.flatMap(({ id, steps }) => ((stepAt(steps, ordinal)?.state ?? 'ended') === 'ended' ? [] : id))
  const submenu = () =>
    groupsWithRanges(ids, (part) => [
      { items: part.map((task) => actionMenuEntry(page, words, { do: 'killTask', framework: job.framework, task })) },
    ])
  const killMenu = { label: words.with('apps').t('apps.killTask'), isAction: true, submenu }
  const kills = ids.length > 1 ? [killMenu] : submenu().flatMap(({ items }) => items)
  const items = [...stopEntries(page, words, job, ids), ...kills]
  return items.length > 0 ? [{ items }] : []
}
