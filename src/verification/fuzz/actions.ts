/**
 * Makes random arguments (`Keys`) for the fuzzer's actions; `sequences.ts` chooses the actions. Most targets are from
 * the scenario (`document`) and from the tasks and messages that the run has had (`seen`) up to the time `at`.
 */
import { nextInt, type RngState } from '#base/rng.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { Chooser, Keys } from '#model/actions/chooser.ts'
import { blockedDirections } from '#model/actions/cutWays.ts'
import { ACTION_GENERATORS } from '#model/actions/draws.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { chance, pick } from './cluster.ts'
import type { ActionTargets } from './seen.ts'

export interface FuzzContext {
  readonly rng: RngState
  readonly document: ScenarioDocument
  readonly seen: ActionTargets
  readonly at: number
}

/** Draws an action with its arguments, or null if it is impossible. `fixed`: arguments that are already chosen. */
export function drawAction(name: ActionName, context: FuzzContext, fixed: Keys = {}): Keys | null {
  const keys = ACTION_GENERATORS[name](chooserAt(context), fixed)
  return keys === null ? null : { atMs: context.at, do: name, ...keys, ...fixed }
}

export function frameworkIdsOfKind(document: ScenarioDocument, kind: string): string[] {
  return document.frameworks.filter((framework) => framework.kind === kind).map(({ id }) => id)
}

function healthCheck(rng: RngState): Keys {
  const protocol = pick(rng, ['HTTP', 'TCP', 'COMMAND', 'MESOS_HTTP'])
  const timing = { intervalSeconds: 2, gracePeriodSeconds: 2, delaySeconds: 1, timeoutSeconds: 1 }
  const probe = protocol === 'COMMAND' ? { command: { value: 'true' } } : { portIndex: 0 }
  return { protocol, ...probe, ...timing, maxConsecutiveFailures: pick(rng, [0, 1, 3]) }
}

/** An image, or a persistent volume, which Marathon refuses in the role `*`. */
function container(rng: RngState): Keys {
  if (chance(rng, 15)) return { container: { type: 'DOCKER', docker: { image: 'nginx' } } }
  if (!chance(rng, 15)) return {}
  const persistent = { type: pick(rng, ['root', 'root', 'path', 'mount']), size: pick(rng, [10, 600]) }
  return { container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent }] } }
}

/** App fields that make a task fail: the simulator reads the `MESOSCOPE_…` variables. */
const FAILURES: readonly Keys[] = [
  { env: { MESOSCOPE_PULL: 'fail' }, container: { type: 'DOCKER', docker: { image: 'nginx' } } },
  { env: { MESOSCOPE_PULL: 'fail' }, container: { type: 'MESOS', docker: { image: 'nginx' } } },
  { env: { MESOSCOPE_FETCH: 'fail' }, fetch: [{ uri: 'https://files.example/app.tgz' }] },
  { env: { MESOSCOPE_START: 'fail' } },
  { env: { MESOSCOPE_REGISTER: 'fail' } },
  { env: { MESOSCOPE_EXIT: '127' } },
  { env: { MESOSCOPE_MEMORY: '900' } },
]

function app({ rng }: FuzzContext): Keys {
  return {
    id: pick(rng, ['/web', '/db', '/shop/cart']),
    cmd: pick(rng, ['sleep 600', 'sleep 3', 'sleep 2; exit 1']),
    cpus: pick(rng, [0.1, 0.5, 2]),
    mem: pick(rng, [32, 128]),
    instances: nextInt(rng, 1, 3),
    ...(chance(rng, 25)
      ? { constraints: [[pick(rng, ['rack', 'rack', 'hostname']), pick(rng, ['UNIQUE', 'CLUSTER', 'GROUP_BY'])]] }
      : {}),
    ...(chance(rng, 15) ? pick(rng, FAILURES) : container(rng)),
    ...(chance(rng, 40) ? { healthChecks: [healthCheck(rng)] } : {}),
    ...(chance(rng, 20) ? { upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 } } : {}),
  }
}

function randomLinkEnds({ rng, seen, document }: FuzzContext): readonly [string, string] {
  const endpoints = ['master', ...document.agents.map(({ id }) => id), ...document.frameworks.map(({ id }) => id)]
  const from = seen.messages.length > 0 && chance(rng, 50) ? pick(rng, seen.messages).from : pick(rng, endpoints)
  const to = pick(rng, endpoints)
  return from === to ? ['master', document.agents[0]?.id ?? 'agent-1'] : [from, to]
}

