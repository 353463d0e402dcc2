/** Reads the `resources` of the action `restartAgent` as an agent reads its flag `--resources`. */
import { containsResources, equalResources, parseResources, type Resources, resourcesOf } from '../resources.ts'
import { parseAgentResources } from './leaves.ts'
import type { AgentSpec } from './types.ts'

/** Includes Mesos' default ports if the flag names none. */
export function resourcesOfFlag(flag: string): Resources {
  const parsed = parseAgentResources(flag)
  return parsed.ok ? parsed.value : resourcesOf(flag)
}

export function isSameResourcesFlag(current: Resources, flag: string): boolean {
  const asWritten = parseResources(flag)
  return (asWritten.ok && equalResources(current, asWritten.value)) || equalResources(current, resourcesOfFlag(flag))
}

/** Whether an agent that restarts with this flag can keep its id. Source: slave.cpp, compatible. */
export function isCompatibleResourcesFlag(
  policy: AgentSpec['flags']['reconfigurationPolicy'],
  current: Resources,
  flag: string,
): boolean {
  if (isSameResourcesFlag(current, flag)) return true
  return policy === 'additive' && containsResources(resourcesOfFlag(flag), current)
}
