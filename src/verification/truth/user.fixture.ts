/**
 * A seeded user of a running cluster. The actions come from `TRAITS`, and their arguments from the fuzzer, so a new kind
 * of action needs no entry here. The user often returns to the same host, so faults and repairs overlap there.
 */
import { nextInt, type RngState } from '#base/rng.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { drawAction } from '../fuzz/actions.ts'
import { chance, pick } from '../fuzz/cluster.ts'
import { findActionTargets } from '../fuzz/seen.ts'
import { randomApp, randomPod, RESOURCES } from './userCluster.fixture.ts'

/** Only outside programs cause a `call`. Few clusters have a job, so `stopJob` is taken only when a test asks for it. */
const DRAWN = (Object.keys(TRAITS) as ActionName[]).filter((name) => name !== 'call' && name !== 'stopJob')
export const USER_ACTIONS: readonly ActionName[] = [...DRAWN, 'stopJob']

/** Two of three draws take one of these. */
const FREQUENT: readonly ActionName[] = [
  ...USER_ACTIONS.filter((name) => TRAITS[name].kind === 'fault' && TRAITS[name].repair),
  ...(['powerOff', 'cutLink', 'scaleApp', 'updateApp'] as const).flatMap((name) => [name, name]),
  ...(['updateApp', 'restartApp', 'request', 'drainAgent', 'failLaunches', 'failTask', 'loseNext'] as const),
]
const MAX_DRAWS = 20

const UPDATES = [
  { mem: 256 },
  { cpus: 3 },
  { cmd: 'serve --new' },
  { cmd: 'sleep 2; exit 1' },
  { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } },
  { env: { MESOSCOPE_EXIT: '1' } },
  { env: { MESOSCOPE_MEMORY: 'leak' } },
]

/** Arguments that people choose more often than the fuzzer does. */
const USUAL_ARGUMENTS = {
  submitApp: ({ rng, at }) => ({ app: randomApp(rng, `/new-${at}`) }),
  updateApp: ({ rng, app }) => ({ app: { id: app, ...pick(rng, UPDATES) }, force: true }),
  scaleApp: ({ rng, app }) => ({ app, instances: nextInt(rng, 0, 6), force: chance(rng, 85) }),
  request: ({ rng }) =>
    chance(rng, 40) && { method: 'PUT', path: '/v2/pods/pair', query: { force: 'true' }, body: randomPod(rng) },
  addAgent: ({ at }) => ({ agent: { id: `new-${at}`, resources: RESOURCES } }),
  stopJob: () => ({ framework: 'prod', job: 'prod' }),
  cutLink: ({ link }) => ({ between: link }),
  cutOneWay: ({ rng, link: [a, b] }) => (chance(rng, 50) ? { from: a, to: b } : { from: b, to: a }),
  loseNext: ({ rng, agent }) =>
    pick(rng, [
      { from: 'master', to: agent, name: 'PingSlaveMessage', count: 6 },
      { from: 'master', to: agent, name: 'RunTaskMessage', count: 1 },
      { from: agent, to: 'master', name: 'StatusUpdateMessage', count: 2 },
      {},
    ]),
}

/** Actions that are possible only after another one, which is no fault that they repair. */
const FOLLOW_UPS = {
  updateApp: ['cancelDeployment'],
  scheduleMaintenance: ['startMaintenance', 'cancelMaintenance'],
  stopMaintenance: ['restartAgent'],
  reserve: ['unreserve'],
}

export const followUpsOf = (name: ActionName): readonly ActionName[] =>
  FOLLOW_UPS[name] ?? [TRAITS[name].repair ?? []].flat()

/** The arguments with which a follow-up has the same target as the action. */
function targetOf(rng: RngState, action) {
  const { agent, framework, task, app, between, from, to } = action
  if (actsOn(action, 'link')) return { between: between ?? [from, to] }
  if (actsOn(action, 'task')) return { task, healthy: true }
  if (actsOn(action, 'agent')) return { agent, rebooted: chance(rng, 30) }
  return { agent, framework, app: app?.id ?? app }
}

