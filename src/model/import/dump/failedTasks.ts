/** Counts the failed tasks in a dump, because the rebuilt cluster starts without its past. */
import { canonicalPath, parsePodTaskId, parseTaskId } from '../../marathon/ids.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import type { Notes } from '../note.ts'
import type { DumpedFramework } from './read.ts'

/** `apps`: the imported apps and pods of a Marathon. The tasks of any other framework are counted together. */
export function countFailedTasks(framework: DumpedFramework, apps: readonly JsonDocument[] | null, notes: Notes) {
  const counts = new Map<string | undefined, number>()
  for (const id of framework.failed) {
    const app = apps ? (parseTaskId(id) ?? parsePodTaskId(id))?.app : undefined
    counts.set(app, (counts.get(app) ?? 0) + 1)
  }
  const imported = new Set(apps?.map(({ id }) => canonicalPath(String(id))))
  const sorted = [...counts].sort(([, a], [, b]) => b - a)
  for (const [app, count] of sorted) {
    const key = app === undefined || imported.has(app) ? 'failedTasks' : 'onlyFailedTasks'
    notes.add(key, `${app ?? (framework.name || framework.id)} (${count})`)
  }
  return sorted.map(([app, count]) => ({ ...(app && { app }), count }))
}
