/** Checks each field of a forecast (`next`) against the simulator's own state, in a run without the later actions. */
import type { Explanation } from '#model/explanation.ts'
import type { Next, NextEvent } from '#model/next.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { startRun } from '#sim/simulate.ts'
import { getOrAdd } from '#base/collections.ts'
import { isTrueCause } from './causes.fixture.ts'
import { falseFields, type FieldChecks } from './fieldChecks.fixture.ts'
import { WAIT_FACTS } from './waitFacts.fixture.ts'
import { isAlive, World } from './world.fixture.ts'

export interface Future {
  readonly asked: Explanation
  /** The simulator after everything up to a time. */
  readonly worldAt: (ms: number) => World
}

export function futureOf(scenario: Scenario, workload: World['workload'], asked: Explanation): Future {
  const actions = scenario.actions.filter(({ atMs }) => atMs <= asked.at)
  const worlds = new Map<number, World>()
  const runTo = (untilMs: number): World => {
    const run = startRun({ ...scenario, actions, untilMs: Number.MAX_SAFE_INTEGER }, { bodies: false })
    run.advance({ untilMs })
    return new World(run, workload, untilMs)
  }
  return { asked, worldAt: (ms) => getOrAdd(worlds, ms, () => runTo(ms)) }
}

/** The master knows some things a few messages before the scheduler does, or the other way round. */
const IN_FLIGHT_MS = 150

type EventCheck = (atMs: number, future: Future) => boolean

/** One of these timers fires at that time. It may have been started in the same millisecond by another one. */
const fires =
  (...names: readonly string[]): EventCheck =>
  (atMs, { worldAt }) =>
    worldAt(atMs - 1)
      .timersDueAt(atMs)
      .some((timer) => names.some((name) => timer.startsWith(name)))

const EVENTS: Readonly<Record<NextEvent, EventCheck>> = {
  reconciliation: fires('reconciliation'),
  scaleCheck: fires('scaleApps'),
  markedUnreachable: (atMs, { worldAt }) =>
    [...worldAt(atMs + IN_FLIGHT_MS).master.unreachable.keys()].some(
      (id) => !worldAt(atMs - 1).master.unreachable.has(id),
    ),
  expunged: fires('taskLostExpunge'),
  updateRepeated: fires('statusUpdateRetry'),
  filterEnds: fires('filter'),
  revive: fires('reviveInterval', 'reviveRepeat'),
  offerEnds: fires('offerTimeout', 'offerLife'),
  backoffEnds: (atMs, { asked, worldAt }) =>
    isTrueCause(worldAt(atMs - 1), 'Backoff', { ...asked.facts, untilMs: atMs }),
  tokensRefilled: fires('launchTokenRefresh'),
  maintenanceEnds: (atMs, { worldAt }) => {
    const world = worldAt(atMs - 1)
    return world.specs.some(({ id }) => world.windowOf(id)?.[1] === atMs)
  },
  reservationTimeout: fires('overdueTasks'),
  launchTimeout: fires('overdueTasks'),
  registrationTimeout: fires('executorRegistrationTimeout'),
  failoverTimeout: fires('failoverTimeout'),
  downloadEnds: fires('imagePull', 'fetch'),
  checkPasses: (atMs, { asked, worldAt }) =>
    asked.facts.tasks?.some((task) => isAlive(worldAt(atMs).view, task)) === true &&
    servingRange(worldAt(atMs))[1] > servingRange(worldAt(atMs - 1))[0],
  // Marathon counts the failure when it orders the kill, or when it hears that the executor has killed the task.
  healthKill: (atMs, { asked, worldAt }) => {
    const [before, after] = [worldAt(atMs - IN_FLIGHT_MS), worldAt(atMs + IN_FLIGHT_MS)]
    const isCountedIn = (world: World, id: string): boolean =>
      !world.instances.some(({ task }) => task?.id === id && !task.isCountedAsFailure)
    return (
      asked.why === 'Unhealthy' &&
      after.marathon?.store.failureCounts.get(after.workload.id)?.failures.kind === 'health' &&
      asked.facts.tasks?.some((id) => !isCountedIn(before, id) && isCountedIn(after, id)) === true
    )
  },
  killGraceEnds: fires('killGrace'),
  taskEnds: fires('run'),
  other: (atMs, { asked }) => atMs > asked.at,
}

