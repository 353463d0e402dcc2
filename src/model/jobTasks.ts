/** The ids of a job's tasks: `ID-0`, `ID-1` and so on, or `ID` for a job without a count. */
export interface Job {
  readonly id: string
  readonly count?: number | null
}

export function taskIdOf({ id, count = null }: Job, index: number): string {
  return count === null ? id : `${id}-${index}`
}

export function hasTaskId(job: Job, task: string): boolean {
  const index = Number(/-(\d+)$/.exec(task)?.[1] ?? 0)
  return index < (job.count ?? Infinity) && taskIdOf(job, index) === task
}
