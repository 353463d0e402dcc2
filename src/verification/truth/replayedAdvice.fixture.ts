/** Takes the times and counts from the sentences that `explain` prints, and looks them up in new runs from the start. */
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { act, agents, ask, batch, frameworks, quota } from '#analysis/why/retold/table.fixture.ts'
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { Fix, Remedies } from '#model/fixes.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { effectText, joinClauses, priceText } from '#narration/text/fixText.ts'
import { hasForecast, nextText, withoutFixText } from '#narration/text/nextText.ts'
import { whyText } from '#narration/text/whyText.ts'
import { explain } from '#facts/why/explain.ts'
import { historyOf } from '#facts/history/history.ts'
import { endCauseOfStep, stepAt } from '#facts/history/steps.ts'
import type { ComponentStep } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { chance, pick } from '../fuzz/cluster.ts'
import { answersOf } from './experiments.fixture.ts'
import { isResult, ROUNDING_MS, servesAsStated } from './finalService.fixture.ts'
import { userRun } from './userRun.fixture.ts'
import { generatedRuns } from './generatedRuns.fixture.ts'

const BUDGET = { ...FULL_BUDGET, maxRuns: 4, horizonMs: 45_000, nextEvents: 1500 }
const EARLIER_MS = [ROUNDING_MS + 1, 1000, 2000, 3000]
const LATER_MS = [0, 17_300, 61_700]
/** A round of a loop can take minutes, as when another framework keeps the offers. */
const LOOP_WATCH_MS = [200_000, 800_000, 3_600_000]
const WEB = { app: '/web' }

type Draw = (rng: RngState, seed: number) => readonly [ScenarioDocument, ...Subject[]]

const someAgents = (rng: RngState) => [agents(nextInt(rng, 2, 3), 'cpus:4;mem:4096;disk:10000')]
const web = (rng: RngState, more: object) =>
  submit(3000, { id: '/web', cpus: pick(rng, [0.5, 1.5]), mem: 256, instances: nextInt(rng, 1, 4), ...more })
const perhapsFault = (rng: RngState) =>
  pick(rng, [
    [],
    [],
    [act(25_000, 'powerOff', { agent: 'n-1' })],
    [act(25_000, 'cutLink', { between: ['n-1', 'master'] })],
  ])

const crashLoop: Draw = (rng) => {
  const flaw = pick<object>(rng, [{ cmd: 'sleep 3; exit 1' }, { cmd: 'sleep 9' }, { env: { MESOSCOPE_MEMORY: '600' } }])
  const update = ask(15_000, 'updateApp', { app: { id: '/web', ...flaw } })
  return [cluster(someAgents(rng), chance(rng, 50) ? [web(rng, flaw)] : [web(rng, {}), update]), WEB]
}

const healthCheck: Draw = (rng) => {
  const protocol = pick(rng, ['HTTP', 'MESOS_HTTP'])
  const healthChecks = [{ protocol, portIndex: 0, gracePeriodSeconds: 15, intervalSeconds: 5, timeoutSeconds: 2 }]
  const app = web(rng, { healthChecks, env: { MESOSCOPE_HEALTHY_AFTER: pick(rng, ['0', '0', '8', '45']) } })
  const sicken = act(30_000, 'setHealth', { task: '/web', healthy: false })
  return [cluster(someAgents(rng), [app, ...perhapsFault(rng), sicken]), WEB]
}

export const teams: Draw = (rng) => {
  const team = (id: string) => {
    const job = {
      id,
      count: pick(rng, [3, 25]),
      cpus: pick(rng, [1, 2]),
      runMs: pick(rng, [null, 12_700, 21_300]),
      perOffer: 1,
    }
    return batch(id, [job], { role: id, refuseMs: pick(rng, [1000, 5000]) })
  }
  const more = { ...frameworks(team('red'), team('blue')), ...(chance(rng, 30) && quota('red', 'cpus:2')) }
  return [cluster(someAgents(rng), perhapsFault(rng), more), { framework: 'red' }, { framework: 'blue' }]
}

