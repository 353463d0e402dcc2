/**
 * Follows whether the program of each task runs, which decides the service of its workload. Unlike `processes.ts`, it
 * ignores the master: a program may run on after the master has reported its end, as in a teardown.
 */
import type { Frameworks, TrackedTask } from './frameworks.ts'
import type { ProcessId } from './processes.ts'
import { hasEndedForGood, type TaskKnowledge } from './taskKnowledge.ts'

export function reviewService({ workloadWriter, instance, task, known }: TrackedTask): void {
  workloadWriter.reviewService(instance, task, known.isUp)
}

function setUp(tracked: TrackedTask, isUp: boolean): void {
  tracked.known.isUp = isUp
  reviewService(tracked)
}

export class ProgramTracker {
  private readonly frameworks: Frameworks
  /** By the id of the process's state machine. A framework may use a task's id again while the old program runs. */
  private readonly running = new Map<string, TrackedTask>()
  /** The machines of programs that started before the master knew their task, as in an imported cluster, by task id. */
  private readonly unclaimed = new Map<string, string>()

  constructor(frameworks: Frameworks) {
    this.frameworks = frameworks
  }

  onStart(machine: string, { taskId, framework }: ProcessId): void {
    // Two frameworks may have a task with this id. `processes.ts` has already seen which one's process has started.
    const find = (matches: (known: TaskKnowledge) => boolean): TrackedTask | undefined =>
      this.frameworks.find(framework, ({ tasks }) => {
        const found = tasks.get(taskId)
        return found && !found.known.isUp && matches(found.known) ? found : undefined
      })
    // It misses a process that starts after the master has reported the end of its task.
    const tracked = find(({ process }) => process.state === 'alive') ?? find(hasEndedForGood)
    if (tracked) this.start(machine, tracked)
    else this.unclaimed.set(taskId, machine)
  }

  onExit(machine: string, { taskId }: ProcessId): void {
    const tracked = this.running.get(machine)
    this.running.delete(machine)
    if (tracked) setUp(tracked, false)
    else this.unclaimed.delete(taskId)
  }

  /** The master has just heard of a task. */
  claim(tracked: TrackedTask): void {
    const machine = this.unclaimed.get(tracked.task.id)
    this.unclaimed.delete(tracked.task.id)
    if (machine === undefined) reviewService(tracked)
    else this.start(machine, tracked)
  }

  /** The ends of a host's processes are recorded one by one, but happen together. */
  onPowerOff(agent: string): void {
    for (const tracked of this.running.values()) if (tracked.task.agent === agent) setUp(tracked, false)
  }

  private start(machine: string, tracked: TrackedTask): void {
    this.running.set(machine, tracked)
    setUp(tracked, true)
  }
}
