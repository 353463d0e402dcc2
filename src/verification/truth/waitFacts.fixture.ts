/**
 * Checks each fact of a wait against the simulator's own state. A check applies if its fact is present; what a cause
 * claims as a whole is in `causes.fixture.ts`. Nothing here uses the code that makes the facts.
 */
import { windowValues } from '#base/window.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { AllocatorData } from '#sim/components/allocator/data.ts'
import { isScheduled } from '#sim/components/marathon/conditions.ts'
import { simulate } from '#sim/simulate.ts'
import { executorStates, isTrueCause } from './causes.fixture.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { isAlive, type World } from './world.fixture.ts'
import { ROOM_FACTS } from './roomFacts.fixture.ts'
import {
  type Situation,
  type Context,
  type Value,
  check,
  flag,
  other,
  names,
  recordOf,
  frameworkOf,
  hasNoFailover,
  appOf,
  isTrueDuration,
} from './waitSituation.fixture.ts'

const RESPONSE_MS = 100

const occurrences = <T>(list: readonly T[], item: T): number => list.filter((one) => one === item).length
const lettersOf = (path = ''): string => path.replaceAll(/\W/g, '')
const later = (ms: number): number => ms + 1001
const policyOf = ({ bcs, workload }: World) => bcs?.store.apps.get(workload.id)?.spec.restartPolicy
const instanceWith = ({ instances }: World, task = '') => instances.find((one) => one.task?.id === task)
/** The agent on which the scheduler has one of the workload's tasks. */
function agentOfTask(world: World, task: string): string | undefined {
  const group = world.groups.find(({ tasks }) => tasks.has(task))
  return (instanceWith(world, task)?.task?.placement ?? group ?? world.batch?.store.tasks.get(task))?.agent
}

const tasksOf = ({ instances, groups, batch }: World) => [
  ...instances.flatMap(({ task }) => task?.id ?? []),
  ...groups.flatMap((group) => [...group.tasks.keys()]),
  ...(batch?.store.tasks.keys() ?? []),
]

function launchMsOf(world: World, task: string): number | undefined {
  return instanceWith(world, task)?.task?.stagedAt ?? world.groups.find(({ tasks }) => tasks.has(task))?.launchedAt
}

/** Whether a task is in the situation that the cause describes for `facts.task`. */
function isAlike(task: string, { world, why, facts }: Context): boolean {
  const instance = instanceWith(world, task)
  const agent = agentOfTask(world, task)
  if (agent === undefined) return false
  if (why === 'KillUnanswered' || facts.how === 'missed') return isTrueCause(world, why, { ...facts, task, agent })
  if (why !== 'Unreachable') return isTrueCause(world, why, { ...facts, task, agent }) && instance?.goal !== 'Stopped'
  // A process that died with its host has run before, and a launch that came later never did.
  if (facts.how === 'poweredOff') return world.diedInPowerLoss(agent, task)
  // The updates of one agent's tasks arrive one by one, so their deadlines differ by milliseconds.
  const lagMs = (instance?.unreachableSinceMs ?? 0) - (instanceWith(world, facts.task)?.unreachableSinceMs ?? 0)
  return (
    (facts.untilMs === undefined || Math.abs(lagMs) < RESPONSE_MS) &&
    isTrueCause(world, why, { ...facts, task, agent, untilMs: (facts.untilMs ?? 0) + lagMs })
  )
}

function isTrueStart(fromMs: number, { world, why, facts: { agent = '', how } }: Context): boolean {
  if (why === 'AgentsUnavailable') return world.windowOf(agent)?.[0] === fromMs
  if (why === 'KillUnanswered') return world.marathon?.store.stopAwaitedSince.get(world.workload.id) === fromMs
  if (how === 'poweredOff') return world.powerOffMs(agent) === fromMs
  // The master gives up an agent at its ping timeout, or when an operator marks it as gone.
  const lostMs = [...world.master.unreachable.values()].flatMap(({ name, atMs }) => (name === agent ? atMs : []))
  return fromMs <= world.now && (lostMs.length === 0 || lostMs.some((ms) => Math.abs(ms - fromMs) < 1000))
}

function isTrueEnd(untilMs: number, { world, why, facts }: Context): boolean {
  if (why === 'SchedulerGone') return world.restartMsOf(world.workload.framework) === untilMs
  if (why !== 'Filtered') return isTrueCause(world, why, facts)
  const filters = (world.view.dataOf('allocator') as AllocatorData).filters.get(world.registration?.id ?? '')
  return (filters ? windowValues(filters) : []).some(
    ({ agent, timer }) => agent === facts.agent && timer?.at === untilMs,
  )
}

