/** Calls of the master to its allocator, in the same process. Source: allocator.hpp. */
import type { AllocatorCalls } from '#model/messages/allocatorBodies.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { MasterApi } from './data.ts'

export function callAllocator<Name extends keyof AllocatorCalls>(
  api: MasterApi,
  name: Name,
  body: SentBy['master'][Name],
): void {
  api.data.callsToAllocator += 1
  api.send('allocator', name, body)
}
