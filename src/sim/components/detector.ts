/** Detection of the leading master, common to agents and drivers. */
import type { Api, SimEvent } from '../kernel/definition.ts'

export const MASTER = 'master'

type DetectorApi = Pick<Api<unknown>, 'id' | 'scenario' | 'isUp' | 'sendEvent' | 'startTimer'>

/** A standalone detector always reports its configured address; ZooKeeper's (`leader`) only a running master. */
export function findLeader(api: DetectorApi): void {
  const known = api.scenario.master.detector === 'standalone' || api.isUp(MASTER)
  if (known) api.sendEvent(api.id, { type: 'detected', leader: MASTER })
}

/**
 * Called when the link to the master breaks. Agents and v0 drivers wait for their detector: ZooKeeper reports the loss
 * when the master's session has expired, and without ZooKeeper nothing does. Source: slave.cpp, exited; sched.cpp,
 * detected; master/contender/zookeeper.cpp.
 */
export function masterExited(api: DetectorApi, event: SimEvent): void {
  const { detector, zkSessionTimeoutMs } = api.scenario.master
  // If only the connection ended and the master still leads (`lives`), ZooKeeper reports nothing.
  if (detector === 'leader' && event['lives'] !== true)
    api.startTimer('zkSessionTimeout', zkSessionTimeoutMs, { type: 'leaderLost' })
}
