/**
 * Follows whether the program of each task runs and serves (`ServiceStep`). Unlike `processes.ts`, it
 * ignores the master: a program may run on after the master has reported its end, as in a teardown.
 */
import type { Checker, HealthNote } from '#model/trace/causes.ts'
import type { ComponentWriter } from './components.ts'
import type { Frameworks, TrackedTask } from './frameworks.ts'
import type { HistoryLog } from './log.ts'
import type { ProcessId } from './processes.ts'
import { hasEndedForGood, type TaskKnowledge } from './taskKnowledge.ts'
import type { ComponentState } from './types.ts'

export class ProgramTracker {
  private readonly log: HistoryLog
  private readonly components: ComponentWriter
  private readonly frameworks: Frameworks
  /** By the id of the process's state machine. A framework may use a task's id again while the old program runs. */
  private readonly running = new Map<string, TrackedTask>()
  /** The machines of programs that started before the master knew their task, as in an imported cluster, by task id. */
  private readonly unclaimed = new Map<string, string>()
  /** The last note of each process that has one: by its machine, and by its task while it runs. */
  private readonly healthByMachine = new Map<string, HealthNote>()
  private readonly healthByTask = new Map<TrackedTask, HealthNote>()
  /** The programs that would pass their checks, and wait for the first. */
  private readonly awaitingCheck = new Set<TrackedTask>()

  constructor(log: HistoryLog, components: ComponentWriter, frameworks: Frameworks) {
    this.log = log
    this.components = components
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
    this.healthByMachine.delete(machine)
    if (tracked) this.stop(tracked)
    else this.unclaimed.delete(taskId)
  }

  /** The master has just heard of a task. */
  claim(tracked: TrackedTask): void {
    const machine = this.unclaimed.get(tracked.task.id)
    this.unclaimed.delete(tracked.task.id)
    if (machine === undefined) this.review(tracked)
    else this.start(machine, tracked)
  }

  /** The ends of a host's processes are recorded one by one, but happen together. */
  onPowerOff(agent: string): void {
    for (const tracked of this.running.values()) if (tracked.task.agent === agent) this.stop(tracked)
  }

  onHealth(note: HealthNote): void {
    this.healthByMachine.set(note.process, note)
    const tracked = this.running.get(note.process)
    if (!tracked) return
    this.healthByTask.set(tracked, note)
    this.review(tracked)
  }

  /** An outage or a cut link may have taken away the check that a program waits for. */
  onOutage(): void {
    for (const tracked of this.awaitingCheck) this.review(tracked)
  }

  review(tracked: TrackedTask): void {
    const { workloadWriter, instance, task, known } = tracked
    const health = this.healthByTask.get(tracked)
    const wouldPass = known.isUp && (!health || (!health.isSick && known.needs.every((need) => health[need])))
    known.serves = wouldPass && !known.unconvinced.some((checker) => this.canProbe(checker, tracked))
    if (known.serves && known.unconvinced.length > 0) known.unconvinced = []
    if (wouldPass && !known.serves) this.awaitingCheck.add(tracked)
    else this.awaitingCheck.delete(tracked)
    workloadWriter.reviewService(instance, task, known.isUp)
  }

  private canProbe(checker: Checker, { task: { agent, framework, workload }, known }: TrackedTask): boolean {
    const { components, log } = this
    const isIn = (id: string, ...states: readonly ComponentState[]): boolean =>
      components.statesOf(id).some((state) => states.includes(state))
    // The containers of a pod are checked through their agent.
    if (checker === 'executor') return workload.kind !== 'pod' || !isIn(agent, 'down')
    if (isIn(framework, 'down', 'removed') || log.links.cutAt([framework], [agent], log.ordinal) !== null) return false
    return known.isSeenRunning || ![agent, 'master', framework].some((id) => isIn(id, 'down', 'cutOff'))
  }

  private start(machine: string, tracked: TrackedTask): void {
    const health = this.healthByMachine.get(machine)
    if (health) this.healthByTask.set(tracked, health)
    this.running.set(machine, tracked)
    tracked.known.isUp = true
    this.review(tracked)
  }

  private stop(tracked: TrackedTask): void {
    this.healthByTask.delete(tracked)
    tracked.known.isUp = false
    this.review(tracked)
  }
}
