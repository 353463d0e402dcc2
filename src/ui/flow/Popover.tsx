/** The popover above a clicked box or task; on a phone, a sheet. It is not modal, so playback and its keys go on. */
import { taskBarsOf } from '#views/flow/bars.ts'
import { decisionShownAt } from '#views/flow/shares.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { versionLabel } from '#views/flow/versions.ts'
import { historyOf } from '#facts/history/history.ts'
import { taskAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import { clamp } from '#base/clamp.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { dockStore } from '#store/session/dock.ts'
import type { OpenBox } from '#store/session/session.ts'
import { type CSSProperties, type ReactNode, type RefObject, useEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { IconButton } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useShownMoment } from '../widgets/moment.ts'
import { componentName } from '../widgets/names.ts'
import { ComponentDetails, ComponentState, taskName } from './ComponentDetails.tsx'
import { type Lane, type Lanes, placeCpus } from './lanes.ts'
import styles from './popover.module.css'
import { TaskMachines, TaskState } from './TaskMachines.tsx'

const WIDTH_PX = 320
const EDGE_PX = 6
/** The pointer below the popover stays this far from its corners. */
const POINTER_INSET_PX = 18

interface PopoverProps {
  readonly box: OpenBox
  readonly lanes: Lanes
  /** The size of the sheet above the boxes. */
  readonly width: number
  readonly height: number
  readonly scrollX: number
}

/** Takes the focus if the user has opened it, and gives it to its box when it closes. A link leaves the focus alone. */
function useFocusFromBox(popover: RefObject<HTMLElement | null>, laneId: string | undefined): void {
  useEffect(() => {
    const isOpenedByUser = navigator.userActivation?.isActive ?? false
    if (!isOpenedByUser) return undefined
    popover.current?.focus({ preventScroll: true })
    return () => {
      if (document.activeElement !== document.body) return
      const button = document.querySelector<HTMLElement>(
        `[data-flow] [data-head="${CSS.escape(laneId ?? '')}"] > button`,
      )
      button?.focus({ preventScroll: true })
    }
  }, [popover, laneId])
}

/** A popover opens away from the labels, which lie between the schedulers and the master. */
const opensRight = ({ kind }: Lane): boolean => kind === 'master' || kind === 'agent'

/** What the popover points at, from the box's left edge: a task's block, or else the box's nearer corner. */
function targetIn(lanes: Lanes, lane: Lane, task: Task | undefined, now: TraceMoment): number {
  const range = task && taskBarsOf(runIndex(now.trace, now.scenario)).find((bar) => bar.task === task)?.ranges[0]
  if (!range) return opensRight(lane) ? lane.width - POINTER_INSET_PX : POINTER_INSET_PX
  const { x, width } = placeCpus(lanes, lane, range)
  return x + width / 2
}

/** `target`: what the popover points at, from the sheet's left edge. */
function placeAt(target: number, lane: Lane, width: number, height: number): CSSProperties {
  const wanted = opensRight(lane) ? target - POINTER_INSET_PX : target + POINTER_INSET_PX - WIDTH_PX
  const left = clamp(wanted, EDGE_PX, Math.max(EDGE_PX, width - WIDTH_PX - EDGE_PX))
  const pointer = clamp(target - left, POINTER_INSET_PX, WIDTH_PX - POINTER_INSET_PX)
  return {
    '--left': `${left}px`,
    '--width': `${WIDTH_PX}px`,
    '--room': `${height}px`,
    '--pointer': `${pointer}px`,
  } as CSSProperties
}

/** The moment of the selected row, whose explanation stands beside the popover; otherwise the present. */
function useMomentOfRow(present: TraceMoment) {
  const sheet = flowSheetOf(present)
  const index = useSession(selectedRowIndex)
  const row = sheet.rows[index]
  if (!row) return { now: present, isPast: false, decision: decisionShownAt(present) }
  const now = momentOfRecord(present, row.stop)
  return { now, isPast: now.ordinal < present.ordinal, decision: row.kind === 'offer' ? (row.turn ?? null) : null }
}

export function Popover({ box, lanes, width, height, scrollX }: PopoverProps): ReactNode {
  const { intents } = useApp()
  const words = useWords('flow')
  const present = useShownMoment()
  const { now, isPast, decision } = useMomentOfRow(present)
  const popover = useRef<HTMLElement>(null)
  const dockTab = useStore(dockStore, ({ tab }) => tab)
  const history = historyOf(now)
  // Before its launch, a task is known only from later records.
  const task = box.framework
    ? (taskAt(history, box.framework, box.id, now.ordinal) ?? history.task(box.id, box.framework))
    : undefined
  const lane = lanes.byId.get(task?.agent ?? box.id)
  useFocusFromBox(popover, lane?.id)
  if (!lane || (box.framework && !task)) return null
  const target = lane.left + targetIn(lanes, lane, task, now) - (lane.kind === 'agent' || !lanes.isSticky ? scrollX : 0)
  const isScrolledAway = target > width || target < (lane.kind === 'agent' && lanes.isSticky ? lanes.hostsLeft : 0)
  const name = task
    ? taskName({ name: task.workload.id || task.id, version: versionLabel(task, now.ordinal) }, task.id)
    : ''
  const title = task ? words.t('taskOn', { name, host: task.agent }) : componentName(words, lane.id)
  return (
    <section
      ref={popover}
      className={styles.popover}
      style={placeAt(target, lane, width, height)}
      tabIndex={-1}
      aria-label={title}
      data-component={box.id}
      data-detached={isScrolledAway || undefined}
      data-dock={dockTab ?? undefined}
      data-popover
    >
      <header>
        <div>
          <h2>{title}</h2>
          {task ? <TaskState task={task} now={now} /> : <ComponentState lane={lane} now={now} />}
          {isPast ? (
            <time className={styles.state}>{words.t('inspector.at', { s: words.number(now.at / 1000, 1) })}</time>
          ) : null}
        </div>
        <IconButton
          data-not-exported
          icon="cross"
          label={words.t('dialog.close')}
          onClick={() => intents.openBox(null)}
        />
      </header>
      <div className={styles.content}>
        {task ? <TaskMachines task={task} now={now} /> : <ComponentDetails {...{ lane, now, present, decision }} />}
      </div>
    </section>
  )
}