/** An event about a launch must be about the one that the user was told of, and not about its successor. */
function concernsQuestion(atMs: number, { asked: { why, facts }, worldAt }: Future): boolean {
  const { marathon, instances } = worldAt(atMs - 1)
  const isLaunch = why === 'Starting' || why === 'Pulling'
  return !isLaunch || marathon === null || instances.some(({ task }) => task?.id === facts.task)
}

/** The fewest and the most instances that can count as running: Marathon may not know of an end or a cut yet. */
function servingRange(world: World): readonly [least: number, most: number] {
  const { marathon, workload, instances } = world
  const spec = marathon?.store.apps.get(workload.id)
  if (!marathon || !spec) return [0, Infinity]
  const { healthChecks, readinessChecks } = spec.app
  const running = instances.filter(
    (one) => one.goal === 'Running' && one.condition === 'Running' && one.spec.configVersion === spec.configVersion,
  )
  const healthy = running.filter((one) => healthChecks.length === 0 || one.healthy === true)
  const sure = healthy.filter(
    ({ task }) =>
      task &&
      isAlive(world.view, task.id) &&
      world.isReachable(task.placement.agent) &&
      (readinessChecks.length === 0 || marathon.readyTasks.has(task.id)),
  )
  return [sure.length, healthy.length]
}

const wantedIn = ({ marathon, workload }: World) => marathon?.store.apps.get(workload.id)?.app.instances

/** Whether something holds at the forecast's time, or once the messages then under way have arrived. */
function holdsThen({ atMs }: Next, { worldAt }: Future, holds: (world: World) => boolean): boolean {
  return holds(worldAt(atMs)) || holds(worldAt(atMs + IN_FLIGHT_MS))
}

const isApp = ({ atMs }: Next, { worldAt }: Future): boolean => wantedIn(worldAt(atMs)) !== undefined

/** No more run than at the question only if an instance has been lost since, and one comes up in this very millisecond. */
function replacesFailure(next: Next, future: Future): boolean {
  // Only Marathon's instances can be counted here. `isTrueNext` checks the rise for the other schedulers.
  if (!isApp(next, future)) return next.running > 0
  const [before, then] = [servingRange(future.worldAt(next.atMs - 1)), servingRange(future.worldAt(next.atMs))]
  return before[0] < next.running && (then[0] > before[0] || then[1] > before[1])
}