const bcs: Draw = (rng) => {
  const simulate = pick<object>(rng, [{}, { runMs: 12_000, exitCode: 2 }])
  const resources = { limits: { cpu: pick(rng, [0.5, 2]) } }
  const spec = {
    instance: nextInt(rng, 1, 4),
    procName: 'game',
    startCmd: './up',
    pidFile: '/run/pid',
    resources,
    simulate,
  }
  const restartPolicy = { policy: pick(rng, ['OnFailure', 'Always']), interval: 8, maxtimes: pick(rng, [0, 2]) }
  const process = { kind: 'process', metadata: { name: 'game' }, restartPolicy, spec }
  const actions = [act(3000, 'submitProcess', { framework: 'bcs', process }), ...perhapsFault(rng)]
  return [cluster(someAgents(rng), actions, frameworks({ id: 'bcs', kind: 'bcs' })), { app: 'game' }]
}

/** The cluster loses all its agents, or all but one, so that the cause at the end is seldom the first. */
export const shrinkingCluster: Draw = (rng, seed) => {
  const [document, ...subjects] = pick(rng, [healthCheck, healthCheck, crashLoop, teams, bcs])(rng, seed)
  const faults = [act(12_000, 'powerOff', { agent: 'n-2' }), act(20_000, 'cutLink', { between: ['n-1', 'master'] })]
  const actions = [...(document.actions ?? []), ...faults].sort((a, b) => a.atMs - b.atMs)
  return [{ ...document, actions }, ...subjects]
}

/**
 * An agent is lost shortly before the run ends, and the master waits for a single ping. So most questions come after
 * that ping was lost, when a repair is too late to keep the agent from being marked unreachable.
 */
export const lateRepair: Draw = (rng, seed) => {
  const instances = nextInt(rng, 2, 4)
  const plain: Draw = () => [cluster([agents(2, 'cpus:4;mem:4096')], [web(rng, { cpus: 2, instances })]), WEB]
  const [document, ...subjects] = pick(rng, [plain, plain, plain, teams, bcs])(rng, seed)
  const fault = pick(rng, [
    act(31_000, 'cutLink', { between: ['n-1', 'master'] }),
    act(31_000, 'cutLink', { between: ['n-2', 'master'] }),
    act(31_000, 'cutOneWay', { from: 'master', to: 'n-1' }),
    act(31_000, 'powerOff', { agent: 'n-1' }),
  ])
  const actions = [...(document.actions ?? []).filter(({ atMs }) => atMs < 25_000), fault]
  return [{ ...document, actions, master: { agentPingTimeoutMs: 20_000, maxAgentPingTimeouts: 1 } }, ...subjects]
}

/** A link is cut around an upgrade, a deletion or a scale-down, so that Marathon gives up instances that still serve. */
export const cutDuringChange: Draw = (rng, seed) => {
  const constraints = pick(rng, [[], [['hostname', 'MAX_PER', '2']]])
  const app = web(rng, { cmd: './serve', instances: nextInt(rng, 2, 4), cpus: 1, constraints })
  const change = [
    ask(25_000, 'updateApp', { app: { id: '/web', cmd: './serve --v2' } }),
    ask(25_000, 'destroyApp', { app: '/web' }),
    ask(25_000, 'scaleApp', { app: '/web', instances: 1 }),
  ][seed % 3]
  const ends = pick(rng, [['n-1'], ['n-1'], ['n-1', 'n-2'], ['n-1', 'marathon']])
  const cuts = ends.map((end) => act(nextInt(rng, 15_000, 25_000), 'cutLink', { between: [end, 'master'] }))
  const actions = [app, ...cuts, change].sort((a, b) => a.atMs - b.atMs)
  return [cluster(someAgents(rng), actions), WEB]
}

export const appsOf =
  (generate: typeof userRun): Draw =>
  (_, seed) => {
    const { document } = generate(Math.ceil(seed / DRAWS.length))
    const apps = (document.actions ?? []).flatMap((action) =>
      action.do === 'submitApp' ? { app: String(action.app['id']) } : [],
    )
    return [document, ...apps]
  }

