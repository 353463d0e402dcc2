/** Serialises an allocation run for the trace. It may have thousands of grants, so the JSON is built by hand. */
import type { AllocationPlan } from '../../allocator/plan.ts'
import { resourceText } from '../resourceText.ts'

/** Returns pieces that concatenate to one JSON object. `nameOf` maps a Mesos framework id to its id in the scenario. */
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
const PIECE_LENGTH = 4096

/** Consecutive grants mostly differ only in the agent, so the texts before and after the agent are reused. */
function grantsJson(grants: AllocationPlan['grants'], nameOf: (framework: string) => string): string[] {
  const pieces: string[] = []
  let text = ''
  let prefix = ''
  let suffix = ''
  let previous: AllocationPlan['grants'][number] | null = null
  for (const grant of grants) {
    const { framework, role, agent, resources, stage } = grant
    if (framework !== previous?.framework || role !== previous.role)
      prefix = `{"framework":${quoted(nameOf(framework))},"role":${quoted(role)},"agent":`
    if (resources !== previous?.resources || stage !== previous.stage)
      suffix = `,"resources":${JSON.stringify(resourceText(resources))},"stage":${stage}}`
    text += `${previous === null ? '' : ','}${prefix}${quoted(agent)}${suffix}`
    previous = grant
    if (text.length < PIECE_LENGTH) continue
    pieces.push(text)
    text = ''
  }
  pieces.push(text)
  return pieces
}

const NEEDS_NO_ESCAPING = /^[\w.:@*-]*$/

/** A name as JSON. Most names need no escaping, so a fast test comes first. */
function quoted(name: string): string {
  return NEEDS_NO_ESCAPING.test(name) ? `"${name}"` : JSON.stringify(name)
}