function randomRoute({ rng, seen }: FuzzContext): Keys | null {
  if (seen.messages.length === 0) return null
  const { from, to, name } = pick(rng, seen.messages)
  return { from, to, ...(chance(rng, 50) ? { name } : {}) }
}

/** Id (`SENDER#n`) of a message in flight, or of one of the next five that a recent sender will send. */
function undeliveredMessageId({ rng, seen, at }: FuzzContext): string | null {
  const inFlight = seen.messages.filter(({ due }) => due >= at)
  if (inFlight.length > 0 && chance(rng, 70)) return pick(rng, inFlight).id
  if (seen.messages.length === 0) return null
  const recentMessages = seen.messages.slice(-12)
  const { id } = pick(rng, recentMessages)
  const senderPrefix = id.slice(0, id.lastIndexOf('#') + 1)
  const newestId = seen.messages.findLast((message) => message.id.startsWith(senderPrefix))?.id ?? id
  const newestNumber = Number(newestId.slice(senderPrefix.length))
  return `${senderPrefix}${newestNumber + nextInt(rng, 1, 5)}`
}

/** A process template for the BCS framework, sometimes with a package, health checks and simulated behaviour. */
function bcsTemplate(rng: RngState): Keys {
  return {
    procName: 'proc',
    workPath: '/data',
    pidFile: '/data/pid',
    startCmd: './start.sh',
    stopCmd: './stop.sh',
    ...(chance(rng, 85) ? { reloadCmd: './reload.sh' } : {}),
    ...(chance(rng, 50) ? { uris: [{ value: 'http://packages/proc.tar.gz', outputDir: '/data' }] } : {}),
    ...(chance(rng, 50) ? { healthChecks: [{ type: 'HTTP', intervalSeconds: 2, delaySeconds: 1 }] } : {}),
    killPolicy: { gracePeriod: nextInt(rng, 1, 3) },
    resources: { limits: { cpu: '0.1', memory: '32' } },
    simulate: {
      startMs: pick(rng, [200, 1000]),
      runMs: pick(rng, [null, null, 5000]),
      obeysStop: chance(rng, 80),
      foreground: chance(rng, 15),
      downloadMs: 500,
    },
  }
}

function bcsProcess(rng: RngState): Keys {
  return {
    kind: 'process',
    metadata: { name: `proc-${nextInt(rng, 0, 1)}`, namespace: 'fuzz' },
    // Sometimes invalid, so that the scheduler answers 400.
    spec: { instance: chance(rng, 8) ? -1 : nextInt(rng, 1, 2), template: { spec: { processes: [bcsTemplate(rng)] } } },
  }
}

function chooserAt(context: FuzzContext): Chooser {
  const { rng, document, seen, at } = context
  const pickOrNull = <T>(items: readonly T[]): T | null => (items.length === 0 ? null : pick(rng, items))
  const addedAgents = (document.actions ?? []).flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))
  const cuts = (document.actions ?? []).flatMap(blockedDirections)
  return {
    atMs: at,
    pick: (items) => pick(rng, items),
    chance: (percent) => chance(rng, percent),
    integer: (low, high) => nextInt(rng, low, high),
    framework: (kind) => {
      const chosen = pickOrNull(document.frameworks.filter((other) => kind === undefined || other.kind === kind))
      return chosen && { framework: chosen.id }
    },
    agent: () => ({ agent: pick(rng, [...document.agents, ...addedAgents]).id }),
    app: () => app(context),
    appId: () => pick(rng, ['/web', '/web', '/db', '/shop/cart']),
    task: (of) => pickOrNull(seen.tasks.filter(({ framework }) => of === undefined || framework === of)),
    executor: () => {
      const driver = pickOrNull(seen.components.filter((id) => id.startsWith('execdriver:')))
      return driver === null ? null : driver.slice('execdriver:'.length)
    },
    process: () => bcsProcess(rng),
    processName: () => `proc-${nextInt(rng, 0, 1)}`,
    linkEnds: () => randomLinkEnds(context),
    cutEnds: () => pickOrNull(cuts),
    messageRoute: () => randomRoute(context),
    message: () => undeliveredMessageId(context),
  }
}
