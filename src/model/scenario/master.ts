/**
 * The schema of a scenario's `master` object: the Mesos master's flags with their defaults (source: master/flags.cpp).
 * The arguments of `ms`, `integer` and `number` are the minimum and maximum. `about.ts` explains each flag.
 */
import { allocatable, domain, names, percent, rate, nonEmptyText } from './leaves.ts'
import { boolean, choice, list, ms, nullable, number, object, withDefault, integer } from './shape.ts'

export const MASTER = object({
  allocationIntervalMs: withDefault(ms(1), 1000),
  offerTimeoutMs: withDefault(nullable(ms(1)), null),
  agentPingTimeoutMs: withDefault(ms(1), 15_000),
  maxAgentPingTimeouts: withDefault(integer(1, 1_000_000), 5),
  agentReregisterTimeoutMs: withDefault(ms(1), 600_000),
  agentRemovalRateLimit: withDefault(nullable(rate()), null),
  /** Parsed to a share 0..1. */
  recoveryAgentRemovalLimit: withDefault(percent(), '100%'),
  allocatorAgentRecoveryFactor: withDefault(number(0, 1), 0.8),
  allocatorRecoveryTimeoutMs: withDefault(ms(1), 600_000),
  minAllocatableResources: withDefault(allocatable(), ['cpus:0.01', 'mem:32']),
  fairSharingExcludedResourceNames: withDefault(names('resourceNames'), []),
  filterGpuResources: withDefault(boolean(), true),
  allocator: withDefault(choice('hierarchical'), 'hierarchical'),
  roleSorter: withDefault(choice('drf'), 'drf'),
  frameworkSorter: withDefault(choice('drf'), 'drf'),
  whitelist: withDefault(nullable(list(nonEmptyText('agentId'), 20_000)), null),
  domain: withDefault(nullable(domain()), null),
  maxCompletedFrameworks: withDefault(integer(), 50),
  maxCompletedTasksPerFramework: withDefault(integer(), 1000),
  maxUnreachableTasksPerFramework: withDefault(integer(), 1000),
  registry: withDefault(choice('replicated_log', 'in_memory'), 'replicated_log'),
  registryGcIntervalMs: withDefault(ms(1), 900_000),
  registryMaxAgentAgeMs: withDefault(ms(1), 1_209_600_000),
  registryMaxAgentCount: withDefault(integer(1), 102_400),
  registryFetchTimeoutMs: withDefault(ms(1), 60_000),
  registryStoreTimeoutMs: withDefault(ms(1), 20_000),
  zkSessionTimeoutMs: withDefault(ms(1), 10_000),
  authenticationV0TimeoutMs: withDefault(ms(1), 15_000),
  maxOperatorEventStreamSubscribers: withDefault(integer(1), 1000),
  detector: withDefault(choice('leader', 'standalone'), 'leader'),
})
