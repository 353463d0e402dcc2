/** Small clusters that run twice, with and without an edit. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export const submit = (atMs: number, app: object): object => ({
  atMs,
  do: 'submitApp',
  framework: 'marathon',
  app: { cmd: 'sleep 600', cpus: 1, mem: 64, ...app },
})

export const agents = (...cpus: number[]): object[] =>
  cpus.map((count, k) => ({ id: `agent-${k + 1}`, resources: `cpus:${count};mem:4096;ports:[31000-31005]` }))

/** The end of a run of Marathon on one agent, with an app of one instance and `actions`. */
export function marathonRun(
  actions: readonly object[] = [],
  more: object = {},
): TraceMoment & { document: ScenarioDocument } {
  const document = {
    version: 1,
    agents: agents(4),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit(3000, { id: '/web' }), ...actions],
    untilMs: 40_000,
    ...more,
  } as ScenarioDocument
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value)
  return { document, scenario: parsed.value, trace, ordinal: trace.count - 1, at: 40_000 }
}

export const LOSE_UPDATE = { atMs: 2000, do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' }
