/** The maintenance schedule in the format of messages. Source: mesos.proto, Unavailability. */
import { EPOCH_MS, NANOS_PER_MS } from '#base/units.ts'
import type { Unavailability } from '#model/messages/objects.ts'
import type { MasterApi } from './data.ts'
import type { MachineRecord } from './registry.ts'

export function unavailability({ startMs, durationMs }: MachineRecord): Unavailability {
  const start = (EPOCH_MS + startMs) * NANOS_PER_MS
  return durationMs === null ? { start } : { start, duration: durationMs * NANOS_PER_MS }
}

/** Property of offers and of calls to the allocator, omitted if no maintenance is scheduled. */
export function unavailabilityOf({ data }: MasterApi, agent: string): { readonly unavailability?: Unavailability } {
  const machine = data.maintenanceByHost.get(agent)
  return machine ? { unavailability: unavailability(machine) } : {}
}