const DRAWS: readonly Draw[] = [
  crashLoop,
  healthCheck,
  teams,
  bcs,
  appsOf((seed) => userRun(seed, { isVaried: true })),
  appsOf((seed) => userRun(seed, { pace: 'hasty', scheduler: 'marathon' })),
]

/** A sentence, and the run that it is about. That run is the user's own until `fromMs`. */
export interface Statement {
  readonly text: string
  readonly document: ScenarioDocument
  readonly asked: Explanation
  readonly fromMs: number
  /** For a forecast: the whole minutes that it has looked ahead. */
  readonly minutes?: number | undefined
  readonly fix?: Fix
  /** Whether it is told from the instances that serve in the end. */
  readonly hasFinalService?: boolean
}

interface Advice {
  readonly document: ScenarioDocument
  readonly asked: Explanation
  readonly remedies: Remedies
}

/** The answer at a random moment of a generated run at which something waits. Null if nothing does. */
export function adviceOf(seed: number, draw = DRAWS[seed % DRAWS.length] as Draw): Advice | null {
  const rng = makeRng(seed, 'replayed advice')
  const [drawn, ...subjects] = draw(rng, seed)
  const document = { ...drawn, seed, untilMs: 70_000 }
  generatedRuns.set(seed, document)
  const end = momentOf(document, document.untilMs)
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const at = nextInt(rng, 4000, end.at)
    const moment = { ...end, at, ordinal: end.trace.ordinalAt(at) }
    const asked = explain(moment, pick(rng, subjects))
    if (asked.since !== null) return { document, asked, remedies: findFixes(document, moment, asked, BUDGET) }
  }
  return null
}

/** The forecast and the fixes. */
export function statementsIn(advice: Advice | null): readonly Statement[] {
  if (!advice) return []
  const { document, asked, remedies } = advice
  const { at } = asked
  const words = wordsFor('en', 'chapters')
  const forecast = hasForecast(remedies) ? nextText(words, remedies, asked) : ''
  const fixes = remedies.fixes.map((fix) => {
    const patched = applyPatch(document, fix.change)
    if (!patched.ok) throw new Error(patched.error.message)
    // Asked afterwards, a fix gives the exact time instead of a rounded duration.
    const effect = effectText(words, fix, Infinity, asked).replace(/^if done [^,]*, /, '')
    const hasFinalService = fix.finalService !== undefined
    return {
      text: `${fix.does}: ${joinClauses(words, [effect, hasFinalService ? priceText(words, fix) : null])}`,
      fix,
      hasFinalService,
      document: withoutActionsAfter(document, at, patched.value as ScenarioDocument),
      asked,
      fromMs: fix.fromMs,
    }
  })
  return [
    {
      text: forecast,
      minutes: remedies.course?.minutes,
      hasFinalService: remedies.finalService !== undefined,
      document: withoutActionsAfter(document, at),
      asked,
      fromMs: at,
    },
    {
      text: withoutFixText(words, remedies, asked) ?? '',
      document,
      asked,
      fromMs: at,
      hasFinalService: remedies.scaledDown !== undefined,
    },
    ...fixes,
  ].filter(
    ({ text }) => isResult(text) || / (?:at|from) [\d,.]+ s|again and again|waiting then|still be waiting/.test(text),
  )
}

export const statementsOf = (seed: number, draw: Draw): readonly Statement[] => statementsIn(adviceOf(seed, draw))

