/**
 * Proposes other placement constraints for a waiting app or pod. Each change is a JSON Patch of the scenario, with a
 * label for the user and a cost for sorting (default 1). `settings` has the app's values and their paths in the
 * scenario; `podPath` is set only for a pod. A misfit is a need that an agent does not meet.
 */
import { agentsStartedBy, siteOf } from '#derive/why/agentSnapshots.ts'
import { listsConstraint } from '#derive/why/declineFacts.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { distinctFieldValues } from '#model/marathon/hosts.ts'
import { type WaitProblem, type Change, makeChange } from './change.ts'
import type { AppSettings } from './settings.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'

const MAX_CORRECTIONS = 2
const CORRECTION_COST = 0.1
/** An app writes a constraint as [field, operator, value]. */
const VALUE_INDEX = 2

/** Each as [field, operator, value]; `values` has those of a pod in this form too. */
const constraintsOf = ({ values }: AppSettings) => (values['constraints'] ?? []) as readonly (readonly string[])[]

/** One change for each constraint. Its cost is the fraction of the app's constraints that it drops. */
export function dropConstraints(settings: AppSettings): readonly Change[] {
  return constraintsOf(settings).map((constraint, index, all) => {
    const operations = [removeValueOp([...settings.pathOf('constraints'), index])]
    return makeChange(operations, 'dropConstraint', { constraint: constraint.join(' ') }, { cost: 1 / all.length })
  })
}

/** Drops the constraints that the text `unmet` lists, the last one first: each removal moves the later ones. */
export function dropUnmetConstraints(settings: AppSettings, unmet: string): readonly Change[] {
  const isUnmet = constraintsOf(settings).map((parts) =>
    listsConstraint(unmet.toLowerCase(), parts.join(':').toLowerCase()),
  )
  return dropConstraints(settings)
    .filter((_, index) => isUnmet[index])
    .toReversed()
}

/** Corrects a constraint that no agent meets: `rack IS x` becomes `rack IS a` if an agent in rack a fits otherwise. */
export function correctConstraints(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  const { document, moment, explanation } = problem
  const { field, needed: unmet = '' } = explanation.facts
  const constraints = constraintsOf(settings)
  const index = constraints.findIndex((parts) => parts[0] === field && listsConstraint(unmet, parts.join(':')))
  const [, operator] = constraints[index] ?? []
  if (field === undefined || operator === undefined) return []
  const nearMisses = new Set(explanation.agents.flatMap(({ agent, misfits }) => (misfits.length === 1 ? agent : [])))
  const sites = agentsStartedBy(moment).flatMap((spec) => (nearMisses.has(spec.id) ? siteOf(spec) : []))
  const values = distinctFieldValues(field, sites, hostnamesAt(moment.scenario, moment.at))
  const path = [...settings.pathOf('constraints'), index, settings.podPath ? 'value' : VALUE_INDEX]
  return values.slice(0, MAX_CORRECTIONS).map((value) => {
    const facts = { constraint: `${field} ${operator} ${value}` }
    return makeChange([setValueOp(document, path, value)], 'correctConstraint', facts, { cost: CORRECTION_COST })
  })
}

/** Adds a constraint on the region, without which Marathon uses only its own. */
export function otherRegion({ document }: WaitProblem, settings: AppSettings, region: string): readonly Change[] {
  if (region === '') return []
  const all = [...constraintsOf(settings), ['@region', 'IS', region]]
  const written = settings.podPath
    ? all.map(([fieldName, operator, value]) => ({ fieldName, operator, ...(value && { value }) }))
    : all
  return [makeChange([setValueOp(document, settings.pathOf('constraints'), written)], 'allowRegion', { region })]
}
