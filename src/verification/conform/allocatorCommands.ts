/**
 * Performs the commands of a conformance case, a JSON script that tests the allocator. A command is a step such as
 * `{ "do": "removeAgent", "agent": "a1" }`. `Harness` holds the allocator's state and its test clock.
 *
 * `step(fields, handler)` defines a command by the schemas of its fields. The handler returns a text only if it fails.
 */
import { isPlainObject } from '#base/json.ts'
import { containsResources, formatResources, withRole } from '#model/resources.ts'
import { boolean, choice, optional, required, nullable, object, withDefault } from '#model/scenario/shape.ts'
import * as agents from '#sim/allocator/agents.ts'
import * as frameworks from '#sim/allocator/frameworks.ts'
import { updateWhitelist } from '#sim/allocator/queue.ts'
import { updateQuota, updateWeights } from '#sim/allocator/roles.ts'
import { ABILITY, AGENT_CAPABILITIES } from '#sim/allocator/tables.ts'
import { heldRows } from '#sim/allocator/views.ts'
import {
  NUMBER,
  QUANTITIES,
  RESOURCES,
  type Step,
  TEXT,
  TEXTS,
  unlimitedList,
  unlimitedMap,
  splitStep,
  step,
} from './caseShapes.ts'
import { type Harness, advance, returnResources, settle, toMs, matchesHolder, type Offer } from './harness.ts'

const FRAMEWORK_CAPABILITIES = Object.keys(ABILITY) as (keyof typeof ABILITY)[]
const NAME = required(TEXT)
const AGENT_FIELDS = {
  attributes: optional(unlimitedMap(TEXT)),
  capabilities: optional(unlimitedList(choice(...AGENT_CAPABILITIES))),
  resources: optional(RESOURCES),
  agent: NAME,
}
const FRAMEWORK_FIELDS = {
  framework: NAME,
  roles: required(TEXTS),
  suppressedRoles: withDefault(TEXTS, []),
  minAllocatable: withDefault(unlimitedMap(unlimitedList(QUANTITIES)), {}),
}
const ROLE_AND_RESOURCES = { role: NAME, resources: required(RESOURCES) }

function knowsAgent(harness: Harness, agent: string): boolean {
  return harness.state.agents.index.has(agent)
}

function knowsFramework(harness: Harness, framework: string): boolean {
  return harness.state.frameworkIndex.get(framework)?.isAdded ?? false
}

const agentStep = (act: (state: Harness['state'], agent: string) => unknown) =>
  step({ agent: NAME }, (harness: Harness, { agent }) => {
    if (!knowsAgent(harness, agent)) return `there is no agent ${agent}`
    act(harness.state, agent)
  })

const frameworkStep = (act: (state: Harness['state'], framework: string) => unknown) =>
  step({ framework: NAME }, (harness: Harness, { framework }) => {
    if (!knowsFramework(harness, framework)) return `there is no framework ${framework}`
    act(harness.state, framework)
  })

const rolesStep = (act: (state: Harness['state'], framework: string, roles: readonly string[]) => unknown) =>
  step({ roles: withDefault(TEXTS, []), framework: NAME }, (harness: Harness, { framework, roles }) => {
    if (!knowsFramework(harness, framework)) return `there is no framework ${framework}`
    act(harness.state, framework, roles)
  })

const doAddAgent = step(
  {
    ...AGENT_FIELDS,
    resources: required(RESOURCES),
    used: withDefault(unlimitedList(object({ framework: NAME, ...ROLE_AND_RESOURCES })), []),
  },
  (harness: Harness, spec) => {
    if (knowsAgent(harness, spec.agent)) return `${spec.agent} is there already`
    agents.addAgent(harness.state, spec)
  },
)

/**
 * Whether an agent was added with these resources in use by a framework that is not added yet. The allocator keeps such
 * an allocation, but it is not `counted` in any share so far.
 */
