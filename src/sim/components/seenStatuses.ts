/** A task's stored status history. Source: master.cpp, updateTask; slave.cpp, Executor::updateTaskState. */
import type { SeenStatus, TaskStatus } from '#model/messages/objects.ts'

/** A status in the master's data. It is complete unless a re-registering agent reported it. */
export type StoredStatus = SeenStatus & Partial<TaskStatus>

/** Appends a status. It replaces the last one if both have the same state. */
export function appendFullStatus(before: readonly StoredStatus[], status: StoredStatus): readonly StoredStatus[] {
  return [...(before.at(-1)?.state === status.state ? before.slice(0, -1) : before), status]
}

/** Appends only the part of a status that agents report when they re-register. */
export function appendBriefStatus(
  before: readonly SeenStatus[],
  { state, timestamp, healthy }: SeenStatus,
): readonly SeenStatus[] {
  return appendFullStatus(before, { state, timestamp, ...(healthy === undefined ? {} : { healthy }) })
}

/** The health in the task's last status. Source: protobuf_utils.cpp, getTaskHealth. */
export function latestHealthField(statuses: readonly SeenStatus[] = []): { readonly healthy?: boolean } {
  const healthy = statuses.at(-1)?.healthy
  return healthy === undefined ? {} : { healthy }
}
