/** Draws an executor that runs several tasks, as a custom one or a pod's does: a frame around their blocks. */
import type { TaskView } from '#narration/cluster/tasks.ts'
import { groups } from 'd3'
import * as bars from './bars.ts'
import { type ClusterWords, ownerName } from './clusterText.ts'
import type { Note } from './fitNote.ts'
import type { Box } from './scene.ts'

const FRAME_MARGIN = { x: 1, y: 2 }

function byExecutor(tasks: readonly TaskView[]): [key: string, tasks: TaskView[]][] {
  return groups(tasks, ({ owner, executor }) => `${owner.framework} ${executor}`)
}

/** Puts the tasks of one executor side by side. */
export const inExecutorOrder = (tasks: readonly TaskView[]): TaskView[] => byExecutor(tasks).flatMap(([, own]) => own)

/** `tasks` are in executor order, and their blocks begin at the amount `start`. */
export function executorFrames(bar: bars.Bar, tasks: readonly TaskView[], start: number): Box[] {
  if (bar.height < bars.MIN_LABELLED_HEIGHT) return []
  const placed = bars.endToEnd(byExecutor(tasks), ([, own]) => bars.sumOfTaskAmounts(own, bar), start)
  return placed.flatMap(({ item: [key, own], from, to }) => {
    if (own.length < 2) return []
    const { x, y, width, height } = bars.barSegment(bar, from, to - from)
    const corner = { x: x - FRAME_MARGIN.x, y: y - FRAME_MARGIN.y }
    const size = { width: width + 2 * FRAME_MARGIN.x, height: height + 2 * FRAME_MARGIN.y }
    return { key: `${bar.key} executor ${key}`, ...corner, ...size, variant: 'frame', isOverlay: true }
  })
}

/** Says what the frames on an agent's card mean. Null without any. */
export function sharedExecutorNote({ t }: ClusterWords, tasks: readonly TaskView[]): Note | null {
  const shared = byExecutor(tasks).flatMap(([, own]) => (own.length > 1 ? [own] : []))
  const sharing = shared.flat()
  if (!sharing[0]) return null
  const params = { tasks: sharing.length, count: shared.length, name: ownerName(sharing[0].owner) }
  const text = t(shared.length === 1 ? 'note.sharedExecutor' : 'note.sharedExecutors', params)
  return { text, short: [t('note.sharedExecutors', params), t('brief.executors')], isMinor: true }
}
