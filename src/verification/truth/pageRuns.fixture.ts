/**
 * Seeded runs with every action that the page offers: apps, two teams and sometimes BCS, then four actions. An action
 * comes 1 ms after the result of the one before, some seconds after it, or before that result.
 */
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { drawAction } from '../fuzz/actions.ts'
import { findActionTargets } from '../fuzz/seen.ts'
import { overviewIn, scenarioOf } from '#derive/overview/overview.fixture.ts'
import { chapterStarts } from '#derive/overview/overview.ts'
import { chance, CHANGES, pick, randomApp, type userRun } from '#derive/history/userRuns.fixture.ts'

/** Only outside programs cause a `call`. */
export const PAGE_ACTIONS = (Object.keys(TRAITS) as ActionName[]).filter((name) => name !== 'call')

const AGENTS = ['agent-1', 'agent-2', 'agent-3']
const APPS = ['/web', '/db']
/** Most results come soon, so the run goes on in steps that double. */
const FIRST_LOOK_MS = 7000
const MAX_RESULT_MS = 100_000
const MAX_DRAWS = 40
const NEEDS: Partial<Record<ActionName, readonly (ActionName | null)[]>> = {
  cancelMaintenance: ['scheduleMaintenance'],
  startMaintenance: ['scheduleMaintenance'],
  stopMaintenance: ['scheduleMaintenance', 'startMaintenance'],
  unreserve: ['reserve'],
}

function startOf(rng: RngState, seed: number, name: ActionName): ScenarioDocument {
  const team = (id: string) => {
    const tasks = [{ id, count: nextInt(rng, 2, 10), cpus: 1, mem: 256, runMs: 20_000, atMs: 4000 }]
    return { id, kind: 'batch', role: id, tasks, failoverTimeoutMs: 30_000 } as const
  }
  const needsBcs = /Process|Daemon/.test(name)
  const needsTeams = /^(?:submitTasks|answerOffer|suppress|revive|setWeight|setQuota)$/.test(name)
  const actions = APPS.map((id, k): Action => ({
    atMs: 2000 + k,
    do: 'submitApp',
    framework: 'marathon',
    app: randomApp(rng, id),
  }))
  return {
    version: 1,
    seed,
    master: chance(rng, 70) ? { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 } : {},
    agents: AGENTS.map((id) => ({ id, resources: 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]' })),
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      ...(needsTeams || chance(rng, 20) ? [team('builds'), team('reports')] : []),
      // BCS keeps all offers, so it joins when the apps have started.
      ...(needsBcs || chance(rng, 10) ? [{ id: 'bcs', kind: 'bcs', startAtMs: 9000 } as const] : []),
    ],
    actions,
  }
}

/** The time of the next action, by the result of the last one. */
function nextTime(rng: RngState, document: ScenarioDocument): number {
  const lastMs = document.actions?.at(-1)?.atMs ?? 0
  if (chance(rng, 25)) return lastMs + nextInt(rng, 1, 20_000)
  const scenario = scenarioOf({ ...document, untilMs: lastMs + MAX_RESULT_MS })
  const [run, trace] = [startRun(scenario), new TraceStore()]
  let result: number | null = null
  for (let spanMs = FIRST_LOOK_MS; result === null && run.halted === null; spanMs *= 2) {
    run.advance({ untilMs: lastMs + spanMs })
    trace.append(run.takeChunk())
    const chapter = chapterStarts(trace, scenario).find(
      ({ id, firstOrdinal }) => id.startsWith('action') && trace.at[firstOrdinal] === lastMs,
    )
    if (!chapter) break
    result = overviewIn('en', trace, scenario).settledAt(chapter.id)
  }
  const resultMs = trace.at[result ?? 0] as number
  return Math.max(lastMs, resultMs) + (chance(rng, 50) ? 1 : nextInt(rng, 5000, 10_000))
}

/** Draws until the simulator can perform the action. The document stays as it is if it never can. */
function withAction(rng: RngState, document: ScenarioDocument, name: ActionName | null, keys = {}): ScenarioDocument {
  const at = Math.max(nextTime(rng, document), name === 'submitProcess' ? 10_000 : 0)
  const run = startRun(scenarioOf({ ...document, untilMs: at + 1 }))
  run.advance({ untilMs: at - 1 })
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  const context = { rng, document, seen: findActionTargets(trace), at }
  for (let left = MAX_DRAWS; left > 0; left -= 1) {
    const draw = { rng, atMs: at, laterMs: at, app: pick(rng, APPS), agent: pick(rng, AGENTS) }
    const action = name ? drawAction(name, context, keys) : pick(rng, CHANGES)(draw)[0]
    const extended = { ...document, actions: [...(document.actions ?? []), action as Action] }
    const parsed = action && parseScenario(extended)
    if (parsed?.ok && run.whyNot(parsed.value.actions.at(-1)) === null) return extended
  }
  return document
}

/** Each action comes up in turn, after what it needs: the fault that it repairs, or else any change. */
export function pageRun(seed: number): ReturnType<typeof userRun> {
  const rng = makeRng(seed, 'page run')
  const name = PAGE_ACTIONS[seed % PAGE_ACTIONS.length] as ActionName
  const faults = PAGE_ACTIONS.filter((other) => TRAITS[other].repair === name)
  let start = startOf(rng, seed, name)
  if (start.frameworks.some(({ kind }) => kind === 'bcs')) start = withAction(rng, start, 'submitProcess')
  // So many instances never fit, and leave a deployment to cancel.
  if (name === 'cancelDeployment')
    start = withAction(rng, start, 'scaleApp', { app: '/web', instances: 30, force: true })
  const needs = NEEDS[name] ?? [faults.length > 0 ? pick(rng, faults) : null]
  const prepared = needs.reduce((sofar, next) => withAction(rng, sofar, next), start)
  let document = withAction(rng, prepared, name)
  // A random change may have made the action impossible.
  if (document === prepared) document = withAction(rng, start, name)
  for (const next of [chance(rng, 50) ? pick(rng, PAGE_ACTIONS) : null, TRAITS[name].repair ?? null])
    document = withAction(rng, document, next)
  document = { ...document, untilMs: (document.actions?.at(-1)?.atMs ?? 0) + nextInt(rng, 1, 60) * 1000 }
  return { document, scenario: scenarioOf(document) }
}
