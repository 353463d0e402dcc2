/** A row of the app list: name, state, menu, and “Why?” while the app waits. A selected row lists the app's tasks. */
import { asTexts, fieldOf, memberAt } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { amountText } from '#derive/text/amounts.ts'
import type { AppSnapshot } from '#derive/trace/seriesIndex.ts'
import { type AppState, countInstancesInState, classifyAppStatus } from '#derive/history/appState.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt } from '#derive/history/steps.ts'
import type { AppPoint, AppTask } from '#model/trace/series.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import type { ReactNode } from 'react'
import { actionLabel } from '../../../acting/actionLabel.ts'
import { frameworkKindById } from '../../../acting/supportedActions.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { appMenuEntries, taskMenuEntries } from '../../../acting/workMenus.ts'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { MenuButton, type MenuGroup } from '../../../widgets/Menu.tsx'
import { frameworkName, shortTaskId } from '../../../widgets/names.ts'
import { useHasOpenQuestion } from '../../../widgets/useHidesCauses.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { appName } from './appName.ts'
import styles from './apps.module.css'
import { appStatusLine } from './statusLine.ts'
import { BreakableName, OwnerRow, useShowsCause, WhyButton } from './OwnerRow.tsx'

const PROCESS_ACTIONS = ['reloadProcess', 'restartProcess', 'stopProcess'] as const

/** Reload, Restart and Stop on the row of a process, which is the BCS scheduler's equivalent of an app. */
function ProcessButtons({ framework, process }: Readonly<{ framework: string; process: string }>): ReactNode {
  const page = useApp() // The web application, not a Marathon app.
  const words = useWords('apps')
  return (
    <div className={styles.buttons}>
      {PROCESS_ACTIONS.map((name) => {
        const action = { do: name, framework, process }
        const run = (): void => void performUserAction(page, words, action)
        return (
          <Button key={name} aria-label={actionLabel(words, action)} data-tip={words.t(`tip.${name}`)} onClick={run}>
            {words.t(name)}
          </Button>
        )
      })}
    </div>
  )
}

const MAX_TASKS = 40

/** Length of the part at the end of a task's name that distinguishes it from other tasks of the app. */
const SUFFIX_LENGTH = 6

/** The task's name, truncated in the middle if there is not enough room. */
function TaskName({ id }: { readonly id: string }): ReactNode {
  const name = shortTaskId(id)
  return (
    <span className={styles.taskName} title={id}>
      <span>{name.slice(0, -SUFFIX_LENGTH)}</span>
      <span>{name.slice(-SUFFIX_LENGTH)}</span>
    </span>
  )
}

/** A task of the selected app: its state, its agent, and a menu. `keptMb` is the size of its persistent volume. */
function TaskRow({ id, agent, condition, keptMb, framework }: AppTask & { readonly framework: string }): ReactNode {
  const page = useApp()
  const words = useWords('apps')
  const { t, maybe: textOr } = words
  const moment = useShownMoment()
  const latestChange = stepAt(historyOf(moment).task(id, framework)?.steps ?? [], moment.ordinal)
  const liveState = latestChange?.state === 'ended' ? undefined : latestChange?.state
  // Before its launch and after its end, only the scheduler knows the task, so show the scheduler's `condition`.
  const stateText = liveState ? t(`instance.${liveState}`) : textOr(`condition.${condition}`, {}, condition)
  const isRunning = liveState === 'running' || liveState === 'checking' || liveState === 'unhealthy'
  const menuGroups = (): readonly MenuGroup[] => [
    { items: taskMenuEntries(page, words, { id, framework, isRunning, hasVolume: keptMb !== undefined }) },
  ]
  const menuTrigger = <IconButton icon="more" label={t('apps.taskMenu', { name: shortTaskId(id) })} />
  return (
    <li className={styles.task}>
      <span className={styles.taskText}>
        <TaskName id={id} />
        <span className="muted">
          {stateText}
          {agent ? ` · ${agent}` : ''}
          {keptMb === undefined ? null : <span className="flex-row">{t('apps.keeps', { mb: keptMb })}</span>}
        </span>
      </span>
      {agent === null ? null : <MenuButton trigger={menuTrigger} groups={menuGroups} />}
    </li>
  )
}

/** Resources of an instance such as `1 CPU, 128 MB, nginx`; empty if the app's definition is unknown. */
function resourcesText(words: Words, definition: AppPoint['app']): string {
  const amounts = (['cpus', 'mem', 'disk', 'gpus'] as const).flatMap((resource) => {
    const amount = fieldOf(definition, resource)
    const isShown = typeof amount === 'number' && (amount > 0 || resource === 'cpus' || resource === 'mem')
    return isShown ? [amountText(words, resource, amount)] : []
  })
  return words.series([...amounts, ...asTexts([memberAt(definition, ['container', 'docker', 'image'])])])
}

/** Passes a click on the row's text to its name button, which is the control for keyboards and screen readers. */
function forwardClicks(row: HTMLElement | null): () => void {
  const forward = ({ target }: Event): void => {
    if (target instanceof Element && !target.closest('button, [role=menu]')) row?.querySelector('button')?.click()
  }
  row?.addEventListener('click', forward)
  return () => row?.removeEventListener('click', forward)
}

export interface AppRowProps {
  /** The app as its scheduler recorded it last: its id, definition and tasks. */
  readonly snapshot: AppSnapshot
  /** Derived from the run's history: how many instances are wanted, and the states that they are in. */
  readonly state: AppState
  /** Why the app waits, in words. */
  readonly cause: string | null
}

export function AppRow({ snapshot, state, cause }: AppRowProps): ReactNode {
  const page = useApp()
  const words = useWords('apps')
  const { t } = words
  const { id, tasks, app: definition } = snapshot.point
  const { framework } = snapshot
  const { title, path } = appName(id)
  const owner = { framework, app: id }
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const isBcsProcess = useBranch((branch) => frameworkKindById(branch.scenario, framework) === 'bcs')
  const status = classifyAppStatus(state)
  // A health or readiness check may never pass, so an app that waits for one has “Why?” too.
  const hasWhyButton = status === 'waits' || status === 'unhealthy' || countInstancesInState(state, 'checking') > 0
  const isLessonAsking = useHasOpenQuestion() // “Why?” would give away the answer to the lesson's question.
  const showsCause = useShowsCause(owner)
  const resources = resourcesText(words, definition)
  const menuGroups = (): readonly MenuGroup[] => [{ items: appMenuEntries(page, words, snapshot) }]
  return (
    <OwnerRow ref={forwardClicks} data-app={id} name={title} {...{ owner, status }}>
      {isBcsProcess ? null : (
        <MenuButton trigger={<IconButton icon="more" label={t('apps.menu', { name: id })} />} groups={menuGroups} />
      )}
      <div className={styles.state}>
        <p>
          {path === null ? null : (
            <small>
              <BreakableName text={t('inPath', { path })} />
            </small>
          )}{' '}
          {appStatusLine(words, state, { framework: frameworkName(framework), cause: showsCause ? cause : null })}
        </p>
        {hasWhyButton && !isLessonAsking ? <WhyButton id={id} /> : null}
      </div>
      {isBcsProcess && state.counts.wanted > 0 ? <ProcessButtons framework={framework} process={id} /> : null}
      {isSelected ? (
        <div className={styles.more}>
          {resources === '' ? null : <small>{resources}</small>}
          <ul>
            {tasks.slice(0, MAX_TASKS).map((task) => (
              <TaskRow key={task.id} {...task} framework={framework} />
            ))}
          </ul>
        </div>
      ) : null}
    </OwnerRow>
  )
}
