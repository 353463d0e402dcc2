/** Proposes changes for a BCS process that its constraints keep waiting. `update.ts` adds the resubmission. */
import { sitesOfAgents } from '#facts/why/agentSnapshots.ts'
import { alternativesText, hasUsableOperand, OPERAND_TYPES, operandsOf } from '#model/bcs/constraintEntry.ts'
import { fieldInAnyCase } from '#model/bcs/keyCase.ts'
import type { ConstraintEntry } from '#model/bcs/process.ts'
import { prepareConstraints, type Site } from '#model/marathon/constraints.ts'
import { pathAsWritten, submissionOf } from './bcsDocument.ts'
import { type Change, makeChange, type WaitProblem } from './change.ts'
import { correctionsOf } from './constraints.ts'
import { type Path, removeValueOp, setValueOp } from './patchOps.ts'

/** Drops each constraint that rules out an agent, or changes it to a value that an agent has. */
export function relaxBcsConstraints(problem: WaitProblem): readonly Change[] {
  const submission = problem.workload.kind === 'bcs' && submissionOf(problem)
  if (!submission) return []
  const { process, spec } = submission
  const unmet = new Set(Object.values(problem.workload.appState?.excluded ?? {}))
  const parent = fieldInAnyCase(process, 'spec', 'constraint') ? ['spec'] : []
  return spec.constraint.flatMap((entries, k) => {
    if (!unmet.has(alternativesText(entries))) return []
    const path = pathAsWritten(submission, [...parent, 'constraint', 'intersectionItem', k])
    const drop = makeChange([removeValueOp(path)], 'dropConstraint', { constraint: alternativesText(entries, ' ') })
    return [...entries.flatMap((entry) => corrections(problem, entry, path)), drop]
  })
}

function corrections(problem: WaitProblem, { name, operate }: ConstraintEntry, path: Path): readonly Change[] {
  if (name !== problem.explanation.facts.field || (operate !== 'CLUSTER' && operate !== 'LIKE')) return []
  return correctionsOf(problem, name, operate, (value) => {
    const unionData = [{ name, operate, type: OPERAND_TYPES.text, text: { value } }]
    return setValueOp(problem.document, path, { unionData })
  })
}

/** A Marathon constraint that leads to a new agent on which the entry holds. Null if any new agent will do. */
function constraintForNewAgent(entry: ConstraintEntry, placed: readonly Site[]): readonly string[] | null {
  const { name, operate, scalar } = entry
  if (!hasUsableOperand(entry)) return null
  const instancesWith = (value: string): number =>
    placed.filter(({ hostname, attributes }) => (name === 'hostname' ? hostname : attributes[name]) === value).length
  const [leastUsed = ''] = operandsOf(entry).toSorted((a, b) => instancesWith(a) - instancesWith(b))
  switch (operate) {
    case 'UNIQUE':
      return [name, 'UNIQUE']
    case 'MAXPER':
      return [name, 'MAX_PER', leastUsed]
    case 'CLUSTER':
    case 'GROUPBY':
      return [name, 'IS', leastUsed]
    case 'LIKE':
      return [name, 'IS', leastUsed.replaceAll(/[*?]/g, '1')]
    case 'GREATER':
      return [name, 'IS', String(Math.floor(scalar?.value ?? 0) + 1)]
    case 'UNLIKE': // BCS refuses an agent that lacks the attribute.
      return name === 'hostname' ? null : [name, 'IS', 'other']
    case 'EXCLUDE':
    case 'TOLERATION':
      return null
  }
}

/** The process's constraints and placed instances, in the form from which `designAgent` designs an agent. */
export function bcsPlacement(problem: WaitProblem) {
  const placed = sitesOfAgents(
    problem.moment,
    problem.workload.placed.map(({ agent }) => agent),
  )
  const entries = (submissionOf(problem)?.spec.constraint ?? []).flatMap(([first]) => first ?? [])
  const constraints = entries.map((entry) => constraintForNewAgent(entry, placed))
  return {
    placed,
    /** An attribute whose value is made up, so that the fix does not quote it. */
    newField: entries.find(({ operate }, k) => operate === 'UNLIKE' && constraints[k])?.name,
    constraints: prepareConstraints(constraints.flatMap((constraint) => (constraint ? [constraint] : []))),
  }
}