function isReportedByAgent({ state }: Harness, framework: string, use: Omit<Offer, 'framework'>): boolean {
  const reported = heldRows(state).find((row) => !row.counted && matchesHolder(row, { ...use, framework }))
  return reported !== undefined && containsResources(reported.resources, use.resources)
}

const doAddFramework = step(
  {
    ...FRAMEWORK_FIELDS,
    capabilities: withDefault(unlimitedList(choice(...FRAMEWORK_CAPABILITIES)), []),
    active: withDefault(boolean(), true),
    used: withDefault(unlimitedList(object({ agent: NAME, ...ROLE_AND_RESOURCES })), []),
  },
  (harness: Harness, info) => {
    if (knowsFramework(harness, info.framework)) return `${info.framework} is there already`
    for (const use of info.used) {
      if (knowsAgent(harness, use.agent) && !isReportedByAgent(harness, info.framework, use))
        return `${use.agent} does not list ${formatResources(use.resources)} as in use by ${info.framework}`
    }
    // A case gives every framework a list of `roles`, which in Mesos requires MULTI_ROLE.
    frameworks.addFramework(harness.state, { ...info, capabilities: [...info.capabilities, 'MULTI_ROLE'] })
  },
)

/** Replaces the framework except for its capabilities, which are read back from the bit mask `abilities`. */
const doUpdateFramework = step(FRAMEWORK_FIELDS, (harness: Harness, info) => {
  const known = harness.state.frameworkIndex.get(info.framework)
  if (!known?.isAdded) return `there is no framework ${info.framework}`
  const capabilities = FRAMEWORK_CAPABILITIES.filter((each) => (known.abilities & ABILITY[each]) !== 0)
  frameworks.updateFramework(harness.state, info.framework, { ...info, capabilities })
})

/** A framework's allocations, one for each role and agent. An omitted `role` or `agent` means any. */
function heldBy(harness: Harness, framework: string, role?: string, agent?: string) {
  return heldRows(harness.state).filter((row) => row.counted && matchesHolder(row, { framework, role, agent }))
}

const doRecoverResources = step(
  { framework: NAME, role: NAME, agent: NAME, resources: required(RESOURCES), refuseSeconds: optional(NUMBER) },
  (harness: Harness, { refuseSeconds, ...recovery }) => {
    // As in Mesos, it is no error to recover the resources of a framework or agent that has been removed.
    if (!knowsFramework(harness, recovery.framework) || !knowsAgent(harness, recovery.agent)) return null
    const held = heldBy(harness, recovery.framework, recovery.role, recovery.agent)[0]?.resources ?? []
    if (!containsResources(held, recovery.resources)) {
      return `${recovery.framework} holds only '${formatResources(held)}' in ${recovery.role} on ${recovery.agent}`
    }
    returnResources(harness, { ...recovery, refuseMs: refuseSeconds && toMs(refuseSeconds) })
  },
)

const doRecoverAll = step(
  { framework: NAME, role: optional(TEXT), agent: optional(TEXT), refuseSeconds: optional(NUMBER) },
  (harness: Harness, { framework, refuseSeconds, ...only }) => {
    for (const { role, agent, resources } of heldBy(harness, framework, only.role, only.agent))
      returnResources(harness, { framework, role, agent, resources, refuseMs: refuseSeconds && toMs(refuseSeconds) })
  },
)

const doUpdateQuota = step(
  { role: NAME, guarantees: required(QUANTITIES), limits: required(QUANTITIES) },
  (harness: Harness, { role, guarantees, limits }) => {
    if (role.includes('/')) return `quota is for top-level roles, ${role} is none`
    updateQuota(harness.state, role, guarantees, limits)
  },
)

const doUpdateWeights = step({ weights: required(unlimitedMap(NUMBER)) }, (harness: Harness, { weights }) => {
  if (Object.values(weights).some((weight) => weight <= 0)) return 'a weight is not above 0'
  updateWeights(harness.state, weights)
})

function outcomeMismatch(succeeded: boolean, shouldFail: boolean): string | null {
  if (succeeded && shouldFail) return 'there is enough, but the step should fail'
  return !succeeded && !shouldFail ? 'there is not enough' : null
}

