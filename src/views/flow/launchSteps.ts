/** What an agent does to launch a task: a download, the executor's start and the task's start. */
import { clamp } from '#base/clamp.ts'
import { group } from 'd3'
import { MAX_CHANGES_READ } from '#narration/cluster/launchWait.ts'
import { executorStateMachineId } from '#narration/cluster/tasks.ts'
import { spanOfDownload } from '#facts/history/downloads.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Download, Task } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { tasksOfRow } from './texts.ts'
import type { FlowRow } from './types.ts'

/** An executor reports a new process within this time. A later status update is about something else. */
const REPORT_MS = 2000

export interface LaunchStep {
  readonly kind: Download['kind'] | 'executor' | 'task'
  /** From 0 to 1. Only a download has values in between. */
  readonly progress: number
  /** Infinity if it has not ended by the cursor. */
  readonly endMs: number
}

export interface HostLaunch {
  /** The row's first task on its host. */
  readonly task: Task
  readonly steps: readonly LaunchStep[]
}

export const isDownloadRow = ({ kind }: FlowRow): boolean => kind === 'pull' || kind === 'fetch'

function startSteps(run: RunIndex, task: Task, { ordinal }: Cursor): LaunchStep[] {
  const stepOf = (kind: LaunchStep['kind'], end = Infinity): LaunchStep =>
    end <= ordinal ? { kind, progress: 1, endMs: run.timeOf(end) } : { kind, progress: 0, endMs: Infinity }
  const started = task.processChanges[0]?.ordinal ?? Infinity
  const machine = executorStateMachineId(task.agent, task.executor)
  const changes = stateIndex(run.trace).history(machine, Math.min(ordinal, started), MAX_CHANGES_READ)
  const registered = changes.find(({ state }) => state.startsWith('running'))?.ordinal ?? started
  return [stepOf('executor', registered), stepOf('task', started)]
}

function stepsFromDownload(run: RunIndex, row: FlowRow, task: Task, cursor: Cursor): readonly LaunchStep[] {
  const waits = historyOf(run).downloadWaitsOf(task)
  const index = waits.findIndex(({ start }) => row.records.includes(start.ordinal))
  const wait = waits[index]
  if (!wait) return []
  const { kind, dueMs } = wait.download
  const { fromMs, toMs } = spanOfDownload(wait.download, cursor)
  const progress = clamp((toMs - fromMs) / Math.max(1, dueMs - fromMs), 0, 1)
  const download = { kind, progress, endMs: progress === 1 ? toMs : Infinity }
  // The row of a further download continues the launch.
  if ((waits[index + 1]?.start.ordinal ?? Infinity) <= cursor.ordinal) return [download]
  // A pod's executor starts before the downloads of its containers.
  return [download, ...startSteps(run, task, cursor)].sort((a, b) => a.endMs - b.endMs || 0)
}

/** For each host of a download's row. A launch without a download has its steps in the first row after its start. */
export function launchesOfRow(run: RunIndex, row: FlowRow, cursor: Cursor): readonly HostLaunch[] {
  if (row.isMinor) return []
  const stepsOf = (task: Task): readonly LaunchStep[] => {
    if (isDownloadRow(row)) return stepsFromDownload(run, row, task, cursor)
    const isNew = task.acceptOrdinal >= 0 && row.fromMs - (task.processChanges[0]?.atMs ?? -Infinity) <= REPORT_MS
    const isFromHost = row.kind !== 'status' || row.arrows.some(({ from }) => from === task.agent)
    const hasDownload = task.launch.tasks.some((one) => historyOf(run).downloadWaitsOf(one).length > 0)
    return isNew && isFromHost && !hasDownload ? startSteps(run, task, cursor) : []
  }
  const tasks = tasksOfRow(run, row, isDownloadRow(row) ? row.tasks : row.started)
  return [...group(tasks, ({ agent }) => agent).values()]
    .map(([task]) => ({ task: task as Task, steps: stepsOf(task as Task) }))
    .filter(({ steps }) => steps.length > 0)
}
