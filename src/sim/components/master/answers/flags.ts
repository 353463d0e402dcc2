/** The master's flags as its endpoints return them: snake-case names, all values as text. Source: master/flags.cpp. */
import type { JsonObject } from '#model/marathon/jsonText.ts'
import type { MasterFlags } from '#model/scenario/types.ts'
import { durationText } from '../../durationText.ts'

/** Settings that are not flags of Mesos, or that have a format of their own. */
const SKIPPED_SETTINGS: ReadonlySet<string> = new Set(['detector', 'domain', 'agentRemovalRateLimit'])

/** `agentPingTimeoutMs` becomes `agent_ping_timeout`. */
function flagName(name: string): string {
  return name.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
}

function flagText(name: string, value: unknown): string | null {
  if (value === null || SKIPPED_SETTINGS.has(name)) return null
  const separator = name === 'minAllocatableResources' ? '|' : ',' // Mesos separates alternative minimums with `|`.
  if (Array.isArray(value)) return value.length === 0 ? null : value.join(separator)
  if (name.endsWith('Ms')) return durationText(value as number)
  return name === 'recoveryAgentRemovalLimit' ? `${Number((Number(value) * 100).toFixed(6))}%` : String(value)
}

/** `GET /flags`. */
export function flagsAnswer(flags: MasterFlags): { readonly flags: JsonObject } {
  const entries = Object.entries(flags).flatMap(([name, value]): [string, string][] => {
    const text = flagText(name, value)
    return text === null ? [] : [[flagName(name), text]]
  })
  const { agentRemovalRateLimit: rate } = flags
  if (rate) entries.push(['agent_removal_rate_limit', `${rate.count}/${durationText(rate.perMs)}`])
  return { flags: Object.fromEntries(entries) }
}
