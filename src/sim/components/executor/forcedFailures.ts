/** Computes when a task fails on purpose, as its `MESOSCOPE_*` env variables or the scenario's faults demand. */
import { outOfMemoryMs, type ProcessExit } from '#model/launchFailures.ts'
import type { LaunchSite } from '#model/launchFaults.ts'
import type { ContainerInfo, TaskInfo, TaskStatus } from '#model/messages/objects.ts'
import { scalarMilli } from '#model/resources.ts'
import { failuresOfCommand, type ScenarioClock } from '../agent/launchFailures.ts'
import { toResources } from '../resourceText.ts'

/** Exit status of a process killed by the kernel: 128 plus SIGKILL. */
export const KILLED_STATUS = 137

const KIBI = 1024

/** The task's limit in MB. The memory that the agent adds for the executor is assumed to be used by the executor. */
export function memoryLimitMb({ limits, resources }: TaskInfo): number {
  return limits ? Number(limits.mem) : memoryMb(resources)
}

export function memoryMb(resources: string): number {
  return scalarMilli(toResources(resources), 'mem') / 1000
}

/** Whether a nested container has a memory limit of its own. Source: cgroups.cpp, prepare. */
export function hasOwnCgroup(container: ContainerInfo | undefined): boolean {
  return container?.linuxInfo?.shareCgroups === false
}

/** Formats an amount of memory as Mesos does: in the largest unit without a fraction. Source: stout/bytes.hpp. */
function bytesText(mb: number): string {
  if (!Number.isInteger(mb)) return `${Math.floor(mb * KIBI)}KB`
  return mb % KIBI === 0 ? `${mb / KIBI}GB` : `${mb}MB`
}

/** Simplified: the message omits the statistics of the cgroup. Source: memory.cpp, oomWaited. */
export function outOfMemoryStatus(limitMb: number): Required<Pick<TaskStatus, 'state' | 'reason' | 'message'>> {
  const limit = bytesText(limitMb)
  return {
    state: 'TASK_FAILED',
    reason: 'REASON_CONTAINER_LIMITATION_MEMORY',
    message: `Memory limit exceeded: Requested: ${limit} Maximum Used: ${limit}`,
  }
}

/** Time from a task's start until it exceeds its memory limit and `sharedMb` more, or null if it never does. */
export function msUntilOutOfMemory(api: ScenarioClock, site: LaunchSite, task: TaskInfo, sharedMb = 0): number | null {
  const failures = failuresOfCommand(api, site, task.command)
  return failures.memoryMb === null ? null : outOfMemoryMs(failures, memoryLimitMb(task) + sharedMb)
}

/**
 * The earliest exit that a variable or fault forces on the task, or null. Only Docker reports a memory kill as an exit;
 * the agent watches the memory of executors' containers (`../agent/memory.ts`).
 */
export function forcedExit(
  api: ScenarioClock,
  site: LaunchSite,
  task: TaskInfo,
  isDocker: boolean,
): ProcessExit | null {
  const { exit } = failuresOfCommand(api, site, task.command)
  const afterMs = isDocker ? msUntilOutOfMemory(api, site, task) : null
  return afterMs !== null && afterMs < (exit?.afterMs ?? Infinity) ? { afterMs, exitCode: KILLED_STATUS } : exit
}
