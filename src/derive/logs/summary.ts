/** What was read, in sentences. */
import type { ReadLogs } from '#model/logs/readLogs.ts'
import { MAX_TASKS } from '#model/logs/report.ts'
import type { SayLogs } from './cases.ts'

/** Up to this number, files without a log line are named. */
const MAX_NAMED = 5

export function readingSummary(
  say: SayLogs,
  { report: { files, hasMoreTasks }, skipped }: ReadLogs,
): readonly string[] {
  const sum = (key: 'lines' | 'understood'): number => files.reduce((all, file) => all + file[key], 0)
  const others = files.filter(({ isLog }) => !isLog).map(({ name }) => name)
  const name =
    others.slice(0, MAX_NAMED).join(', ') + (others.length > MAX_NAMED ? ` (+${others.length - MAX_NAMED})` : '')
  return [
    say('understood', { understood: sum('understood'), lines: sum('lines') }),
    ...(others.length > 0 ? [say('notLog', { name })] : []),
    ...(skipped > 0 ? [say('skipped', { count: skipped })] : []),
    ...(hasMoreTasks ? [say('moreTasks', { count: MAX_TASKS })] : []),
  ]
}
