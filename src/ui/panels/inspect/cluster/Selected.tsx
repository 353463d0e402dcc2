/**
 * Details and actions of the task that the user has selected in the cluster picture; `highlight` holds that
 * selection. `Timing` shows the phases of the app that is open in the sequence diagram. A `Launch` is one
 * task with its states and the phases of its start, up to the `moment` of playback. Its `owner` is an app or framework.
 */
import { type Launch, launchOfTask } from '#narration/cluster/launch.ts'
import { taskMarksAt } from '#narration/cluster/tasks.ts'
import { timingAt } from '#narration/result/timing.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { isTerminal } from '#model/taskState.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import type { ReactNode } from 'react'
import { frameworkKindById } from '../../../acting/supportedActions.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { taskActions, taskMenuEntries } from '../../../acting/workMenus.ts'
import { ResultPhases } from '../../../caption/ResultView.tsx'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { onSingleClick } from '../../../widgets/doubleClick.ts'
import { MenuButton, type MenuGroup } from '../../../widgets/Menu.tsx'
import { shortTaskId } from '../../../widgets/names.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { useArrivedMoment } from '../../../widgets/useMoment.ts'
import { BranchNote } from '../../../widgets/BranchNote.tsx'
import { TaskStrips } from '../machine/Strips.tsx'
import styles from './cluster.module.css'
import { ownerName, versionLabel } from './clusterText.ts'
import { phasesScene, phaseTime } from './phases.ts'
import { SceneView } from './SceneView.tsx'
import { useSceneContext, useSubject } from './useCluster.ts'

/** Kill and Fail have buttons; the task's menu is shown only if it has more entries than that. */
const TASK_BUTTONS = ['killTask', 'failTask'] as const

/** A button for each of the main actions, and optionally a menu with all actions. */
export function Actions({
  actions,
  menu,
}: {
  actions: ActionDraft[]
  menu: (() => readonly MenuGroup[]) | null
}): ReactNode {
  const app = useApp()
  const { words } = useSceneContext()
  return (
    <div className="flex-wrap">
      {actions.map((action) => (
        <Button key={action.do} onClick={onSingleClick(() => performUserAction(app, words, action))}>
          {words.maybe(`do.${action.do}`, {}, action.do)}
        </Button>
      ))}
      {menu ? <MenuButton trigger={<IconButton icon="more" label={words.t('do.more')} />} groups={menu} /> : null}
      <BranchNote />
    </div>
  )
}

function Head({ title }: { readonly title: string }): ReactNode {
  const { highlight } = useApp()
  const { t } = useSceneContext().words
  return (
    <header>
      <h2>{title}</h2>
      <IconButton icon="cross" label={t('selected.clear')} onClick={highlight.clear} />
    </header>
  )
}

/** Nothing for a task that has ended. */
export function TaskActions({ launch: { id, owner, states } }: { readonly launch: Launch }): ReactNode {
  const app = useApp()
  const { words } = useSceneContext()
  if (isTerminal(states.at(-1) ?? '')) return null
  const task = { id, framework: owner.framework, isRunning: states.at(-1) === 'TASK_RUNNING' }
  const all = taskActions(app, task)
  const actions = TASK_BUTTONS.flatMap((name) => all.find((action) => action.do === name) ?? [])
  const menu = () => [{ items: taskMenuEntries(app, words, task) }]
  return <Actions actions={actions} menu={all.length > actions.length ? menu : null} />
}

type LaunchProps = { readonly moment: TraceMoment; readonly launch: Launch }

/** What there is to say about a task besides its state. */
export function useTaskFacts(moment: TraceMoment, launch: Launch | null): readonly string[] {
  const { words } = useSceneContext()
  const { t } = words
  if (!launch) return []
  // `discrepancy` says how the real process differs from what the master believes.
  const { health, version, discrepancy, stop } = taskMarksAt(moment, launch)
  const hasEnded = isTerminal(launch.states.at(-1) ?? '')
  return [
    (discrepancy === 'dead' || discrepancy === 'stillRunning') && t(`fact.${discrepancy}`),
    stop && t(stop),
    ...(hasEnded ? [launch.reason] : [health && t(`health.${health}`), version && versionLabel(words, version)]),
  ].filter((fact): fact is string => Boolean(fact))
}

function TaskDetails({ moment, launch }: LaunchProps): ReactNode {
  const { t } = useSceneContext().words
  const place = t('selected.where', { task: shortTaskId(launch.id), agent: launch.agent })
  return (
    <>
      <p>{[place, ...useTaskFacts(moment, launch)].join(' · ')}</p>
      <TaskActions launch={launch} />
      <TaskStrips framework={launch.owner.framework} id={launch.id} />
    </>
  )
}

/** A task's details, and a chart of the phases of its launch. */
function LaunchSection({ moment, launch }: LaunchProps): ReactNode {
  const context = useSceneContext()
  const { t } = context.words
  const { owner, phases, progress } = launch
  const isBcsProcess = frameworkKindById(moment.scenario, owner.framework) === 'bcs' // Tencent's scheduler.
  const time = phaseTime(context.words, (phases.at(-1)?.toMs ?? 0) - (phases[0]?.fromMs ?? 0))
  const title = t(owner.app === null ? 'selected.task' : 'selected.instance', { name: ownerName(owner) })
  const layout = (width: number) => phasesScene(launch, { ...context, width }, isBcsProcess)
  return (
    <section className={styles.section} aria-label={t('selected.title')}>
      <Head title={title} />
      <TaskDetails moment={moment} launch={launch} />
      {phases.length > 0 ? <h3>{t(`launch.${progress}`, { time })}</h3> : null}
      {phases.length > 0 ? <SceneView label={t('launch.title')} layout={layout} /> : null}
    </section>
  )
}

/** Where the time went for the selected owner, else for the one in the diagram, else for any. */
export function Timing(): ReactNode {
  const moment = useArrivedMoment()
  const { words } = useSceneContext()
  const owner = useSubject(moment)
  const timing = timingAt(moment.now, useWords(), (candidate) => owner === null || isHighlighted(owner, candidate))
  if (useHidesCauses()) return <p className="muted">{words.t('timing.hidden')}</p>
  if (!timing?.phases.length) return <p className="muted">{words.t(timing ? 'timing.none' : 'launch.none')}</p>
  const { scope, name, time } = timing
  return (
    <section className={styles.section} aria-label={words.t('launch.title')}>
      <h2>{words.t(`timing.${scope}`, { name, time })}</h2>
      <ResultPhases result={timing} />
    </section>
  )
}

export function Selected(): ReactNode {
  const moment = useShownMoment()
  const {
    highlight: { task, owner },
    words,
  } = useSceneContext()
  if (task === null || owner === null) return null
  const launch = launchOfTask(moment, owner.framework, task)
  if (launch) return <LaunchSection moment={moment} launch={launch} />
  // The cursor is before the launch. The head still leads back to the tabs.
  return (
    <section className={styles.section} aria-label={words.t('selected.title')}>
      <Head title={shortTaskId(task)} />
      <p>{words.t('state.notStarted')}</p>
    </section>
  )
}
