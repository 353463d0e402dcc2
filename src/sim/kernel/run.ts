/**
 * A run of a scenario: handles the next due event until a limit is reached. Pure: the same scenario gives the same
 * trace, byte for byte, in Node and in every browser. The caller limits the work of each `advance` call.
 *
 * The world is the simulation's state. The trace is its output, which the caller takes in chunks. It consists of:
 * - records, one for each message, timer or change of state;
 * - time series, such as the frameworks' shares;
 * - a string table, which has each id or name once, so that records can refer to it by number.
 */
import { getOrAdd } from '#base/collections.ts'
import { cloneData } from '#base/platform.ts'
import { lazyCopy } from '#base/lazyCopy.ts'
import { assert } from '#base/assert.ts'
import { englishRefusal } from '#model/errors/refusal.ts'
import type { Halt } from '#model/protocol.ts'
import { isResource } from '#model/resources.ts'
import type { Action, FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { compiledStepper } from '../charts/compile.ts'
import { whyNot } from './actions.ts'
import { apiOf } from './api.ts'
import type { ClusterDefinition, Focus, WorldView, Definition } from './definition.ts'
import { makeKind } from './machines.ts'
import { Recorder } from './recorder.ts'
import { StringTable } from './stringTable.ts'
import { peekEntry } from './queue.ts'
import { agentIds, enqueueJob, viewOf, type MakeStepper, type Sim } from './sim.ts'
import { type Kind, releaseWorld, World } from './world.ts'
import { handleNextEvent, nextEventAt } from './events.ts'
import { isQuiet } from './quiet.ts'

export interface RunOptions {
  /** Interval between two checks of the invariants, in events: 1 in tests, 0 for none. Default 0. */
  readonly checkEvery?: number
  /** Maximum number of records; the run then ends with a `halted` record. Default 10 million. */
  readonly budget?: number
  /** Whether time series are recorded. The records are the same without them. Default true. */
  readonly recordsSeries?: boolean
  /** If set, the time series of only one app are recorded. */
  readonly focus?: Focus | null
  /** Whether bodies of messages are recorded; launches and those lost when sent always are. Default true. */
  readonly bodies?: boolean
  /** Whether the whole string table stays in memory, as `Run.resume` needs it. Default true. */
  readonly strings?: boolean
  /** How statecharts are executed. Default: compiled, which is faster than XState's own `transition`. */
  readonly makeStepper?: MakeStepper
}

/** State of a run from which it can be resumed. Opaque plain data. */
export interface Checkpoint {
  readonly at: number
  /** Number of records written before the checkpoint. */
  readonly records: number
  /** Length of the string table at the checkpoint. */
  readonly stringCount: number
  readonly world: World
  /** Number of state machines, from which the caller estimates the checkpoint's memory. */
  readonly weight: number
}

export interface Limits {
  /** Stops before the first event later than this. */
  readonly untilMs?: number
  /** Stops at this total number of records. */
  readonly records?: number
  /** Stops after this number of events in this call. */
  readonly events?: number
}

type RunState = Pick<Sim, 'world' | 'recorder'>

export class Run {
  readonly scenario: Scenario
  private readonly sim: Sim
  private readonly options: RunOptions

  private constructor(scenario: Scenario, cluster: ClusterDefinition, options: RunOptions, state: RunState) {
    this.scenario = scenario
    this.sim = {
      scenario,
      cluster,
      kinds: compiledKinds(cluster, options.makeStepper ?? compiledStepper),
      world: state.world,
      recorder: state.recorder,
      recordsSeries: options.recordsSeries ?? true,
      focus: options.focus ?? null,
      recordsBodies: options.bodies ?? true,
      agents: agentIds(scenario),
      roles: new Map(),
      catalogueCache: new Map(),
      apiOf,
      cause: -1, // Index of the record that caused the current event; -1 is none.
    }
    this.options = options
  }

  static start(scenario: Scenario, cluster: ClusterDefinition, options: RunOptions = {}): Run {
    const links = scenario.network.links.map(({ between, latencyMs }) => ({ between, latency: latencyMs }))
    const world = new World(scenario.network.latencyMs, links)
    const recorder = new Recorder(new StringTable(options.strings ?? true))
    const run = new Run(scenario, cluster, options, { world, recorder })
    for (const { startAtMs, ...plan } of cluster.boot(scenario)) {
      enqueueJob(run.sim, startAtMs, { kind: 'boot', plan })
    }
    return run
  }

  /**
   * Resumes a run from a checkpoint. The scenario must equal that of the earlier run up to the checkpoint's time.
   * `strings` is the earlier run's string table, which may have grown since the checkpoint.
   */
  static resume(
    scenario: Scenario,
    cluster: ClusterDefinition,
    checkpoint: Checkpoint,
    strings: readonly string[],
    options: RunOptions = {},
  ): Run {
    const recorder = new Recorder(StringTable.continuing(strings.slice(0, checkpoint.stringCount)), checkpoint.records)
    const world = cloneData(checkpoint.world)
    world.halted = null
    return new Run(scenario, cluster, options, { world, recorder })
  }

  /**
   * A run that continues from here, with a scenario that differs only in later actions. It copies parts of the world as
   * it touches them, so this run must not advance while the fork is in use.
   */
  fork(scenario: Scenario, options: RunOptions = {}): Run {
    const { cluster, world, recorder } = this.sim
    return new Run(scenario, cluster, options, { world: lazyCopy(world, isResource), recorder: recorder.fork() })
  }

  get now(): number {
    return this.sim.world.now
  }

  get records(): number {
    return this.sim.recorder.next
  }

  get strings(): readonly string[] {
    return this.sim.recorder.strings.texts
  }

  get halted(): Halt | null {
    return this.sim.world.halted
  }

  get events(): number {
    return this.sim.world.events
  }

  /** Runs until a limit is reached. Returns false once the run has halted. */
  advance(limits: Limits = {}): boolean {
    const { sim } = this
    const { world } = sim
    const { checkEvery = 0, budget = 10_000_000 } = this.options
    const endMs = sim.scenario.untilMs
    const eventLimit = world.events + (limits.events ?? Infinity)
    const recordLimit = limits.records ?? Infinity
    const pauseAfterMs = limits.untilMs ?? Infinity
    while (world.halted === null && world.events < eventLimit && this.records < recordLimit) {
      const entry = peekEntry(world.queue)
      const at = nextEventAt(sim, entry) // The next action of the scenario may be due before the queue's entry.
      if (at > pauseAfterMs) break
      if (endMs !== null && at > endMs) this.halt('until', endMs)
      else if (at === Infinity || (endMs === null && isQuiet(sim, at))) this.halt('quiet')
      else if (this.records >= budget) this.halt('budget')
      else {
        handleNextEvent(sim, at, entry)
        if (checkEvery > 0 && world.events % checkEvery === 0) checkInvariants(sim)
      }
    }
    return world.halted === null
  }

  /**
   * Adds an action to the scenario in place, for `mesoscope serve`. It must be later than all past events, so that a
   * run of the extended scenario from its start gives the same trace.
   */
  append(action: Action): void {
    const { scenario, world, agents } = this.sim
    assert(action.atMs > world.now, 'an action is later than what has happened')
    const actions = scenario.actions as Action[]
    actions.splice(actions.findLastIndex((other) => other.atMs <= action.atMs) + 1, 0, action)
    if (action.do === 'addAgent') agents.add(action.agent.id)
  }

  /** Adds a framework to the scenario in place. Its scheduler does not run until an action starts it. */
  addFramework(spec: FrameworkSpec): void {
    const frameworks = this.sim.scenario.frameworks as FrameworkSpec[]
    frameworks.push(spec)
  }

  /** Returns a sentence that explains why an action is not possible now, or null. Changes nothing. */
  whyNot(action: Action): string | null {
    const refusal = whyNot(this.sim, action)
    return refusal && englishRefusal(refusal)
  }

  /** Ends the run: at the scenario's end (`until`), with nothing left to do (`quiet`), or at too many records. */
  halt(why: Halt, at = this.sim.world.now): void {
    const { world, recorder } = this.sim
    if (world.halted !== null) return
    world.now = at
    world.halted = why
    recorder.add({ at, type: 'halted', name: why, cause: -1 })
  }

  /** Read-only view of the current world. */
  view(): WorldView {
    return viewOf(this.sim)
  }

  takeChunk(): TraceChunk {
    return this.sim.recorder.take()
  }

  /** Roughly how many objects `checkpoint()` would copy, so that the caller can estimate its duration beforehand. */
  get objectCount(): number {
    const { instances, processes, queue } = this.sim.world
    return instances.size + processes.size + queue.size
  }

  checkpoint(): Checkpoint {
    const { world, recorder } = this.sim
    let weight = world.instances.size
    for (const { childMachines } of world.processes.values()) weight += childMachines.length
    return {
      at: world.now,
      records: recorder.next,
      stringCount: recorder.strings.count,
      world: cloneData(world),
      weight,
    }
  }

  /** Frees the world, a hundred megabytes for a large cluster. Does nothing before the run has halted. */
  release(): void {
    const { world, recorder } = this.sim
    if (world.halted === null) return
    releaseWorld(world)
    recorder.close()
  }
}

function checkInvariants(sim: Sim): void {
  const view = viewOf(sim)
  for (const { name, check } of sim.cluster.invariants) {
    if (sim.world.brokenInvariants.has(name)) continue
    const detail = check(view)
    if (detail === null) continue
    sim.world.brokenInvariants.add(name)
    sim.recorder.add({ at: sim.world.now, type: 'broken', name, cause: sim.cause, body: { detail } })
  }
}

const compiledKindsCache = new WeakMap<ClusterDefinition, Map<MakeStepper, ReadonlyMap<string, Kind>>>()

/** The compiled statechart of each kind of machine, cached per cluster definition and stepper. */
function compiledKinds(cluster: ClusterDefinition, make: MakeStepper): ReadonlyMap<string, Kind> {
  const byStepper = getOrAdd(compiledKindsCache, cluster, () => new Map<MakeStepper, ReadonlyMap<string, Kind>>())
  const kindOf = (definition: Definition): Kind => makeKind(definition, make(definition.machine))
  return getOrAdd(byStepper, make, () => new Map([...cluster.definitions].map(([name, one]) => [name, kindOf(one)])))
}
