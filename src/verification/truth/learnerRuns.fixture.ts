/** Seeded runs as a learner clicks them together: 5 to 9 actions, each a few seconds after the last, settled or not. */
import { makeRng, nextInt } from '#base/rng.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { chance, CHANGES, pick, randomApp, type userRun } from '#derive/history/userRuns.fixture.ts'

const AGENTS = ['agent-1', 'agent-2', 'agent-3']
const APPS = ['/web', '/db', '/api']

export function learnerRun(seed: number): ReturnType<typeof userRun> {
  const rng = makeRng(seed, 'learner run')
  const apps: string[] = []
  const repairs: Action[] = []
  const nextAction = (atMs: number): Action => {
    const id = APPS[apps.length]
    if (id && (apps.length === 0 || chance(rng, 15))) {
      apps.push(id)
      return { atMs, do: 'submitApp', framework: 'marathon', app: randomApp(rng, id) }
    }
    const repair = chance(rng, 35) && repairs.pop()
    if (repair) return { ...repair, atMs }
    const draw = { rng, atMs, laterMs: atMs, app: pick(rng, apps), agent: pick(rng, AGENTS) }
    const [change, ...undo] = pick(rng, CHANGES)(draw)
    repairs.push(...undo)
    return change as Action
  }
  let lastMs = 0
  const actions = Array.from({ length: nextInt(rng, 5, 9) }, () => nextAction((lastMs += nextInt(rng, 2, 20) * 1000)))
  const document: ScenarioDocument = {
    version: 1,
    seed,
    agents: AGENTS.map((id) => ({ id, resources: 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]' })),
    frameworks: [{ id: 'marathon', kind: 'marathon', flags: {} }],
    actions,
    untilMs: lastMs + 40_000,
  }
  const scenario = parseScenario(document)
  if (!scenario.ok) throw new Error(`seed ${seed}: ${JSON.stringify(scenario.error)}`)
  return { document, scenario: scenario.value }
}