/** The count changes at each stated time, and a period has its count within a second of its start. */
function periodsHold(text: string, document: ScenarioDocument, subject: Subject): boolean {
  const msOf = (seconds: string): number => Math.round(Number(seconds.replace(',', '')) * 1000)
  const times = [...text.matchAll(/([\d,.]+) s\b/g)].map(([, seconds]) => msOf(seconds))
  const answerAt = answersOf(document, subject, Math.max(...times) + 1000)
  const countsAround = (ms: number): readonly number[] =>
    Array.from({ length: 2 * ROUNDING_MS + 2 }, (_, k) => answerAt(ms - ROUNDING_MS - 1 + k).instances.serving)
  const starts = [...text.matchAll(/(?:is down|only (\d+) of \d+ instances) (?:from|at) ([\d,.]+) s/g)]
  return (
    times.every((ms) => new Set(countsAround(ms)).size > 1) &&
    starts.every(([, count = 0, from]) =>
      [...countsAround(msOf(from)), answerAt(msOf(from) + 1000).instances.serving].includes(Number(count)),
    )
  )
}

/** Whether a task that Marathon has given up on stops serving at that time. */
function timesOutAt(atMs: number, document: ScenarioDocument): boolean {
  const endMs = Math.round(atMs) + ROUNDING_MS
  return historyOf(momentOf({ ...document, untilMs: endMs + 1 }, endMs)).tasks.some(({ steps }) =>
    steps.some((step) => Math.abs(step.atMs - atMs) <= ROUNDING_MS && endCauseOfStep(step) === 'overdue'),
  )
}

/** The tasks that the master has reported lost since the question. Not all are failures: some still run, or finished. */
function lostTaskCount(replay: TraceMoment, asked: Explanation, atMs: number): number {
  const ordinal = replay.trace.ordinalAt(atMs)
  return historyOf(replay).tasks.filter(({ framework, steps }) => {
    const step = stepAt(steps, ordinal)
    return framework === asked.scheduler && step?.state === 'ended' && step.end.cause === 'lost' && step.atMs > asked.at
  }).length
}

function lastMarkingMs(replay: TraceMoment, untilMs: number): number {
  const { components } = historyOf(replay)
  const isMarked = (step?: ComponentStep): boolean => step?.states.includes('unreachable') ?? false
  const markings = components.flatMap(({ steps }) =>
    steps.filter((step, k) => isMarked(step) && !isMarked(steps[k - 1])),
  )
  return Math.max(0, ...markings.map(({ atMs }) => atMs).filter((atMs) => atMs <= untilMs))
}

const STATED_EVENT =
  /(?:(?:(\d+) (?:of (\d+)(?: new instances)?|tasks?)|(all \d+|the (?:\d+ )?new instances?))(?: is| are)? (?:running|serving|healthy|ready)(?: on (?:a )?reachable agents?)?|wait ends|queue is empty|lost for good) at ([\d,.]+) s/

const subjectOf = (asked: Explanation): Subject =>
  'app' in asked ? { app: asked.app } : { framework: asked.framework }

/** A final cause holds beyond what the forecast has seen. Times in a cause may have moved on by then. */
function endsAsStated({ text, document, asked, minutes = 0 }: Statement): boolean {
  const cause = /Why it is still waiting then: (.*?)(?: This assumes.*)?$/.exec(text)?.[1]
  const waits = /still be waiting in (an hour|a minute|\d+)/.exec(text)?.[1]
  if (!cause && !waits) return true
  const endMs = asked.at + Math.min(60, minutes + 1) * 60_000
  const answerAt = answersOf(document, subjectOf(asked), endMs + Math.max(...LATER_MS))
  const waitMinutes = waits === 'an hour' ? 60 : Number(waits) || 1
  if (waits && (waitMinutes > minutes || !answerAt(asked.at + waitMinutes * 60_000).waiting)) return false
  const undated = (sentence: string): string => sentence.replaceAll(/[\d,.]+\ss\b/g, '')
  return LATER_MS.map((ms) => answerAt(endMs + ms)).every(({ why, facts, scheduler }) => {
    const found = why ? whyText(wordsFor('en', 'chapters'), why, facts, scheduler ?? '') : ''
    return !cause || undated(found) === undated(cause)
  })
}

