/**
 * Placement constraints of a BCS taskgroup (an application's instance). `[[a, b], [c]]` means "(a or b) and c", where
 * each `ConstraintEntry` has an attribute, an operator and values. Source: docs/reference/bcs.md#process-documents.
 */
import { alternativesText, canCompare, hasUsableOperand, operandsOf, OPERATORS } from '#model/bcs/constraintEntry.ts'
import type { ProcessSpec, ConstraintEntry } from '#model/bcs/process.ts'
import type { Hosts } from '#model/marathon/hostnames.ts'
import type { Offer } from '#model/messages/objects.ts'
import { compilePattern, matchesPart, matchesWhole } from '#model/pattern.ts'

/** A taskgroup that the scheduler has stored: its host's attributes, and the labels of its application. */
export interface Placed extends AgentPlace {
  readonly app: string
  /** A lost taskgroup has not ended. */
  readonly hasEnded?: boolean
  readonly labels: Readonly<Record<string, string>>
}

export type AgentPlace = Pick<Offer, 'hostname' | 'attributes'>

/** The first list of alternatives of which none is met, as `rack:CLUSTER:a|b`; null if the taskgroup may go there. */
export function unmetConstraint(
  spec: ProcessSpec,
  agent: AgentPlace,
  placed: readonly Placed[],
  hosts: Hosts = new Map(),
): string | null {
  // A place's `hostname` is the agent's id. BCS compares the real host names, which `hosts` has.
  const withHostname = <T extends AgentPlace>(place: T): T => ({
    ...place,
    hostname: hosts.get(place.hostname) ?? place.hostname,
  })
  const isMet = (entry: ConstraintEntry): boolean =>
    entry.name === 'hostname' && hosts.size > 0
      ? holds(entry, spec.id, withHostname(agent), placed.map(withHostname))
      : holds(entry, spec.id, agent, placed)
  const unmet = spec.constraint.find((entries) => !entries.some(isMet))
  return unmet ? alternativesText(unmet) : null
}

function holds(entry: ConstraintEntry, app: string, agent: AgentPlace, placed: readonly Placed[]): boolean {
  if (entry.operate === 'TOLERATION') return true // No simulated agent is tainted.
  if (entry.operate === 'EXCLUDE') {
    if (!hasUsableOperand(entry)) return false
    // An application does not exclude itself. Source: strategy.go, checkExclude.
    const neighbours = placed.filter((taskgroup) => taskgroup.hostname === agent.hostname && taskgroup.app !== app)
    return !neighbours.some((taskgroup) => operandsOf(entry).some((label) => hasLabel(taskgroup, label)))
  }
  const value = valueOf(agent, entry.name)
  if (value === null) return false
  if (!hasUsableOperand(entry) || !canCompare(entry, value)) return OPERATORS[entry.operate].otherwise
  const own = placed.filter((taskgroup) => taskgroup.app === app)
  const countHere = own.filter((taskgroup) => !taskgroup.hasEnded && valueOf(taskgroup, entry.name) === value).length
  switch (entry.operate) {
    case 'UNIQUE':
      return countHere === 0
    case 'MAXPER':
      return countHere < Number(entry.text?.value ?? 0)
    case 'CLUSTER':
      return operandsOf(entry).includes(value)
    case 'LIKE':
      return operandsOf(entry).some((pattern) => matches(pattern, value))
    case 'UNLIKE':
      return !operandsOf(entry).some((pattern) => matches(pattern, value))
    case 'GROUPBY':
      // The limit also counts the taskgroups that wait to be replaced, so the other values can take some of them over.
      return operandsOf(entry).includes(value) && countHere < Math.ceil((own.length + 1) / operandsOf(entry).length)
    case 'GREATER':
      return Number(value) > (entry.scalar?.value ?? Number.POSITIVE_INFINITY)
  }
}

function valueOf({ hostname, attributes }: AgentPlace, name: string): string | null {
  return name === 'hostname' ? hostname : (attributes[name] ?? null)
}

/** A pattern is tried as a glob, and then as a regular expression without anchors. Source: strategy.go, checkLike. */
function matches(pattern: string, value: string): boolean {
  const [glob, expression] = [compilePattern(globAsExpression(pattern)), compilePattern(pattern)]
  return (glob.ok && matchesWhole(glob.value, value)) || (expression.ok && matchesPart(expression.value, value))
}

/** `db-[!0]?.*` becomes `db\-[^0].\..*`. */
function globAsExpression(glob: string): string {
  return glob.replaceAll(/\[[^\]]+\]|\\?./gs, (token) => {
    if (token === '*' || token === '?') return token === '*' ? '.*' : '.'
    if (token.length > 2) return token.replace(/^\[!/, '[^')
    return token.replace(/^\\(?=.)/s, '').replace(/[!-/:-@[-^`{-~]/, '\\$&')
  })
}

/** `label` is `key:value`. */
function hasLabel({ labels }: Placed, label: string): boolean {
  const colon = label.indexOf(':')
  return colon > 0 && labels[label.slice(0, colon)] === label.slice(colon + 1)
}
