/** Switches the timeouts of DC/OS on and off in a scenario. docs/import.md#the-dcos-cluster lists them. */
import { asObject, fieldOf, sameJson } from '#base/json.ts'
import { isSilentFault } from '../actions/traits.ts'
import { DCOS_FLAGS } from '../import/dcos.ts'
import type { FrameworkDocument, ScenarioDocument } from '../scenario/document.ts'
import { MASTER } from '../scenario/master.ts'

/** Marathon's other flags decide which apps it accepts and where they run, so they stay as they are. */
const MARATHON_TIMEOUTS = Object.fromEntries(Object.entries(DCOS_FLAGS.marathon).filter(([key]) => key.endsWith('Ms')))

/** Time for replacing the instances of a host, once the master has noticed its loss. */
const RECOVERY_MS = 60_000

/** Gives the flags under `holder[key]` that DC/OS sets the values of `source`, and removes those that it lacks. */
function withFlags<T extends object>(holder: T, key: string, dcosFlags: object, source: unknown): T {
  const wanted = Object.fromEntries(Object.keys(dcosFlags).map((name) => [name, fieldOf(source, name)]))
  const flags = Object.entries({ ...(fieldOf(holder, key) as object), ...wanted }).filter(([, v]) => v !== undefined)
  if (flags.length > 0) return { ...holder, [key]: Object.fromEntries(flags) }
  return Object.fromEntries(Object.entries(holder).filter(([name]) => name !== key)) as T
}

/** The agents and frameworks that have flags, including the agents that join later. */
function componentsOf({ agents, frameworks, actions = [] }: ScenarioDocument) {
  const additions = actions.filter((action) => action.do === 'addAgent')
  return { agents: [...agents, ...additions.map(({ agent }) => agent)], frameworks }
}

/** `valuesOf` gets the flags that DC/OS sets on a component, and those that the component has in `earlier`. */
function withTimeouts(
  document: ScenarioDocument,
  valuesOf: (dcosFlags: object, earlierFlags: unknown) => unknown,
  earlier?: ScenarioDocument,
): ScenarioDocument {
  const before = earlier && componentsOf(earlier)
  const changed = <T extends { readonly id: string }>(one: T, list: 'agents' | 'frameworks', dcosFlags: object): T => {
    const earlierFlags = fieldOf(
      before?.[list].find(({ id }) => id === one.id),
      'flags',
    )
    return withFlags(one, 'flags', dcosFlags, valuesOf(dcosFlags, earlierFlags))
  }
  const actions = document.actions?.map((action) =>
    action.do === 'addAgent' ? { ...action, agent: changed(action.agent, 'agents', DCOS_FLAGS.agent) } : action,
  )
  return {
    ...withFlags(document, 'master', DCOS_FLAGS.master, valuesOf(DCOS_FLAGS.master, earlier?.master)),
    agents: document.agents.map((agent) => changed(agent, 'agents', DCOS_FLAGS.agent)),
    frameworks: document.frameworks.map((one) =>
      one.kind === 'marathon' ? changed(one, 'frameworks', MARATHON_TIMEOUTS) : one,
    ),
    ...(actions && { actions }),
  }
}

/** Whether a component got the timeouts, even if the user has changed one of them since. */
function hasMostOf(dcosFlags: object, flags: unknown): boolean {
  const differing = Object.entries(dcosFlags).filter(([key, value]) => fieldOf(flags, key) !== value)
  return differing.length <= 1
}

/** The master stands for the cluster. */
export function hasDcosTimeouts({ master }: { readonly master?: object | undefined }): boolean {
  return Object.entries(DCOS_FLAGS.master).every(([key, value]) => fieldOf(master, key) === value)
}

/** The run is made longer if it would end before the master notices a lost host. */
export function withDcosTimeouts(document: ScenarioDocument): ScenarioDocument {
  const changed = withTimeouts(document, (dcosFlags) => dcosFlags)
  const { untilMs, actions = [], master } = document
  if (typeof untilMs !== 'number') return changed
  const pingMs = Number(master?.agentPingTimeoutMs ?? MASTER.keys.agentPingTimeoutMs.default)
  const outageMs = pingMs * (DCOS_FLAGS.master.maxAgentPingTimeouts + 1) + RECOVERY_MS
  const ends = actions.filter(isSilentFault).map(({ atMs = 0 }) => atMs + outageMs)
  return { ...changed, untilMs: Math.max(untilMs, ...ends) }
}

/** Restores the values of `earlier`, a version from before the timeouts were applied. Without one, the defaults apply. */
export function withoutDcosTimeouts(document: ScenarioDocument, earlier?: ScenarioDocument): ScenarioDocument {
  // An earlier version may have had them on some components only, as after What if has changed one of the master's.
  const ownValues = (dcosFlags: object, flags: unknown): unknown => {
    if (!hasMostOf(dcosFlags, flags)) return flags
    const entries = Object.entries(asObject(flags) ?? {})
    return Object.fromEntries(entries.filter(([key, value]) => value !== fieldOf(dcosFlags, key)))
  }
  const isOnlyEdit = earlier && sameJson(withDcosTimeouts(earlier), document)
  return withTimeouts(isOnlyEdit ? earlier : document, ownValues, earlier)
}

/** Switches the timeouts on or off, as they are in `model`. */
export function withDcosTimeoutsAsIn(model: ScenarioDocument, document: ScenarioDocument): ScenarioDocument {
  const isOn = hasMostOf(DCOS_FLAGS.master, model.master)
  if (isOn === hasMostOf(DCOS_FLAGS.master, document.master)) return document
  return isOn ? withDcosTimeouts(document) : withoutDcosTimeouts(document, model)
}

/** A framework that joins the scenario gets the timeouts if they are on. */
export function withTimeoutsOfCluster(document: ScenarioDocument, framework: FrameworkDocument): FrameworkDocument {
  if (framework.kind !== 'marathon' || !hasMostOf(DCOS_FLAGS.master, document.master)) return framework
  return { ...framework, flags: { ...MARATHON_TIMEOUTS, ...framework.flags } }
}