/** It fails at least twice more in the second half of a replay, so a loop that dies down does not pass. */
function keepsFailing(document: ScenarioDocument, asked: Explanation): boolean {
  return LOOP_WATCH_MS.some((watchMs) => {
    const answerAt = answersOf(document, subjectOf(asked), asked.at + watchMs)
    const countAfter = (ms: number): number => answerAt(asked.at + ms).failures?.count ?? 0
    return countAfter(watchMs) >= countAfter(watchMs / 2) + 2
  })
}

export function holdsInReplay(statement: Statement): boolean {
  const { document, asked, fromMs, fix, hasFinalService } = statement
  const whole = statement.text.replace(/ Why it is still waiting then.*/, '')
  if (hasFinalService && !servesAsStated(whole, document, asked, fromMs)) return false
  // Other tests check the harms of a fix.
  const clauses = hasFinalService && fix ? [] : whole.split(/; |(?<=\.) /)
  const events = clauses
    .filter((text) => / (?:at|from) [\d,.]+ s|again and again/.test(text))
    .filter((text) => !(hasFinalService && isResult(text)))
  return events.every((text) => happensAsStated({ ...statement, text })) && endsAsStated(statement)
}

/** What is stated holds at its time, and did not in the seconds before. A loop goes on. */
function happensAsStated({ text, document, asked, fromMs }: Statement): boolean {
  const subject = subjectOf(asked)
  const isLoop = text.includes('again and again')
  if (isLoop && !keepsFailing(document, asked)) return false
  if (/is down |has (?:only|as few as) \d/.test(text)) return periodsHold(text, document, subject)
  if (isLoop) return !/\d/.test(text)
  const timeout = /launch timeout kills a task at ([\d,.]+) s/.exec(text)?.[1]
  if (timeout)
    return timesOutAt(Number(timeout.replace(',', '')) * 1000, document) && periodsHold(text, document, subject)
  const [, count, total, complete, seconds = ''] = STATED_EVENT.exec(text) ?? []
  const all = complete && (/\d+/.exec(complete)?.[0] ?? 1)
  const [running, wanted] = all ? [all, all] : [count, total]
  const atMs = Math.round(Number(seconds.replace(',', '')) * 1000)
  const emptiesQueue = text.includes('queue is empty')
  const untilMs = atMs + (emptiesQueue ? 60_000 : ROUNDING_MS + 1)
  const replay = momentOf({ ...document, untilMs }, untilMs)
  const answerAt = (at: number) => explain({ ...replay, at, ordinal: replay.trace.ordinalAt(at) }, subject)
  if (emptiesQueue) {
    const own = historyOf(replay).tasks.filter(({ framework }) => framework === asked.scheduler)
    // Once the last start is reported, only the tasks of a dead host may still be missing.
    const { waiting, why } = answerAt(atMs + 1000)
    if (waiting && why !== 'Unreachable') return false
    return Math.abs(Math.max(...own.map(({ launch }) => launch.service[0]?.atMs ?? 0)) - atMs) <= ROUNDING_MS
  }
  const lost = /(\d+) tasks? \w+ lost for good/.exec(text)?.[1]
  const around = Array.from({ length: 2 * ROUNDING_MS }, (_, k) => atMs + ROUNDING_MS - 1 - k)
  const holdsAt = (ms: number): boolean => {
    const { instances, waiting, facts } = answerAt(ms)
    if (running) return instances.running === Number(running) && (!wanted || instances.wanted === Number(wanted))
    if (lost) return !waiting && lostTaskCount(replay, asked, ms) === Number(lost)
    return !waiting || facts.how === 'deleted'
  }
  const heldAt = (ms: number): boolean => (running ? answerAt(ms).instances.running >= Number(running) : holdsAt(ms))
  // After a late repair, the count holds for a moment before the master marks the agent unreachable all the same.
  const sinceMs = /^(?:healLink|restartAgent)/.test(text) ? Math.max(fromMs, lastMarkingMs(replay, atMs)) : fromMs
  const before = EARLIER_MS.map((ms) => atMs - ms).filter((ms) => ms > sinceMs)
  return around.some((ms) => holdsAt(ms) && !heldAt(ms - 1)) && !before.some(heldAt)
}
