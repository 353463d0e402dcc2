/** Start plans of the BCS daemons and registry. Components are named, not imported, so only BCS runs load them. */
import type { Scenario } from '#model/scenario/types.ts'
import type { ProcessPlan } from '../../kernel/definition.ts'
import type { DaemonInput } from './daemon/daemon.ts'
import { daemonId } from './info.ts'

export function daemonProcess(agent: string): ProcessPlan {
  const input: DaemonInput = { agent }
  const id = daemonId(agent)
  return { process: id, host: agent, members: [{ kind: 'process-daemon', id, input }] }
}

/** The registry and a daemon on every host. They start before all other processes. */
export function bcsHosts({ frameworks, agents }: Scenario): readonly (ProcessPlan & { readonly startAtMs: number })[] {
  if (!frameworks.some(({ kind }) => kind === 'bcs')) return []
  const daemons = agents.map(({ id, startAtMs }) => ({ ...daemonProcess(id), startAtMs }))
  const members = [{ kind: 'registry', id: 'registry', input: {} }]
  return [{ process: 'registry', host: 'registry', members, startAtMs: 0 }, ...daemons]
}
