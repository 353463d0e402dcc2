/** Finds out whether the log that the user should read next is among those that they have loaded. */
import type { nextLogFor } from '#features/logs/model/patterns/advice.ts'
import type { LoggedTask, LogLine, LogReport } from '#features/logs/model/report.ts'

export type NextLog = ReturnType<typeof nextLogFor>

const PROGRAM_OF_LOG: Partial<Record<NextLog, 'agent' | 'master' | 'scheduler' | 'kernel'>> = {
  agent: 'agent',
  master: 'master',
  marathon: 'scheduler',
  kernel: 'kernel',
}

/** Of several files of that program, only one that has `line` or a line about the task can be the right one. */
export function loadedLogFor({ files }: LogReport, log: NextLog, task: LoggedTask | null, line: LogLine) {
  const program = PROGRAM_OF_LOG[log]
  if (!program) return null
  const ofProgram = files.filter(({ programs }) => programs.includes(program))
  const taskLines = task ? [task, ...task.updates].flatMap(({ steps }) => Object.values(steps)) : []
  const related = [line, ...taskLines].map((one) => one && files[one.file])
  const file = ofProgram.length === 1 ? ofProgram[0] : related.find((one) => one && ofProgram.includes(one))
  return file ? { program, name: file.name } : null
}
