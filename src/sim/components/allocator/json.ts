/** JSON body of a run's record. Grants are concatenated from a few parts, because a run may have tens of thousands. */
import type { AllocationPlan } from '../../allocator/plan.ts'
import { resourceText } from '../resourceText.ts'

/** `nameOf` returns a framework's id in the scenario. */
export function allocationJson(plan: AllocationPlan, nameOf: (framework: string) => string): string[] {
  const { run, trigger, refusalsOmitted } = plan
  // An idle cluster records refusals every second, and `JSON.stringify` takes longer for them.
  const refusals = plan.refusals.map(
    ({ framework, role, agent, reason }) =>
      `{"framework":${quoted(nameOf(framework))},"role":${quoted(role)},"agent":${quoted(agent)},"reason":"${reason}"}`,
  )
  const head = `{"run":${run},"trigger":${quoted(trigger)},"grants":[`
  const tail = `],"refusals":[${refusals.join(',')}],"refusalsOmitted":${refusalsOmitted}}`
  return [head, ...grantsJson(plan.grants, nameOf), tail]
}

/** Approximate length of a piece, in characters. */
const PIECE = 4096

/** Writes the grants with the keys in the order of `Grant`. */
function grantsJson(grants: AllocationPlan['grants'], nameOf: (framework: string) => string): string[] {
  const pieces: string[] = []
  let text = ''
  let prefix = ''
  let suffix = ''
  let before: AllocationPlan['grants'][number] | null = null
  for (const grant of grants) {
    const { framework, role, agent, resources, stage } = grant
    if (framework !== before?.framework || role !== before.role)
      prefix = `{"framework":${quoted(nameOf(framework))},"role":${quoted(role)},"agent":`
    if (resources !== before?.resources || stage !== before.stage)
      suffix = `,"resources":${JSON.stringify(resourceText(resources))},"stage":${stage}}`
    text += `${before === null ? '' : ','}${prefix}${quoted(agent)}${suffix}`
    before = grant
    if (text.length < PIECE) continue
    pieces.push(text)
    text = ''
  }
  pieces.push(text)
  return pieces
}

const PLAIN = /^[\w.:@*-]*$/

/** A name as JSON. Most names need no escaping, so a fast test comes first. */
function quoted(name: string): string {
  return PLAIN.test(name) ? `"${name}"` : JSON.stringify(name)
}
