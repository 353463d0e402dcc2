/**
 * Performs the `do` steps of a conformance case, a JSON script that tests the allocator. `Play` is the allocator with
 * its test clock. `step(schema, handler)` defines a command; the handler returns a text only if the step fails.
 */
import { isPlainObject } from '#base/json.ts'
import { type Resources, containsResources, formatResources, withRole } from '#model/resources.ts'
import { boolean, choice, optional, required, nullable, object, withDefault } from '#model/scenario/shape.ts'
import * as agents from '#sim/allocator/agents.ts'
import * as frameworks from '#sim/allocator/frameworks.ts'
import { updateWhitelist } from '#sim/allocator/queue.ts'
import { updateQuota, updateWeights } from '#sim/allocator/roles.ts'
import { ABILITY, AGENT_CAPABILITIES } from '#sim/allocator/tables.ts'
import { heldRows } from '#sim/allocator/views.ts'
import { NUMBER, QUANTITIES, RESOURCES, type Step, TEXT, TEXTS, listOf, mapOf, splitStep, step } from './caseShapes.ts'
import { type Play, advance, giveBack, settle, toMs } from './play.ts'

const ABILITIES = Object.keys(ABILITY) as (keyof typeof ABILITY)[]
const NAME = required(TEXT)
const AGENT = {
  attributes: optional(mapOf(TEXT)),
  capabilities: optional(listOf(choice(...AGENT_CAPABILITIES))),
  resources: optional(RESOURCES),
  agent: NAME,
}
const FRAMEWORK = {
  framework: NAME,
  roles: required(TEXTS),
  suppressedRoles: withDefault(TEXTS, []),
  minAllocatable: withDefault(mapOf(listOf(QUANTITIES)), {}),
}
const IN_ROLE = { role: NAME, resources: required(RESOURCES) }
const ROLES = { roles: withDefault(TEXTS, []), framework: NAME }

function knowsAgent(play: Play, agent: string): boolean {
  return play.state.agents.index.has(agent)
}

function knowsFramework(play: Play, framework: string): boolean {
  return play.state.frameworkIndex.get(framework)?.known ?? false
}

/** Performs a command that needs an existing agent. */
function onAgent(play: Play, agent: string, act: () => string | null | void): string | null | void {
  return knowsAgent(play, agent) ? act() : `there is no agent ${agent}`
}

function onFramework(play: Play, framework: string, act: () => unknown): string | void {
  if (!knowsFramework(play, framework)) return `there is no framework ${framework}`
  act()
}

const agentStep = (act: (state: Play['state'], agent: string) => unknown) =>
  step({ agent: NAME }, (play: Play, { agent }) => onAgent(play, agent, () => void act(play.state, agent)))

const frameworkStep = (act: (state: Play['state'], framework: string) => unknown) =>
  step({ framework: NAME }, (play: Play, { framework }) =>
    onFramework(play, framework, () => act(play.state, framework)),
  )

const rolesStep = (act: (state: Play['state'], framework: string, roles: readonly string[]) => unknown) =>
  step(ROLES, (play: Play, { framework, roles }) =>
    onFramework(play, framework, () => act(play.state, framework, roles)),
  )

const doAddAgent = step(
  { ...AGENT, resources: required(RESOURCES), used: withDefault(listOf(object({ framework: NAME, ...IN_ROLE })), []) },
  (play: Play, spec) => {
    if (knowsAgent(play, spec.agent)) return `${spec.agent} is there already`
    agents.addAgent(play.state, spec)
  },
)

/** Whether the agent was added with these resources in use. Their row is not `counted` until the framework is known. */
function isListed(play: Play, framework: string, use: { agent: string; role: string; resources: Resources }): boolean {
  const row = heldRows(play.state).find(
    (each) => each.framework === framework && each.role === use.role && each.agent === use.agent && !each.counted,
  )
  return row !== undefined && containsResources(row.resources, use.resources)
}

const doAddFramework = step(
  {
    ...FRAMEWORK,
    capabilities: withDefault(listOf(choice(...ABILITIES)), []),
    active: withDefault(boolean(), true),
    used: withDefault(listOf(object({ agent: NAME, ...IN_ROLE })), []),
  },
  (play: Play, info) => {
    if (knowsFramework(play, info.framework)) return `${info.framework} is there already`
    const stray = info.used.find((use) => knowsAgent(play, use.agent) && !isListed(play, info.framework, use))
    if (stray) return `${stray.agent} does not list ${formatResources(stray.resources)} as in use by ${info.framework}`
    frameworks.addFramework(play.state, { ...info, capabilities: [...info.capabilities, 'MULTI_ROLE'] })
  },
)

/** Replaces the framework except for its capabilities, which a case cannot change. */
const doUpdateFramework = step(FRAMEWORK, (play: Play, info) =>
  onFramework(play, info.framework, () => {
    const row = play.state.frameworkIndex.get(info.framework)
    const capabilities = ABILITIES.filter((each) => ((row?.abilities ?? 0) & ABILITY[each]) !== 0)
    frameworks.updateFramework(play.state, info.framework, { ...info, capabilities })
  }),
)

