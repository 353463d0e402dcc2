/** FrameworkInfo of frameworks that were registered before the scenario began, as agents and the master stored it. */
import { assert } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { frameworkInfo } from './batch/frameworkInfo.ts'
import { marathonInfo } from './marathon/info.ts'

const cache = new WeakMap<Scenario, Map<string, FrameworkInfo>>()

/**
 * Returns the FrameworkInfo of a framework with running tasks. Cached per scenario, because every initial task needs
 * it. Throws if the framework was not registered before.
 */
export function initialFrameworkInfo(scenario: Scenario, id: string): FrameworkInfo {
  const infos = getOrAdd(cache, scenario, () => new Map<string, FrameworkInfo>())
  return getOrAdd(infos, id, () => infoOf(scenario, id))
}

function infoOf({ frameworks }: Scenario, id: string): FrameworkInfo {
  const spec = frameworks.find((framework) => framework.id === id)
  if (spec?.kind === 'marathon') return marathonInfo(spec, spec.frameworkId, spec.roles)
  assert(spec?.kind === 'batch', `${id} can come back to tasks`)
  return frameworkInfo(spec, spec.frameworkId)
}
