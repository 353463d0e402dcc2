/**
 * Web Worker of `bench machines`; the page never loads it. It receives scenarios, replays the events that the
 * components of their runs were stepped with, and posts the measured rows.
 */
import { benchCharts } from '#sim/charts/bench.ts'
import { replayCases } from '#verification/replay/steps.ts'

interface Task {
  readonly documents: readonly unknown[]
  readonly steps: number
}

const scope = globalThis as unknown as DedicatedWorkerGlobalScope

scope.onmessage = (event: MessageEvent<Task>) => {
  const { documents, steps } = event.data
  scope.postMessage(benchCharts(replayCases(documents), () => performance.now(), { steps }))
}
