/** Switches the timeouts of DC/OS on and off in a scenario. docs/import.md#the-dcos-cluster lists them. */
import { fieldOf, sameJson } from '#base/json.ts'
import { isSilentFault } from '../actions/traits.ts'
import { DCOS_FLAGS } from '../import/dcos.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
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

function withTimeouts(
  document: ScenarioDocument,
  master: unknown,
  flagsOf: (list: 'agents' | 'frameworks', id: string) => unknown,
): ScenarioDocument {
  return {
    ...withFlags(document, 'master', DCOS_FLAGS.master, master),
    agents: document.agents.map((agent) => withFlags(agent, 'flags', DCOS_FLAGS.agent, flagsOf('agents', agent.id))),
    frameworks: document.frameworks.map((one) =>
      one.kind === 'marathon' ? withFlags(one, 'flags', MARATHON_TIMEOUTS, flagsOf('frameworks', one.id)) : one,
    ),
  }
}

/** Only the master counts, so that an agent or a framework that was added later does not switch them off. */
export function hasDcosTimeouts({ master }: ScenarioDocument): boolean {
  return Object.entries(DCOS_FLAGS.master).every(([key, value]) => fieldOf(master, key) === value)
}

/** The run is made longer if it would end before the master notices a lost host. */
export function withDcosTimeouts(document: ScenarioDocument): ScenarioDocument {
  const changed = withTimeouts(document, DCOS_FLAGS.master, (list) =>
    list === 'agents' ? DCOS_FLAGS.agent : MARATHON_TIMEOUTS,
  )
  const { untilMs, actions = [], master } = document
  if (typeof untilMs !== 'number') return changed
  const pingMs = Number(master?.agentPingTimeoutMs ?? MASTER.keys.agentPingTimeoutMs.default)
  const outageMs = pingMs * (DCOS_FLAGS.master.maxAgentPingTimeouts + 1) + RECOVERY_MS
  const ends = actions.filter(isSilentFault).map(({ atMs = 0 }) => atMs + outageMs)
  return { ...changed, untilMs: Math.max(untilMs, ...ends) }
}

/** Restores the values of `earlier`, a version from before the timeouts were applied. Without one, the defaults apply. */
export function withoutDcosTimeouts(document: ScenarioDocument, earlier?: ScenarioDocument): ScenarioDocument {
  if (earlier && sameJson(withDcosTimeouts(earlier), document)) return earlier
  return withTimeouts(document, earlier?.master, (list, id) =>
    fieldOf(
      earlier?.[list].find((one) => one.id === id),
      'flags',
    ),
  )
}
