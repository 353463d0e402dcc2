/** Reads what a scheduler's ACCEPT call launches. The master has not seen these tasks yet, and may never see them. */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findOffer } from '../trace/offers.ts'
import type { Task } from './types.ts'

export type LaunchRequest = Pick<
  Task,
  'id' | 'agent' | 'acceptOrdinal' | 'frameworkId' | 'resources' | 'image' | 'executor'
>

/** Empty for an ACCEPT that only reserves resources. */
export function launchRequests(trace: TraceStore, acceptOrdinal: number): readonly LaunchRequest[] {
  const body = trace.body(acceptOrdinal) as MessageBodies['ACCEPT'] | null
  if (!body?.operations) return []
  const { frameworkId, offerIds, operations } = body
  const agent = findOffer(trace, offerIds[0] ?? '')?.agent ?? ''
  return operations.flatMap((operation) => {
    if (operation.type !== 'LAUNCH' && operation.type !== 'LAUNCH_GROUP') return []
    const isGroup = operation.type === 'LAUNCH_GROUP'
    const infos = isGroup ? operation.taskGroup.tasks : operation.taskInfos
    return infos.map(({ taskId: id, resources, container, executor }) => ({
      id,
      agent,
      acceptOrdinal,
      frameworkId,
      resources,
      image: container?.image ?? null,
      executor: (isGroup ? operation.executor : executor)?.executorId ?? id, // A command executor has its task's id.
    }))
  })
}
