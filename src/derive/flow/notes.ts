/** The rows of Flow that come from the history: actions, changes of components, and downloads. */
import { partitionPoint } from '#base/search.ts'
import { targetFrameworkOf } from '#model/actions/traits.ts'
import { stepAt, workloadOwner } from '../history/steps.ts'
import type { Component, ComponentStep, DownloadWait, History, UserAction } from '../history/types.ts'
import { ownerKey } from '../trace/owners.ts'
import type { NoteKind, RowPart } from './types.ts'

const noteAt = (record: number) => ({ record, last: record, framework: null, owner: null, isMinor: false })

function laneOfAction({ action }: UserAction): string {
  if (action.do === 'addAgent') return action.agent.id
  const ends = 'between' in action && Array.isArray(action.between) ? action.between : []
  const named = [action['agent'], ...ends, action['from'], targetFrameworkOf(action)]
  return named.find((id): id is string => typeof id === 'string' && id !== 'master') ?? 'master'
}

function actionPart(step: UserAction): RowPart {
  const { action, ordinal, atMs } = step
  // The same action on all hosts of a rack shares a row.
  const isOnHost = typeof action['agent'] === 'string' || 'between' in action
  const key = isOnHost ? `${action.do} ${atMs}` : `${ordinal}`
  return { ...noteAt(ordinal), kind: 'action', key, lanes: [laneOfAction(step)] }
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

function downloadPart({ download, tasks, start }: DownloadWait): RowPart | null {
  const [task] = tasks
  if (!task) return null
  const owner = workloadOwner(task.workload)
  return {
    ...noteAt(start.ordinal),
    kind: download.kind,
    key: `${ownerKey(owner)} ${task.image}`,
    framework: task.framework,
    owner,
    lanes: [task.agent],
    tasks: [task.id],
  }
}

function itemsFrom<T>(items: readonly T[], ordinalOf: (item: T) => number, first: number): readonly T[] {
  return items.slice(partitionPoint(0, items.length, (index) => ordinalOf(items[index] as T) < first))
}

/** The notes from the record `first` on, in order. */
export function notesFrom(history: History, first: number): RowPart[] {
  const parts: RowPart[] = []
  for (const event of itemsFrom(history.events, ({ step }) => step.ordinal, first)) {
    // A `call` stands for a message of an outside scheduler, which has its own row.
    if (event.kind === 'action' && event.step.action.do !== 'call') parts.push(actionPart(event.step))
    if (event.kind !== 'component') continue
    const kind = noteKindOf(event.component, event.step)
    if (kind) parts.push({ ...noteAt(event.step.ordinal), kind, key: '', lanes: [event.component.id] })
  }
  const downloads = itemsFrom(history.downloadWaits, ({ start }) => start.ordinal, first).map(downloadPart)
  return [...parts, ...downloads.filter((part) => part !== null)].sort((a, b) => a.record - b.record)
}
