/** Records the events that the components of some runs received, by chart, for replay in benchmarks. */
import { getOrAdd } from '#base/collections.ts'
import type { BenchCase, Track } from '#sim/charts/bench.ts'
import { compiledStepper } from '#sim/charts/compile.ts'
import type { ChartEvent, ChartState, Stepper } from '#sim/charts/stepper.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { Run } from '#sim/kernel/run.ts'
import type { MakeStepper } from '#sim/kernel/sim.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { assert } from '#base/assert.ts'

/** One instance of a state machine (chart): its initial input and all events that it received. */
interface Life {
  readonly input: unknown
  readonly events: ChartEvent[]
}

/** Maximum number of records per run, and of events per chart. */
const BUDGET = 20_000
const MAX_EVENTS = 4000

/** A stepper that records the events of each component. A state object belongs to one component. */
function recordingStepper(lives: Map<string, Life[]>): MakeStepper {
  return (machine) => {
    const stepper = compiledStepper(machine)
    const chartLives = getOrAdd(lives, machine.id, () => [])
    const lifeOf = new WeakMap<ChartState, Life>()
    const recorder: Stepper = {
      machine,
      initial: (input) => {
        const step = stepper.initial(input)
        const life: Life = { input, events: [] }
        chartLives.push(life)
        lifeOf.set(step.state, life)
        return step
      },
      step: (state, event) => {
        const step = stepper.step(state, event)
        const life = lifeOf.get(state)
        life?.events.push(event)
        if (life) lifeOf.set(step.state, life)
        return step
      },
    }
    return recorder
  }
}

/** Joins the events of instances, longest first, into one `tape`. `birth` marks the first event of each instance. */
function trackOf(compiled: Stepper, lives: readonly Life[]): Track | null {
  const tape: { event: ChartEvent; birth: { input: unknown } | null }[] = []
  const eventful = lives.filter(({ events }) => events.length > 0)
  for (const { input, events } of eventful.toSorted((a, b) => b.events.length - a.events.length)) {
    for (const [k, event] of events.slice(0, MAX_EVENTS).entries())
      tape.push({ event, birth: k === 0 ? { input } : null })
    if (tape.length >= MAX_EVENTS) break
  }
  return tape.length === 0 ? null : { compiled, tape }
}

/** A case for each shipped chart that these scenarios step, and one for all charts together once their code is warm. */
export function replayCases(documents: readonly unknown[]): readonly BenchCase[] {
  const lives = new Map<string, Life[]>()
  for (const document of documents) {
    const scenario = parseScenario(document)
    assert(scenario.ok, 'a scenario to replay reads')
    Run.start(scenario.value, CLUSTER, { makeStepper: recordingStepper(lives), budget: BUDGET }).advance()
  }
  const cases = [...CLUSTER.definitions.values()].flatMap(({ kind, machine }) => {
    const track = trackOf(compiledStepper(machine), lives.get(machine.id) ?? [])
    return track ? [{ name: kind, tracks: [track] }] : []
  })
  return [...cases, { name: 'all charts', tracks: cases.flatMap(({ tracks }) => tracks) }]
}
