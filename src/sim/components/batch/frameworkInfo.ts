/** Builds the FrameworkInfo of our own frameworks. */
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { BatchSpec } from '#model/scenario/types.ts'

/** Capabilities of our frameworks: they use the refined format of reservations, as Mesos' example frameworks do. */
const CAPABILITIES = ['MULTI_ROLE', 'RESERVATION_REFINEMENT']

/** FrameworkInfo with Mesos' defaults: no failover, no checkpointing. */
export function plainFrameworkInfo(spec: Pick<BatchSpec, 'id' | 'roles' | 'capabilities'>): FrameworkInfo {
  return {
    user: 'root',
    name: spec.id,
    failoverTimeout: 0,
    checkpoint: false,
    roles: spec.roles,
    hostname: spec.id,
    capabilities: [...new Set([...CAPABILITIES, ...(spec.capabilities ?? [])])],
  }
}

export function frameworkInfo(spec: BatchSpec, frameworkId: string | null): FrameworkInfo {
  const registeredBeforeScenario = spec.frameworkId !== null // Then it keeps exactly the capabilities that it had.
  return {
    ...plainFrameworkInfo(spec),
    ...(registeredBeforeScenario && spec.capabilities !== null ? { capabilities: spec.capabilities } : {}),
    ...(frameworkId === null ? {} : { id: frameworkId }),
    failoverTimeout: spec.failoverTimeoutMs / 1000,
    checkpoint: spec.checkpoint,
    ...(Object.keys(spec.offerFilters).length === 0 ? {} : { offerFilters: spec.offerFilters }),
  }
}