function heldBy(play: Play, framework: string, role?: string, agent?: string) {
  return heldRows(play.state).filter(
    (row) =>
      row.counted &&
      row.framework === framework &&
      (role === undefined || row.role === role) &&
      (agent === undefined || row.agent === agent),
  )
}

const doRecoverResources = step(
  { framework: NAME, role: NAME, agent: NAME, resources: required(RESOURCES), refuseSeconds: optional(NUMBER) },
  (play: Play, { refuseSeconds, ...what }) => {
    if (!knowsFramework(play, what.framework) || !knowsAgent(play, what.agent)) return null
    const held = heldBy(play, what.framework, what.role, what.agent)[0]?.resources ?? []
    if (!containsResources(held, what.resources)) {
      return `${what.framework} holds only '${formatResources(held)}' in ${what.role} on ${what.agent}`
    }
    giveBack(play, { ...what, refuseMs: refuseSeconds && toMs(refuseSeconds) })
  },
)

const doRecoverAll = step(
  { framework: NAME, role: optional(TEXT), agent: optional(TEXT), refuseSeconds: optional(NUMBER) },
  (play: Play, { framework, refuseSeconds, ...only }) => {
    for (const { role, agent, resources } of heldBy(play, framework, only.role, only.agent))
      giveBack(play, { framework, role, agent, resources, refuseMs: refuseSeconds && toMs(refuseSeconds) })
  },
)

const doUpdateQuota = step(
  { role: NAME, guarantees: required(QUANTITIES), limits: required(QUANTITIES) },
  (play: Play, { role, guarantees, limits }) => {
    if (role.includes('/')) return `quota is for top-level roles, ${role} is none`
    updateQuota(play.state, role, guarantees, limits)
  },
)

const doUpdateWeights = step({ weights: required(mapOf(NUMBER)) }, (play: Play, { weights }) => {
  if (Object.values(weights).some((weight) => weight <= 0)) return 'a weight is not above 0'
  updateWeights(play.state, weights)
})

function outcomeMismatch(done: boolean, fails: boolean): string | null {
  if (done && fails) return 'there is enough, but the step should fail'
  return !done && !fails ? 'there is not enough' : null
}

/** `reserve` and `unreserve`; both name the resources without their reservation. */
const doReserve = (isReserve: boolean) =>
  step(
    { ...IN_ROLE, framework: optional(TEXT), fails: withDefault(boolean(), false), agent: NAME },
    (play: Play, { role, resources, framework, fails, agent }) =>
      onAgent(play, agent, () => {
        const [unreserved, reserved] = [withRole(resources, '*'), withRole(resources, role)]
        const [from, to] = isReserve ? [unreserved, reserved] : [reserved, unreserved]
        if (framework === undefined) return outcomeMismatch(agents.updateAvailable(play.state, agent, from, to), fails)
        const held = heldBy(play, framework, role, agent)[0]?.resources ?? []
        if (!containsResources(held, from)) return outcomeMismatch(false, fails)
        agents.updateAllocation(play.state, { framework, role, agent }, from, to)
        return outcomeMismatch(true, fails)
      }),
  )

const COMMANDS: Readonly<Record<string, Step<Play>>> = {
  addAgent: doAddAgent,
  removeAgent: agentStep(agents.removeAgent),
  updateAgent: step(AGENT, (play: Play, { agent, ...update }) =>
    onAgent(play, agent, () => void agents.updateAgent(play.state, agent, update)),
  ),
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
  updateWhitelist: step({ agents: required(nullable(TEXTS)) }, (play: Play, keys) =>
    updateWhitelist(play.state, keys.agents),
  ),
  reserve: doReserve(true),
  unreserve: doReserve(false),
  settle: step({}, (play: Play) => settle(play)),
  advance: step({ seconds: required(NUMBER) }, (play: Play, { seconds }) =>
    toMs(seconds) < 0 ? 'time does not run backwards' : advance(play, toMs(seconds)),
  ),
}

/** Attributes are an object, or a text such as `rack:a;zone:b`. The cases only test whether they changed. */
function attributesOf(value: unknown): Readonly<Record<string, string>> {
  if (typeof value === 'string')
    return Object.fromEntries(value.split(';').map((part) => [part.split(':')[0], part.split(':')[1] ?? '']))
  if (!isPlainObject(value)) return { attributes: JSON.stringify(value) }
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, String(each)]))
}

/** Performs a `do` step. Returns an error text or null. */
export function command(play: Play, record: unknown): string | null {
  const { name, keys } = splitStep(record, 'do')
  const perform = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  if (perform === undefined) return `'${name}' is not a command`
  return perform(play, keys.attributes === undefined ? keys : { ...keys, attributes: attributesOf(keys.attributes) })
}
