/** Runs scenarios and records the steps of their state machines, which the benchmark `machines` then repeats. */
import { assert } from '#base/assert.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { BenchCase, RecordedStep } from '#sim/charts/bench.ts'
import { compiledStepper } from '#sim/charts/compile.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { Run } from '#sim/kernel/run.ts'
import type { MakeStepper } from '#sim/kernel/sim.ts'

const MAX_RECORDS_PER_RUN = 20_000
const MAX_STEPS_PER_MACHINE = 4000

/** Returns a case for each machine that these scenarios step, and one with all steps in their original order. */
export function replayCases(documents: readonly unknown[]): readonly BenchCase[] {
  const all: RecordedStep[] = []
  const makeStepper: MakeStepper = (machine) => {
    const stepper = compiledStepper(machine)
    let count = 0
    return {
      ...stepper,
      step: (state, event) => {
        count += 1
        if (count <= MAX_STEPS_PER_MACHINE) all.push({ stepper, state, event })
        return stepper.step(state, event)
      },
    }
  }
  for (const document of documents) {
    const scenario = parseScenario(document)
    assert(scenario.ok, 'a scenario to replay is valid')
    Run.start(scenario.value, CLUSTER, { makeStepper, budget: MAX_RECORDS_PER_RUN }).advance()
  }
  const cases = [...CLUSTER.definitions.values()].flatMap(({ kind, machine }) => {
    const recorded = all.filter(({ stepper }) => stepper.machine === machine)
    return recorded.length > 0 ? [{ name: kind, recorded }] : []
  })
  return [...cases, { name: 'all charts', recorded: all }]
}