const failuresOf = ({ marathon, workload }: World) => marathon?.store.failureCounts.get(workload.id)?.failures

interface Refusal {
  readonly message?: string
  readonly details?: readonly {
    readonly path?: string
    readonly errors?: readonly string[]
    readonly message?: string
  }[]
}

/** A scheduler keeps nothing of a request that it refuses, so we repeat the run, and take its last such response. */
function refusalOf({ view: { scenario }, workload, now }: World): Refusal | undefined {
  const { trace } = simulate({ ...scenario, untilMs: now })
  const name = workload.id.replace(/.*\//, '')
  const requests = scenario.actions.filter((action) => JSON.stringify(action).includes(`${name}"`))
  const isAnswer = (ms: number): boolean => requests.some(({ atMs }) => atMs <= ms && ms < atMs + RESPONSE_MS)
  for (let record = trace.count - 1; record >= 0; record -= 1) {
    const isRefusal = trace.typeOf(record) === 'sent' && /^[45]\d\d$/.test(trace.nameAt(record))
    if (isRefusal && trace.fromAt(record) === workload.framework && isAnswer(trace.at[record] as number))
      return (trace.body(record) as { body: Refusal }).body
  }
  return undefined
}

/** Whether a text has each error of a refusal, and nothing else but their paths. */
function isQuoteOf(refusal: Refusal | undefined, text: string): boolean {
  const quotes = (refusal?.details ?? []).flatMap(({ path = '/', errors, message = '' }) =>
    (errors ?? [message]).map((error) => (path === '/' ? error : `${path}: ${error}`)),
  )
  return text === (quotes.join('; ') || refusal?.message)
}

export const WAIT_FACTS: FieldChecks<WhyFacts, Situation> = {
  how: check(
    'how',
    (_, { world, why, facts }) => isTrueCause(world, why, facts),
    (how) =>
      ({ poweredOff: 'unreported', strategy: 'overdue', cut: 'unheard', ended: 'removed' })[how as 'cut'] as
        | Value<'how'>
        | undefined,
  ),
  agent: check(
    'agent',
    (agent, { world, facts: { task } }) =>
      task === undefined ? world.specOf(agent) !== undefined : (agentOfTask(world, task) ?? agent) === agent,
    (_, { world, facts: { task } }) => (task === undefined || agentOfTask(world, task) ? other() : undefined),
  ),
  standing: check(
    'standing',
    (_, { world, why, facts }) => isTrueCause(world, why, facts),
    (standing) => (standing === 'deactivated' ? 'unreachable' : 'deactivated'),
  ),
  framework: check(
    'framework',
    (list, { world, why }) =>
      why === 'HeldByOthers'
        ? names(list).every((id) => id !== world.workload.framework && frameworkOf(world, id))
        : list === world.workload.framework,
    other,
  ),
  task: check('task', (task, { world }) => agentOfTask(world, task) !== undefined, other),
  tasks: check(
    'tasks',
    (tasks, context) =>
      new Set(tasks).size === tasks.length &&
      tasks.includes(context.facts.task ?? '') &&
      tasks.every((task) =>
        (context.facts.agents ?? [context.facts.agent]).includes(agentOfTask(context.world, task)),
      ) &&
      tasks.every((task) => isAlike(task, context)),
    (tasks, { facts }) => [...tasks, facts.sentLater?.[0] ?? other()],
  ),
  count: check(
    'count',
    (count, { facts }) => count === facts.tasks?.length,
    (count) => count + 1,
  ),
  agents: check(
    'agents',
    (agents, { world, why, facts: { agent = '', unreachable, tasks = [] } }) =>
      why === 'AgentsUnavailable' || unreachable
        ? agents.length > 1 && agents.includes(unreachable ?? agent) && !agents.some((one) => world.isUsable(one))
        : agents.join() === [...new Set(tasks.map((task) => agentOfTask(world, task)))].sort().join(),
    (agents) => agents.slice(1),
  ),
  alsoOn: check(
    'alsoOn',
    (agents, { world, facts: { tasks = [] } }) => {
      const others = tasksOf(world)
        .filter((task) => !tasks.includes(task))
        .map((task) => agentOfTask(world, task))
      return agents.every((agent) => occurrences(agents, agent) <= occurrences(others, agent))
    },
    (agents) => [...agents, other()],
  ),
  strandedOn: check(
    'strandedOn',
    (agents, { world }) => {
      const assigned = tasksOf(world).map((task) => agentOfTask(world, task))
      return agents.every(
        (agent) => !world.isReachable(agent) && occurrences(agents, agent) <= occurrences(assigned, agent),
      )
    },
    (agents) => [...agents, other()],
  ),
  lowerShares: check(
    'lowerShares',
    (list, { world, facts }) =>
      facts.how === 'passed' && names(list).every((id) => id !== world.workload.framework && frameworkOf(world, id)),
    other,
  ),
  byRole: flag(
    'byRole',
    ({ world, facts }) =>
      names(facts.lowerShares ?? '').some((id) => frameworkOf(world, id)?.roles.some((role) => role !== world.role)),
    ({ facts }) => facts.lowerShares === undefined,
  ),
  hasDeadline: flag(
    'hasDeadline',
    ({ world }) => world.bcs !== null,
    ({ world }) => world.bcs === null,
  ),
  stillOn: check(
    'stillOn',
    (agents, { world: { view, workload } }) => {
      const alive = workload.tasks.filter(({ id }) => isAlive(view, id))
      const byInstance = new Map(alive.map(({ instance, agent }) => [instance, agent]))
      return agents.toSorted().join() === [...byInstance.values()].sort().join()
    },
    (agents) => agents.slice(1),
  ),
  sentLater: check(
    'sentLater',
    (tasks, { world, facts }) =>
      tasks.every((task) => {
        const agent = agentOfTask(world, task) ?? ''
        return (
          (facts.agents ?? [facts.agent]).includes(agent) &&
          !world.diedInPowerLoss(agent, task) &&
          (launchMsOf(world, task) ?? Infinity) >= (world.powerOffMs(agent) ?? Infinity)
        )
      }),
    (_, { facts }) => facts.tasks,
  ),
  app: check('app', (_, { world, why, facts }) => isTrueCause(world, why, facts), other),
  direction: check(
    'direction',
    (_, { world, why, facts }) => isTrueCause(world, why, facts),
    (direction) => (direction === 'toMaster' ? 'fromMaster' : 'toMaster'),
  ),
  check: check(
    'check',
    (reason, { world, facts: { agent = '', task = '' } }) => {
      if (reason === 'cutOff') return !world.isReachable(agent)
      if (reason === 'ended') return !isAlive(world.view, task)
      if (reason === 'undelivered' || reason === 'dropped') {
        const hasLostMaster = world.view.scenario.actions.some((action) => action.do.endsWith('Master'))
        const isUntold = executorStates(world, { agent, task }).every((state) => /^(?:running|serving)$/.test(state))
        return isAlive(world.view, task) && isUntold && (reason === 'undelivered' || hasLostMaster)
      }
      if (reason === 'unseen') return [...world.cuts].some((cut) => cut.split('>').includes(agent))
      return (instanceWith(world, task)?.healthy === false) === (reason === 'fails')
    },
    (reason) => ({ fails: 'silent', silent: 'fails' })[reason as 'fails'] as Value<'check'> | undefined,
  ),
  fromMs: check('fromMs', isTrueStart, (ms, { world }) => Math.max(later(ms), later(world.now))),
  untilMs: check('untilMs', isTrueEnd, (ms, { facts }) => (facts.how === 'over' ? undefined : later(ms))),
  revivesAtMs: check(
    'revivesAtMs',
    (ms, { world }) => [...(world.marathon?.revive.writtenForecasts.values() ?? [])].includes(ms),
    later,
  ),
  ms: check('ms', isTrueDuration, later),
  factor: check(
    'factor',
    (factor, { world }) => factor === appOf(world)?.backoffFactor,
    (factor) => factor + 1,
  ),
  policy: check('policy', (policy, { world }) => policy === policyOf(world)?.policy, other),
  maxtimes: check(
    'maxtimes',
    (maxtimes, { world }) => maxtimes === policyOf(world)?.maxtimes,
    (maxtimes) => maxtimes + 1,
  ),
  state: check('state', (state, { world }) => world.groups.some(({ status }) => status === state), other),
  outdated: flag(
    'outdated',
    ({ world }) => {
      const newest = world.marathon?.store.apps.get(world.workload.id)?.configVersion
      return world.instances.some((one) => isScheduled(one) && one.spec.configVersion !== newest)
    },
    ({ world }) => !world.view.scenario.actions.some((action) => /update|restart|request|Group/.test(action.do)),
  ),
  noFailover: flag('noFailover', hasNoFailover, (context) => !hasNoFailover(context)),
  deleting: flag(
    'deleting',
    ({ world }) => world.marathon === null || (appOf(world) === undefined && world.instances.length > 0),
    ({ world }) => appOf(world) !== undefined,
  ),
  gaveUp: flag(
    'gaveUp',
    ({ world }) => world.bcs?.store.apps.get(world.workload.id)?.gaveUp === true,
    ({ world }) => world.bcs === null,
  ),
  markedUnreachable: flag(
    'markedUnreachable',
    ({ world, facts }) =>
      [...world.master.unreachable.values()].some(({ name }) => name === (facts.unreachable ?? facts.agent)),
    ({ world, facts }) => world.isReachable(facts.unreachable ?? facts.agent),
  ),
  returned: flag(
    'returned',
    ({ world, facts: { agent, task } }) =>
      world.isReachable(agent) && recordOf(world, agent)?.id !== instanceWith(world, task)?.task?.placement.slaveId,
    ({ world, why, facts }) => why === 'Unreachable' && !world.isReachable(facts.agent),
  ),

  ...ROOM_FACTS,
  portHolder: check(
    'portHolder',
    (holder, { world, facts }) =>
      holder !== world.workload.id &&
      [...(recordOf(world, facts.agent)?.tasks.values() ?? [])].some(({ taskId, frameworkId, state }) => {
        const apps = (['marathon', 'bcs'] as const).map((kind) => ownerOfTaskId(taskId, kind)?.app)
        return !isTerminal(state) && [...apps, world.master.frameworks.get(frameworkId)?.name].includes(holder)
      }),
    other,
  ),

  message: check(
    'message',
    (message, { world, why }) =>
      why === 'NotDeployed'
        ? isQuoteOf(refusalOf(world), message)
        : world.marathon === null || message === failuresOf(world)?.message,
    (message, { world, why }) => (why === 'NotDeployed' || world.marathon ? message.slice(0, -1) : undefined),
  ),
  allowedValues: check(
    'allowedValues',
    (allowed, { world }) =>
      allowed.every(({ key }) =>
        refusalOf(world)?.details?.some(({ path }) => lettersOf(key).startsWith(lettersOf(path))),
      ),
    (allowed) => allowed.map((one) => ({ ...one, key: other() })),
  ),
  paths: check(
    'paths',
    (paths, { world }) => paths === [...new Set(refusalOf(world)?.details?.map(({ path = '/' }) => path))].join(' '),
    (paths) => paths.slice(1) || other(),
  ),
  failures: check(
    'failures',
    (count, { world }) => world.marathon === null || count === failuresOf(world)?.count,
    (count, { world }) => (world.marathon ? count + 1 : undefined),
  ),
  lastFailure: check(
    'lastFailure',
    (message, { world }) => world.marathon === null || message === failuresOf(world)?.message,
    (_, { world }) => (world.marathon ? other() : undefined),
  ),
  timeout: check(
    'timeout',
    (setting, { world }) => {
      const kind = { executorRegistrationTimeoutMs: 'register', gracePeriodSeconds: 'health' }[
        setting as 'gracePeriodSeconds'
      ]
      const isPending = setting === 'executorRegistrationTimeoutMs' // A download may be heading for it.
      return (
        isPending ||
        world.marathon === null ||
        failuresOf(world)?.kind === (kind ?? (setting.startsWith('taskLaunch') && 'overdue'))
      )
    },
    (_, { world }) => (world.marathon ? other() : undefined),
  ),
  timeoutMs: check(
    'timeoutMs',
    (ms, { world, facts: { timeout } }) => {
      if (timeout === 'executorRegistrationTimeoutMs')
        return world.specs.some(({ flags }) => flags.executorRegistrationTimeoutMs === ms)
      if (world.marathon === null) return true
      if (timeout === 'gracePeriodSeconds')
        return (appOf(world)?.healthChecks[0]?.gracePeriodSeconds ?? 0) * 1000 === ms
      return world.marathon.spec.flags[timeout as 'taskLaunchTimeoutMs'] === ms
    },
    (ms, { world }) => (world.marathon ? later(ms) : undefined),
  ),
  reported: check(
    'reported',
    (reasons, { world }) =>
      names(reasons).every((reason) => JSON.stringify(world.view.scenario).includes(`"${reason}"`)),
    other,
  ),
}
