import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { isProcessRunning, stepAt, tasksUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { DisplayedRun } from '#views/subjects/lessonSubject.ts'
import { matchesRecord, matchesValue } from '#views/subjects/recordPattern.ts'
import type { Subject } from '#model/lesson/document.ts'

function isUpdatedAtCursor({ trace, cursor }: DisplayedRun, { id }: Task): boolean {
  return matchesRecord(trace, cursor, { type: 'task', where: { task: id } })
}

/**
 * The task whose state machines go with a part: one that it points at, one whose status update it stops at, or else
 * the newest of its app or on its agent. Null if the machines are chosen as they are outside a lesson.
 */
export function taskOfSubjects(run: DisplayedRun, subjects: readonly Subject[]): Task | null {
  const tasks = tasksUntil(historyOf(run), run.cursor)
  const newest = (kinds: readonly Subject['kind'][], idOf: (task: Task) => string | null): Task | undefined => {
    const patterns = subjects.flatMap((subject) => (kinds.includes(subject.kind) && 'id' in subject ? subject.id : []))
    return tasks.findLast((task) =>
      patterns.some((pattern) => idOf(task) !== null && matchesValue(pattern, idOf(task))),
    )
  }
  const named =
    newest(['task', 'bar'], ({ id }) => id) ??
    newest(['beliefs'], ({ workload }) => workload.id) ??
    newest(['beliefs'], ({ agent }) => agent)
  if (named) return named
  const rows = subjects.filter((subject) => subject.kind === 'row')
  const pointsAtCursor = rows.some(({ match, ordinal }) => !match && ordinal === undefined)
  const updated = rows.length > 0 ? tasks.findLast((task) => isUpdatedAtCursor(run, task)) : undefined
  const pointsAtItsTrack = subjects.some((subject) => subject.kind === 'track' && subject.id === updated?.workload.id)
  if (rows.length > 0) return ((pointsAtCursor || pointsAtItsTrack) && updated) || null
  const ofApp = newest(['app', 'track'], ({ workload }) => workload.id)
  // A running task does not explain why another instance of its app is missing.
  if (ofApp && stepAt(ofApp.steps, run.cursor)?.state === 'running' && lacksInstances(ofApp.workload, run.cursor))
    return null
  return ofApp ?? newest(['agent'], (task) => (isProcessRunning(task, run.cursor) ? task.agent : null)) ?? null
}
