/**
 * Offer constraints: conditions of a framework on an agent's attributes, hostname, region or zone. Agents that do not
 * meet them are not offered. Source: offer_constraints_filter.cpp. Simplified: regular expressions are those of
 * Marathon's constraints, not RE2's.
 */
import { getOrAdd } from '#base/collections.ts'
import { parseAttributeValue } from '#model/attributes.ts'
import type { OfferConstraint, OfferConstraints } from '#model/offerConstraints.ts'
import { compilePattern, matchesWhole } from '#model/pattern.ts'
import type { AllocatorState } from './state.ts'

/** The agent's value of an attribute: a text, null for a value of another type, or undefined if it has none. */
function valueOf({ agents }: AllocatorState, agentRow: number, attribute: string): string | null | undefined {
  if (attribute === '@hostname') return agents.hostname[agentRow] ?? ''
  if (attribute === '@region') return agents.domain[agentRow]?.region
  if (attribute === '@zone') return agents.domain[agentRow]?.zone
  const attributes = agents.attributes[agentRow] ?? {}
  const value = Object.hasOwn(attributes, attribute) ? attributes[attribute] : undefined
  return value === undefined || parseAttributeValue(value).type === 'text' ? value : null
}

/** `found` is the result of `valueOf`. A non-text value satisfies every text predicate, even a negated one. */
function satisfies({ predicate, value = '' }: OfferConstraint, found: string | null | undefined): boolean {
  if (found === undefined)
    return predicate === 'notExists' || predicate === 'textNotEquals' || predicate === 'textNotMatches'
  if (predicate === 'exists' || predicate === 'notExists') return predicate === 'exists'
  if (found === null) return true
  if (predicate === 'textEquals') return found === value
  if (predicate === 'textNotEquals') return found !== value
  return matches(value, found) === (predicate === 'textMatches')
}

/** Cache of compiled patterns. An invalid expression matches nothing: the master refuses frameworks that send one. */
const patterns = new Map<string, ReturnType<typeof compilePattern>>()

function matches(regex: string, text: string): boolean {
  const pattern = getOrAdd(patterns, regex, () => compilePattern(regex))
  return pattern.ok && matchesWhole(pattern.value, text)
}

/**
 * Whether every group has an unsatisfied constraint. `groups` is undefined for a role without constraints. Simplified:
 * Mesos refuses a framework whose list of groups is empty; here such a list excludes every agent.
 */
export function isAgentExcluded(state: AllocatorState, agentRow: number, groups?: OfferConstraints[string]): boolean {
  if (groups === undefined) return false
  return !groups.some((group) => group.every((one) => satisfies(one, valueOf(state, agentRow, one.attribute))))
}