export class User {
  readonly rng: RngState
  readonly run
  readonly trace = new TraceStore()
  document
  lastHost: string
  /** Actions that await a follow-up. Those of one entry were taken together, on the hosts of a rack. */
  readonly pending = []

  constructor(rng: RngState, document) {
    this.rng = rng
    this.document = document
    this.lastHost = pick(rng, document.agents).id
    this.run = startRun(scenarioOf({ ...document, untilMs: 100_000_000 }), { bodies: false })
  }

  /** Takes any possible action. The more is broken, the likelier it is a repair. */
  act(at: number): void {
    const { rng, pending } = this
    if (chance(rng, Math.min(70, 30 * pending.length)) && this.followUp(at)) return
    while (!this.take(at, pick(rng, chance(rng, 67) ? FREQUENT : DRAWN), 2));
  }

  /** Repairs or continues an earlier action. With a name, that is the latest one. */
  followUp(at: number, name?: ActionName): boolean {
    const { rng, pending } = this
    if (pending.length === 0) return false
    const [earlier] = pending.splice(name ? -1 : nextInt(rng, 0, pending.length - 1), 1)
    const [next, context] = [name ?? pick(rng, followUpsOf(earlier[0].do)), this.contextAt(at)]
    return this.add(earlier.map((action) => drawAction(next, context, targetOf(rng, action))))
  }

  /** Draws arguments until the simulator can perform the action. Returns false if it never can. */
  take(at: number, name: ActionName, draws = MAX_DRAWS): boolean {
    const { rng, document } = this
    const [context, scheduler] = [this.contextAt(at), document.frameworks[0].id]
    for (let left = draws; left > 0; left -= 1) {
      const agent = chance(rng, 45) ? this.lastHost : pick(rng, document.agents).id
      const link = chance(rng, 60) ? ['master', agent] : [scheduler, pick(rng, ['master', 'master', agent])]
      const usual = USUAL_ARGUMENTS[name]?.({ rng, at, agent, link, app: pick(rng, ['/web', '/db']) })
      const action = drawAction(name, context, usual || {})
      const isOnHost = typeof action?.agent === 'string'
      const hosts = TRAITS[name].repair && chance(rng, 15) ? this.rackOf(agent) : [agent]
      if (!this.add(isOnHost ? hosts.map((host) => ({ ...action, agent: host })) : [action])) continue
      if (isOnHost || actsOn(action, 'link')) this.lastHost = agent
      return true
    }
    return false
  }

  private rackOf(agent: string): string[] {
    const { agents } = this.document
    const { rack } = agents.find(({ id }) => id === agent).attributes
    return agents.filter(({ attributes }) => attributes.rack === rack).map(({ id }) => id)
  }

  private contextAt(at: number) {
    this.run.advance({ untilMs: at - 1 })
    this.trace.append(this.run.takeChunk())
    return { rng: this.rng, document: this.document, seen: findActionTargets(this.trace), at }
  }

  /** Adds simultaneous actions, if all of them are possible. */
  private add(drawn): boolean {
    if (drawn.includes(null)) return false
    const added = JSON.parse(JSON.stringify(drawn))
    const actions = [...this.document.actions, ...added].sort((a, b) => a.atMs - b.atMs)
    const parsed = parseScenario({ ...this.document, actions })
    if (!parsed.ok) return false
    const performed = parsed.value.actions.filter(({ atMs }) => atMs === added[0].atMs).slice(-added.length)
    if (performed.some((action) => this.run.whyNot(action) !== null)) return false
    for (const action of performed) this.run.append(action)
    this.document = { ...this.document, actions }
    if (followUpsOf(added[0].do).length > 0) this.pending.push(added)
    return true
  }
}
