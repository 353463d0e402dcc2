/**
 * Proposes other placement constraints for a waiting app or pod. Each change is a JSON Patch of the scenario, with a
 * label for the user and a cost for sorting (default 1).
 *
 * `settings` has the app's values and their paths in the scenario; `podPath` is set only for a pod. An app writes a
 * constraint as [field, operator, value], and a pod as { fieldName, operator, value }.
 */
import { agentsStartedBy, siteOf } from '#facts/why/agentSnapshots.ts'
import { listsConstraint } from '#facts/why/declineFacts.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { distinctFieldValues } from '#model/marathon/hosts.ts'
import { type PatchOperation } from '#model/patch.ts'
import { type WaitProblem, type Change, makeChange } from './change.ts'
import type { AppSettings } from './settings.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'

const MAX_CORRECTIONS = 2
const CORRECTION_COST = 0.1
const APP_VALUE_INDEX = 2

/** The constraints in an app's form, to which `values` has already converted those of a pod. */
const constraintsOf = ({ values }: AppSettings) => (values['constraints'] ?? []) as readonly (readonly string[])[]

/** One change for each constraint. Its cost is the fraction of the app's constraints that it drops. */
export function dropConstraints(settings: AppSettings): readonly Change[] {
  return constraintsOf(settings).map((constraint, index, all) => {
    const operations = [removeValueOp([...settings.pathOf('constraints'), index])]
    return makeChange(operations, 'dropConstraint', { constraint: constraint.join(' ') }, { cost: 1 / all.length })
  })
}

/**
 * One change for each constraint that `unmetText` lists, such as `hostname:UNIQUE`. They come in reverse order so that
 * they can be applied together, because removing an array element shifts the indexes after it.
 */
export function dropUnmetConstraints(settings: AppSettings, unmetText: string): readonly Change[] {
  const isUnmet = constraintsOf(settings).map((parts) =>
    listsConstraint(unmetText.toLowerCase(), parts.join(':').toLowerCase()),
  )
  return dropConstraints(settings)
    .filter((_, index) => isUnmet[index])
    .toReversed()
}

/** Corrects a constraint that no agent meets: `rack IS x` becomes `rack IS a` if an agent in rack a fits otherwise. */
export function correctConstraints(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  const { field, needed: unmetText = '' } = problem.explanation.facts
  const constraints = constraintsOf(settings)
  const index = constraints.findIndex((parts) => parts[0] === field && listsConstraint(unmetText, parts.join(':')))
  const [, operator] = constraints[index] ?? []
  if (field === undefined || operator === undefined) return []
  const path = [...settings.pathOf('constraints'), index, settings.podPath ? 'value' : APP_VALUE_INDEX]
  return correctionsOf(problem, field, operator, (value) => setValueOp(problem.document, path, value))
}

/** For a constraint that no agent meets: changes of its value to those of the agents that have no other misfit. */
export function correctionsOf(
  { moment, explanation }: WaitProblem,
  field: string,
  operator: string,
  setValue: (value: string) => PatchOperation,
): readonly Change[] {
  const nearlyFitting = new Set(explanation.agents.flatMap(({ agent, misfits }) => (misfits.length === 1 ? agent : [])))
  // A site is what constraints can test: an agent's hostname, region, zone and attributes.
  const sites = agentsStartedBy(moment).flatMap((spec) => (nearlyFitting.has(spec.id) ? siteOf(spec) : []))
  const offeredValues = distinctFieldValues(field, sites, hostnamesAt(moment.scenario, moment.at))
  return offeredValues.slice(0, MAX_CORRECTIONS).map((value) => {
    const facts = { constraint: `${field} ${operator} ${value}` }
    return makeChange([setValue(value)], 'correctConstraint', facts, { cost: CORRECTION_COST })
  })
}

/** Adds a constraint on the region, without which Marathon uses only its own. */
export function allowOtherRegion({ document }: WaitProblem, settings: AppSettings, region: string): readonly Change[] {
  if (region === '') return []
  const all = [...constraintsOf(settings), ['@region', 'IS', region]]
  const inScenarioForm = settings.podPath
    ? all.map(([fieldName, operator, value]) => ({ fieldName, operator, ...(value && { value }) }))
    : all
  return [makeChange([setValueOp(document, settings.pathOf('constraints'), inScenarioForm)], 'allowRegion', { region })]
}
