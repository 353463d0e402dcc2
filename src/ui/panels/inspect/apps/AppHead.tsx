/** The head of an app's track: name, state, menu, and “Why?” while the app waits. Unfolded, it has a line of details. */
import { asTexts, fieldOf, memberAt } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { appName } from '#facts/trace/appName.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { amountText } from '#narration/text/amounts.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { appStateAt, classifyAppStatus, instancesOfKind } from '#facts/why/appState.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { ReactNode } from 'react'
import { actionLabel } from '../../../acting/actionLabel.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { appMenuEntries } from '../../../acting/workMenus.ts'
import { useBranchNote } from '../../../widgets/BranchNote.tsx'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useHasOpenQuestion } from '../../../widgets/useHidesCauses.ts'
import { causeText } from './causeText.ts'
import styles from './heads.module.css'
import { Details, type HeadItem, HeadMenu, OwnerHead, useShowsCause } from './OwnerHead.tsx'
import { appStatusText } from './statusLine.ts'

export const PROCESS_ACTIONS = ['reloadProcess', 'restartProcess', 'stopProcess'] as const

/** Reload, Restart and Stop in the head of a process, which is the BCS scheduler's equivalent of an app. */
function ProcessButtons({ framework, process }: Readonly<{ framework: string; process: string }>): ReactNode {
  const page = useApp() // The web application, not a Marathon app.
  const words = useWords('apps')
  const branchNote = useBranchNote()
  return (
    <div className={styles.buttons} data-not-exported>
      {PROCESS_ACTIONS.map((name) => {
        const action = { do: name, framework, process }
        const run = (): void => void performUserAction(page, words, action)
        return (
          <Button
            key={name}
            aria-label={actionLabel(words, action)}
            data-tip={branchNote ?? words.t(`tip.${name}`)}
            onClick={run}
          >
            {words.t(name)}
          </Button>
        )
      })}
    </div>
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

interface AppProps {
  readonly item: HeadItem
  readonly moment: TraceMoment
  readonly workload: Workload
  /** The app as its scheduler recorded it last: its id, definition and tasks. */
  readonly snapshot: AppSnapshot | undefined
}

/** How the app is at the cursor. `app` is null before its submission and after its end, when it has a track too. */
export function useAppAtCursor({ moment, workload, snapshot }: Omit<AppProps, 'item'>) {
  const words = useWords('apps')
  const showsCause = useShowsCause(workloadOwner(workload))
  const isLessonAsking = useHasOpenQuestion() // “Why?” would give away the answer to the lesson's question.
  const state = snapshot && appStateAt(moment, snapshot)
  const name = appName(moment.scenario, workload.framework, workload.id)
  if (!state) {
    const count = serviceAt(workload, moment.ordinal)
    const absence = words.t(stepAt(workload.counts, moment.ordinal) ? 'gone' : 'notYet')
    const full = count > 0 ? words.t('goneButServing', { count }) : absence
    const text = { full, short: count > 0 ? words.t('servingOnly', { serving: count }) : full }
    return { app: null, facts: { name, status: 'stopped', state: text, hasWhy: false } as const }
  }
  const status = classifyAppStatus(state)
  const cause = status === 'waits' && showsCause ? causeText(words, moment, workload) : null
  const text = appStatusText(words, state, cause)
  // A check may never pass, and an instance that is cut off may be replaced, so these have “Why?” too.
  const isInDoubt = (['checking', 'cutOff'] as const).some((kind) => instancesOfKind(state, kind).length > 0)
  const isWaiting = status === 'waits' || status === 'unhealthy' || isInDoubt
  const { instances = 0, expected = 0 } = stepAt(workload.service, moment.ordinal) ?? {}
  const facts = { name, status, state: text, isDegraded: instances < expected, hasWhy: isWaiting && !isLessonAsking }
  return { app: { snapshot, state }, facts }
}

export function AppHead(props: AppProps): ReactNode {
  const { item, workload } = props
  const page = useApp()
  const words = useWords('apps')
  const { app, facts } = useAppAtCursor(props)
  const { id, framework } = workload
  const head = { item, facts, owner: workloadOwner(workload) }
  if (!app) return <OwnerHead {...head} />
  const isProcess = workload.kind === 'process'
  const groups = () => [{ items: appMenuEntries(page, words, app.snapshot) }]
  return (
    <OwnerHead {...head} data-app={id}>
      {isProcess ? null : <HeadMenu label={words.t('apps.menu', { name: facts.name })} groups={groups} />}
      {isProcess && app.state.counts.wanted > 0 ? <ProcessButtons framework={framework} process={id} /> : null}
    </OwnerHead>
  )
}

/** `note`: what its tasks have failed of. */
export function AppDetails({ note, ...props }: AppProps & { readonly note: string | undefined }): ReactNode {
  const words = useWords()
  const { app, facts } = useAppAtCursor(props)
  const size = app ? resourcesText(words, app.snapshot.point.app) : undefined
  return <Details item={props.item} facts={facts} more={[note, size]} />
}
