/** The head of the track of a job or of plain tasks, which are known by their framework, or of an idle framework. */
import { censusAt } from '#facts/history/census.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import { QUEUE_FACTOR } from '#facts/history/thresholds.ts'
import type { Workload } from '#facts/history/types.ts'
import { hasUnreportedInstance } from '#facts/history/unreported.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type AppStatus, instancesOfKind, schedulerOutageAt } from '#facts/why/appState.ts'
import type { ReactNode } from 'react'
import { componentActionMenu } from '../../../acting/actionMenus.ts'
import { jobKillMenu } from '../../../acting/workMenus.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { causeText } from './causeText.ts'
import { Details, type HeadFacts, type HeadItem, HeadMenu, OwnerHead, useShowsCause } from './OwnerHead.tsx'
import { type StatusText, withSchedulerOutage } from './statusLine.ts'

interface Subject {
  readonly moment: TraceMoment
  readonly framework: string
  readonly name: string
  readonly workload: Workload | undefined
}
type FrameworkProps = Subject & { readonly item: HeadItem }

const specOf = ({ moment, framework }: Subject) => moment.scenario.frameworks.find(({ id }) => id === framework)

/** Serving tasks are called running. A job wants a task until the master has heard that it finished, but we do not. */
function taskCounts(moment: TraceMoment, workload: Workload | undefined) {
  if (!workload) return { running: 0, wanted: 0, dead: 0 }
  const { serving: believed = 0, wanted = 0 } = stepAt(workload.counts, moment.ordinal) ?? {}
  const running = serviceAt(workload, moment.ordinal)
  const instances = running === believed ? [] : censusAt(moment, workload)
  const finished = instances.filter(({ end, belief }) => end === 'finished' && belief === 'serving').length
  return { running, wanted: wanted - finished, dead: instancesOfKind({ instances }, 'dead').length }
}

function useFrameworkState(props: Subject): StatusText & { status: AppStatus } {
  const { moment, framework, workload } = props
  const words = useWords('apps')
  const { t } = words
  const showsCause = useShowsCause({ framework, app: null })
  const { running, wanted, dead } = taskCounts(moment, workload)
  const total = Math.max(running, wanted)
  const hasUnreported = workload && hasUnreportedInstance(moment.trace, workload, moment.ordinal)
  const count =
    total === 0 ? t('noTasks') : t(hasUnreported ? 'tasksStarted' : 'tasksRunning', { running, wanted: total })
  const numbers = total === 0 ? t('queueShort', { running }) : t('numbers', { running, wanted: total })
  const stated = (status: AppStatus, remark: string | null) => {
    return { status, numbers, short: count, full: remark === null ? count : t('and', { first: count, rest: remark }) }
  }
  const outage = schedulerOutageAt(moment, framework)
  // A batch framework leaves by itself once its tasks are done, which is no outage.
  const isFinishedBatch = specOf(props)?.kind === 'batch' && wanted === 0
  if (outage !== null && !isFinishedBatch) {
    const isComplete = running > 0 && running >= wanted
    const text = withSchedulerOutage(words, stated('runs', null), outage, framework)
    return { ...text, status: isComplete ? 'runs' : 'unhealthy' }
  }
  if (dead > 0) return stated('unhealthy', t('dead', { count: dead }))
  if (!workload || running >= wanted) return stated(running > 0 ? 'runs' : 'stopped', null)
  if (running > 0 && wanted > QUEUE_FACTOR * running) {
    const full = t(hasUnreported ? 'queueStarted' : 'queue', { running, waiting: wanted - running })
    return { status: 'waits', full, short: t(hasUnreported ? 'queueStartedShort' : 'queueShort', { running }) }
  }
  const cause = showsCause ? causeText(words, moment, workload) : null
  return stated('waits', cause === null ? null : t('waitsFor', { cause }))
}

export function useFrameworkFacts(props: Subject): HeadFacts {
  const { status, ...state } = useFrameworkState(props)
  const hasWhy = specOf(props)?.kind === 'batch' && (status === 'waits' || status === 'unhealthy')
  return { name: props.name, status, state, hasWhy }
}

export function FrameworkHead(props: FrameworkProps): ReactNode {
  const { item, framework } = props
  const app = useApp()
  const words = useWords('apps')
  const facts = useFrameworkFacts(props)
  return (
    <OwnerHead
      data-framework={framework}
      data-job={props.workload?.id}
      owner={{ framework, app: null }}
      item={item}
      facts={facts}
    >
      <HeadMenu
        label={words.t('apps.menu', { name: frameworkName(framework) })}
        groups={() => [...jobKillMenu(app, words, props.workload), ...componentActionMenu(app, words, framework)]}
      />
    </OwnerHead>
  )
}

/** `note`: what its tasks have failed of. */
export function FrameworkDetails({
  note,
  ...props
}: FrameworkProps & { readonly note: string | undefined }): ReactNode {
  const { t, series } = useWords('drf')
  const role = t('role', { role: series(specOf(props)?.roles ?? []) })
  return <Details item={props.item} facts={useFrameworkFacts(props)} more={[note, role]} />
}
