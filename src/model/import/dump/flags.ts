/** Derives a scenario's master settings from a real master's flags, old names included. Source: master/flags.cpp. */
import type { ScenarioDocument } from '../../scenario/document.ts'
import type { DumpedCluster } from './read.ts'
import { durationMs } from './values.ts'

type MasterDocument = NonNullable<ScenarioDocument['master']>

const DURATIONS = {
  allocationIntervalMs: ['allocation_interval'],
  offerTimeoutMs: ['offer_timeout'],
  agentPingTimeoutMs: ['agent_ping_timeout', 'slave_ping_timeout'],
  agentReregisterTimeoutMs: ['agent_reregister_timeout', 'slave_reregister_timeout'],
} as const

/** Settings of the master; an empty object if all flags have their defaults. */
export function masterSettingsFromDump({ flags, domain, agents }: DumpedCluster): { readonly master?: MasterDocument } {
  const found: Record<string, unknown> = {}
  for (const [key, names] of Object.entries(DURATIONS)) {
    const ms = names.map((name) => durationMs(flags[name])).find((value) => value !== null)
    if (ms !== undefined && ms !== null && ms > 0) found[key] = ms
  }
  const pings = Number(flags['max_agent_ping_timeouts'] ?? flags['max_slave_ping_timeouts'])
  if (Number.isInteger(pings) && pings > 0) found['maxAgentPingTimeouts'] = pings
  // A master without a domain refuses agents with one. If the dump lacks the master's domain, that of an agent is used.
  const home = domain ?? agents.find((agent) => agent.domain)?.domain
  if (home) found['domain'] = home
  return Object.keys(found).length === 0 ? {} : { master: found as MasterDocument }
}
