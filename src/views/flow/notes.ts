/** The rows of Flow that come from the history: actions, changes of components, downloads and checks. */
import { targetFrameworkOf } from '#model/actions/traits.ts'
import { failedChecksSeries } from '#model/trace/series.ts'
import { hostOf, isSameButForHost } from '#narration/cluster/hostGroups.ts'
import { historyOf } from '#facts/history/history.ts'
import { countStepsUntil, stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Component, ComponentStep, Task, TaskStep, UserAction } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { taskOfFirstGraceFailure } from '#facts/trace/failedChecks.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { isBackgroundTask } from './background.ts'
import { MAX_RECOVERY_MS, recoveryMsOf } from './crashLoops.ts'
import type { CheckKind, NoteKind, RowPart } from './types.ts'
import { itemsFrom, noteAt, waitsFrom } from './waits.ts'

function laneOfAction({ action }: UserAction): string {
  if (action.do === 'addAgent') return action.agent.id
  const ends = 'between' in action && Array.isArray(action.between) ? action.between : []
  const named = [action['agent'], ...ends, action['from'], targetFrameworkOf(action)]
  return named.find((id): id is string => typeof id === 'string' && id !== 'master') ?? 'master'
}

/** The first action of the same millisecond that did the same to another host, with the same effect. */
function firstOfHostGroup({ scenario }: RunIndex, actions: readonly UserAction[], step: UserAction): UserAction {
  const { action, atMs } = step
  let first = step
  for (let index = countStepsUntil(actions, step.ordinal) - 2; actions[index]?.atMs === atMs; index -= 1) {
    const earlier = actions[index] as UserAction
    const hasSameEffect = (earlier.action.impossible === undefined) === (action.impossible === undefined)
    if (hasSameEffect && isSameButForHost(scenario, earlier.action, action)) first = earlier
    else if (hostOf(scenario, earlier.action) === hostOf(scenario, action)) break
  }
  return first
}

function actionPart(run: RunIndex, step: UserAction): RowPart {
  const key = `${firstOfHostGroup(run, historyOf(run).actions, step).ordinal}`
  return { ...noteAt(step.ordinal), kind: 'action', key, lanes: [laneOfAction(step)] }
}

function noteKindOf({ kind, steps }: Component, step: ComponentStep): NoteKind | null {
  const before = stepAt(steps, step.ordinal - 1)
  if (kind === 'master') return before?.down === 'recovering' && !step.down ? 'masterLeads' : null
  if (step.down === 'restarting' && before?.down !== 'restarting') return 'abdicates'
  if (before?.down === 'restarting' && !step.down) return 'restarted'
  const begun = step.states.filter((state) => !before?.states.includes(state))
  if (begun.includes('unreachable')) return 'agentUnreachable'
  if (begun.includes('removed')) return kind === 'agent' ? 'agentRemoved' : 'frameworkRemoved'
  if (begun.includes('disconnected')) return kind === 'agent' ? 'agentDisconnected' : 'frameworkDisconnected'
  return null
}

function checkKindOf({ steps }: Task, { state, ordinal }: TaskStep): CheckKind | null {
  const before = stepAt(steps, ordinal - 1)?.state
  if (state === 'unhealthy') return before === state ? null : 'unhealthy'
  return state === 'running' && (before === 'checking' || before === 'unhealthy') ? 'healthy' : null
}

function taskParts(run: RunIndex, kind: RowPart['kind'] | null, task: Task | undefined, record: number): RowPart[] {
  if (!kind || !task || (kind !== 'unhealthy' && isBackgroundTask(run, task, record))) return []
  const owner = workloadOwner(task.workload)
  const key = `${ownerKey(owner)} ${task.image}`
  return [{ ...noteAt(record), kind, key, framework: task.framework, owner, lanes: [task.agent], tasks: [task.id] }]
}

/** No message reports a failure in the grace period. As in the Overview, only the first of a task is drawn. */
function graceFailuresFrom(run: RunIndex, first: number): RowPart[] {
  const series = run.trace.series.get(failedChecksSeries())
  if (!series) return []
  const parts: RowPart[] = []
  for (let point = run.trace.pointIndexAt(series, first - 1) + 1; point < series.ordinals.length; point += 1) {
    const ordinal = series.ordinals[point] as number
    const task = historyOf(run)
      .tasksWithId(taskOfFirstGraceFailure(run.trace, series, point) ?? '', ordinal)
      .at(-1)
    if (stepAt(task?.steps ?? [], ordinal)?.state !== 'ended')
      parts.push(...taskParts(run, 'checkFails', task, ordinal))
  }
  return parts
}

/** The retries of a crash loop that have lasted. Each has its note at the first record after its time of recovery. */
function recoveriesFrom(run: RunIndex, first: number): RowPart[] {
  const earliestMs = run.timeOf(Math.max(0, first - 1)) - MAX_RECOVERY_MS
  return itemsFrom(historyOf(run).tasks, ({ steps }) => steps[0]?.atMs ?? 0, earliestMs).flatMap((task) => {
    const recoveryMs = recoveryMsOf(run, task)
    const record = recoveryMs === null ? -1 : run.trace.ordinalAt(recoveryMs - 1) + 1
    if (record < first || record >= run.trace.count) return []
    const hasEnded = stepAt(task.steps, record)?.state === 'ended'
    return hasEnded ? [] : taskParts(run, 'recovered', task, record)
  })
}

/** The notes from the record `first` on, in order. */
export function notesFrom(run: RunIndex, first: number): RowPart[] {
  const history = historyOf(run)
  const parts = [...graceFailuresFrom(run, first), ...recoveriesFrom(run, first), ...waitsFrom(run, first)]
  for (const event of itemsFrom(history.events, ({ step }) => step.ordinal, first)) {
    // A `call` stands for a message of an outside scheduler, which has its own row.
    if (event.kind === 'action' && event.step.action.do !== 'call') parts.push(actionPart(run, event.step))
    if (event.kind === 'task')
      parts.push(...taskParts(run, checkKindOf(event.task, event.step), event.task, event.step.ordinal))
    if (event.kind !== 'component') continue
    const kind = noteKindOf(event.component, event.step)
    if (kind) parts.push({ ...noteAt(event.step.ordinal), kind, key: '', lanes: [event.component.id] })
  }
  for (const { download, tasks, start } of itemsFrom(history.downloadWaits, (wait) => wait.start.ordinal, first))
    parts.push(...taskParts(run, download.kind, tasks[0], start.ordinal))
  return parts.sort((a, b) => a.record - b.record)
}