/**
 * `resources` is written as `cpus:1`, not `cpus(role):1`. With a `framework`, the step converts resources that the
 * framework holds; without one, it converts free resources, as an operator does. `fails` expects too few of them.
 */
const RESERVATION_FIELDS = {
  ...ROLE_AND_RESOURCES,
  framework: optional(TEXT),
  fails: withDefault(boolean(), false),
  agent: NAME,
}

const reservationStep = (kind: 'reserve' | 'unreserve') =>
  step(RESERVATION_FIELDS, (harness: Harness, { role, resources, framework, fails, agent }) => {
    if (!knowsAgent(harness, agent)) return `there is no agent ${agent}`
    const [unreserved, reserved] = [withRole(resources, '*'), withRole(resources, role)]
    const [from, to] = kind === 'reserve' ? [unreserved, reserved] : [reserved, unreserved]
    if (framework === undefined) return outcomeMismatch(agents.updateAvailable(harness.state, agent, from, to), fails)
    const holdsEnough = containsResources(heldBy(harness, framework, role, agent)[0]?.resources ?? [], from)
    if (holdsEnough) agents.updateAllocation(harness.state, { framework, role, agent }, from, to)
    return outcomeMismatch(holdsEnough, fails)
  })

const COMMANDS: Readonly<Record<string, Step<Harness>>> = {
  addAgent: doAddAgent,
  removeAgent: agentStep(agents.removeAgent),
  updateAgent: step(AGENT_FIELDS, (harness: Harness, { agent, ...update }) => {
    if (!knowsAgent(harness, agent)) return `there is no agent ${agent}`
    agents.updateAgent(harness.state, agent, update)
  }),
  activateAgent: agentStep((state, agent) => agents.setAgentActive(state, agent, true)),
  deactivateAgent: agentStep((state, agent) => agents.setAgentActive(state, agent, false)),
  addFramework: doAddFramework,
  updateFramework: doUpdateFramework,
  removeFramework: frameworkStep(frameworks.removeFramework),
  activateFramework: frameworkStep(frameworks.activateFramework),
  deactivateFramework: frameworkStep(frameworks.deactivateFramework),
  suppress: rolesStep(frameworks.suppressOffers),
  revive: rolesStep(frameworks.reviveOffers),
  recoverResources: doRecoverResources,
  recoverAll: doRecoverAll,
  updateWeights: doUpdateWeights,
  updateQuota: doUpdateQuota,
  updateWhitelist: step({ agents: required(nullable(TEXTS)) }, (harness: Harness, fields) =>
    updateWhitelist(harness.state, fields.agents),
  ),
  reserve: reservationStep('reserve'),
  unreserve: reservationStep('unreserve'),
  settle: step({}, (harness: Harness) => settle(harness)),
  advance: step({ seconds: required(NUMBER) }, (harness: Harness, { seconds }) =>
    toMs(seconds) < 0 ? 'time does not run backwards' : advance(harness, toMs(seconds)),
  ),
}

/**
 * Normalizes an agent's attributes, given as an object or as a text such as `rack:a;zone:b`. Any other value becomes a
 * single attribute, which is enough because the cases only test whether the attributes have changed.
 */
function attributesOf(value: unknown): Readonly<Record<string, string>> {
  if (typeof value === 'string')
    return Object.fromEntries(value.split(';').map((part) => [part.split(':')[0], part.split(':')[1] ?? '']))
  if (!isPlainObject(value)) return { attributes: JSON.stringify(value) }
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, String(each)]))
}

/** Performs a `do` step. Returns an error text or null. */
export function performCommand(harness: Harness, record: unknown): string | null {
  const { name, fields } = splitStep(record, 'do')
  const perform = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  if (perform === undefined) return `'${name}' is not a command`
  if (fields.attributes === undefined) return perform(harness, fields)
  return perform(harness, { ...fields, attributes: attributesOf(fields.attributes) })
}
