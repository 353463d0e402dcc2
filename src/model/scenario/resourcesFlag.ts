/** Reads the `resources` of the action `restartAgent` as an agent reads its flag `--resources`. */
import { equalResources, type Resources, resourcesOf } from '../resources.ts'
import { parseAgentResources } from './leaves.ts'

/** Includes Mesos' default ports if the flag names none. */
export function resourcesOfFlag(flag: string): Resources {
  const parsed = parseAgentResources(flag)
  return parsed.ok ? parsed.value : resourcesOf(flag)
}

export function isSameResourcesFlag(current: Resources, flag: string): boolean {
  return equalResources(current, resourcesOf(flag)) || equalResources(current, resourcesOfFlag(flag))
}