export const FORECAST_FACTS: FieldChecks<Next, Future> = {
  atMs: {
    holds: ({ atMs, eventAtMs, outcome }, { asked, worldAt }) =>
      atMs > asked.at &&
      atMs >= eventAtMs &&
      (outcome !== 'more' || servingRange(worldAt(atMs))[1] > asked.instances.running),
    corrupt: ({ eventAtMs }) => eventAtMs - 1,
  },
  why: {
    holds: (next, future) => holdsThen(next, future, (world) => !next.why || isTrueCause(world, next.why, next.facts)),
    corrupt: ({ why }) => (why === 'MasterGone' ? undefined : 'MasterGone'),
  },
  facts: {
    holds: (next, future) => {
      const { why, facts } = next
      return holdsThen(next, future, (world) => !why || falseFields(WAIT_FACTS, facts, { world, why }).length === 0)
    },
    corrupt: ({ why, facts }) => (why ? { ...facts, count: 1000 } : undefined),
  },
  event: {
    holds: ({ event, eventAtMs }, future) =>
      EVENTS[event](eventAtMs, future) && (event === 'other' || concernsQuestion(eventAtMs, future)),
    corrupt: ({ event }) => (event === 'failoverTimeout' ? 'expunged' : 'failoverTimeout'),
  },
  eventAtMs: {
    holds: ({ event, eventAtMs }, future) => EVENTS[event](eventAtMs, future),
    corrupt: ({ event, eventAtMs }) => (event === 'other' || event === 'checkPasses' ? undefined : eventAtMs + 777),
  },
  eventAgents: {
    holds: ({ event, eventAtMs, eventAgents }, { worldAt }) => {
      if (event !== 'markedUnreachable') return eventAgents === undefined
      const isMarked = (agent: string, ms: number): boolean =>
        [...worldAt(ms).master.unreachable.values()].some(({ name, atMs }) => name === agent && atMs >= eventAtMs)
      return eventAgents?.every((agent) => isMarked(agent, eventAtMs + IN_FLIGHT_MS)) === true
    },
    corrupt: ({ eventAgents = [] }, { asked, worldAt }) =>
      worldAt(asked.at)
        .specs.map(({ id }) => [id])
        .find(([id]) => !eventAgents.includes(id)),
  },
  outcome: {
    holds: (next, future) => {
      const { outcome, why, facts, running, loop } = next
      const { instances, failures } = future.asked
      const isOver = why === null || facts.how === 'deleted'
      const hasMore = running > instances.running
      const isFailing = failures !== null && (failures.looping || failures.broken || loop !== undefined)
      return {
        ends: !isFailing && isOver,
        more: !isFailing && !isOver && hasMore,
        retries: isFailing && (isOver || hasMore || replacesFailure(next, future)),
        cause: !isOver && !hasMore,
      }[outcome]
    },
    corrupt: ({ outcome, why }) =>
      ({ ends: 'retries', more: 'cause', retries: why ? 'more' : 'ends', cause: 'more' } as const)[outcome],
  },
  lostTasks: {
    holds: ({ lostTasks, outcome, wanted, atMs }, { asked, worldAt }) =>
      lostTasks === undefined ||
      (outcome === 'ends' && !worldAt(atMs).marathon && lostTasks <= asked.instances.wanted - wanted),
    corrupt: (_, { asked }) => asked.instances.wanted + 1,
  },
  hasNewCause: {
    holds: ({ hasNewCause, outcome, why }, { asked }) => !hasNewCause || (outcome === 'more' && why !== asked.why),
    corrupt: ({ outcome }) => outcome !== 'more' || undefined,
  },
  loop: {
    holds: ({ loop, atMs }, { asked, worldAt }) => {
      if (!loop) return true
      const { marathon, workload } = worldAt(atMs)
      const { kind, count = 0 } = marathon?.store.failureCounts.get(workload.id)?.failures ?? {}
      return !marathon || (loop.kind === kind && loop.failures === Math.max(0, count - (asked.failures?.count ?? 0)))
    },
    corrupt: (next, future) =>
      next.loop && isApp(next, future) ? { ...next.loop, failures: next.loop.failures + 1 } : undefined,
  },
  scheduler: {
    holds: ({ scheduler, why, atMs }, { worldAt }) =>
      scheduler === (why === 'NotDeployed' ? null : worldAt(atMs).workload.framework),
    corrupt: () => 'another',
  },
  running: {
    holds: (next, future) =>
      holdsThen(next, future, (world) => {
        const [least, most] = servingRange(world)
        return least <= next.running && next.running <= most
      }),
    corrupt: (next, future) => (isApp(next, future) ? next.wanted + 1 : undefined),
  },
  check: {
    holds: ({ check, atMs }, { worldAt }) => {
      const { marathon, workload } = worldAt(atMs)
      const app = marathon?.store.apps.get(workload.id)?.app
      if (!app || app.pod) return true
      // Marathon checks readiness only during a deployment, which the last check ends.
      const deployments = [...(worldAt(atMs - 1).marathon?.store.deployments.values() ?? [])]
      const isDeploying = deployments.some(({ affectedApps }) => affectedApps.includes(app.id))
      return check === (isDeploying && app.readinessChecks.length > 0 ? 'readiness' : app.healthChecks[0] && 'health')
    },
    corrupt: ({ check, atMs }, { worldAt }) => {
      const { marathon, workload } = worldAt(atMs)
      const app = marathon?.store.apps.get(workload.id)?.app
      return app && !app.pod ? (check === 'health' ? 'readiness' : 'health') : undefined
    },
  },
  wanted: {
    holds: ({ wanted, atMs }, { worldAt }) => wanted === (wantedIn(worldAt(atMs)) ?? wanted),
    corrupt: (next, future) => (isApp(next, future) ? next.wanted + 1 : undefined),
  },
}
