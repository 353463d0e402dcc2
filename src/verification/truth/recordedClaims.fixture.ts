/**
 * Compares what the commands print about the app /web with `recordedRun`. A check returns one verdict for each claim
 * that it finds. Sentences are found by their keys, so rewording one does not turn its check off.
 */
import TEXTS from '#content/locales/en/chapters.ts'
import { read } from '#narration/chapters/chapters.fixture.ts'
import { timelineOf } from '#facts/waits/timeline.ts'
import { explain } from '#facts/why/explain.ts'
import { isAliveAt, recordedRun, type RecordedTask, stateAt } from './recordedRun.fixture.ts'

/** A line does not date what follows its start within a second, and rounds times to tenths. */
const SAME_MOMENT_MS = 1100
/** Long enough for a status update to reach Marathon. */
const DELIVERY_MS = 50
const AGENTS = 'agent-\\d(?: and agent-\\d)?|\\d agents'
const PLACEHOLDERS = {
  agent: AGENTS,
  agents: AGENTS,
  at: '[\\d.]+\\ss',
  who: '\\d instances? of /web',
  what: '\\d instances?',
}

/** The placeholder values of each use of a text. `fixed` has patterns for some of them. */
function usesOf(key: keyof typeof TEXTS, text: string, fixed = {}): readonly Record<string, string>[] {
  const [entry, patterns] = [TEXTS[key], { ...PLACEHOLDERS, ...fixed }]
  return (typeof entry === 'string' ? [entry] : Object.values(entry)).flatMap((template) => {
    const pattern = template
      .replace(/[.*+?^$()|[\]\\]/g, '\\$&')
      .replace(/\{(\w+)\}/g, (_, name) => `(?<${name}>${patterns[name] ?? '[\\w/]+'})`)
    return [...text.matchAll(new RegExp(pattern, 'g'))].map(({ groups = {} }) => groups)
  })
}

export function claimsOf(document: { untilMs: number }) {
  const run = read(document)
  const { trace, scenario, chapters } = run
  const records = recordedRun(trace)
  // Marathon's counts lag behind the records while messages are in flight.
  const isQuiet = (ms: number): boolean => records.tasks.every((task) => stateAt(task, ms) === stateAt(task, ms - 1000))
  const times = Array.from({ length: document.untilMs / 5000 - 2 }, (_, k) => 12_700 + k * 5000).filter(isQuiet)
  const answers = times.map((at) => explain({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app: '/web' }))
  const count = (holds: (task: RecordedTask) => boolean): number => records.tasks.filter(holds).length
  return { ...records, count, chapters, answers, timeline: timelineOf(run) }
}

type Claims = ReturnType<typeof claimsOf>
type Verdict = readonly [isTrue: boolean, claim: string]
type Check = (claims: Claims) => readonly Verdict[]

function sentence(
  key: keyof typeof TEXTS,
  holds: (values: Record<string, string>, chapter: Claims['chapters'][number], claims: Claims) => boolean,
  fixed = {},
): Check {
  return (claims) =>
    claims.chapters.flatMap((chapter) => {
      const text = `${key === 'line.loss' ? chapter.label : chapter.title} (${chapter.remark})`
      return usesOf(key, text, fixed).map((values): Verdict => [holds(values, chapter, claims), text])
    })
}

/** `holds` returns null for an answer of `explain` that makes no such claim. */
function answer(holds: (found: Claims['answers'][number], claims: Claims) => boolean | null): Check {
  return (claims) =>
    claims.answers.flatMap((found): Verdict[] => {
      const isTrue = holds(found, claims)
      return isTrue === null ? [] : [[isTrue, JSON.stringify([found.at, found.instances, found.facts])]]
    })
}

const all =
  (...checks: readonly Check[]): Check =>
  (claims) =>
    checks.flatMap((check) => check(claims))

/** The time from which a line says that its cause holds. */
function dateOf({ remark, fromMs }: Claims['chapters'][number]): number {
  const [date] = usesOf('remark.from', remark)
  return date ? Number.parseFloat(date.at) * 1000 : fromMs
}

const datedBy = (key: keyof typeof TEXTS, events: 'markings' | 'powerLosses'): Check =>
  sentence(key, ({ agent }, chapter, claims) =>
    agent
      .split(' and ')
      .every((id) => claims[events].some((one) => one.agent === id && one.atMs <= dateOf(chapter) + SAME_MOMENT_MS)),
  )

const hadState = ({ states }: RecordedTask, state: string, untilMs: number): boolean =>
  states.some((one) => one.state === state && one.atMs <= untilMs)

export const CHECKS: Readonly<Record<string, Check>> = {
  // A request is not an event.
  'a task is stopping only after the order has arrived': ({ timeline, tasks }) =>
    timeline.workloads[0].tasks.flatMap(({ id, spans }) =>
      spans
        .filter(({ state }) => state === 'stopping')
        .map(({ fromMs }): Verdict => [
          tasks.some((task) => task.id === id && task.stopOrderMs <= fromMs),
          `${id} at ${fromMs}`,
        ]),
    ),
  'a reported state is in the master’s records': all(
    ...(['TASK_RUNNING', 'TASK_KILLING', 'TASK_KILLED', 'TASK_UNREACHABLE'] as const).map((state) =>
      sentence(
        state === 'TASK_RUNNING' ? 'result.tasksOn' : 'result.tasks',
        ({ who }, { toMs }, { count }) => Number(who[0]) <= count((task) => stateAt(task, toMs) === state),
        { state: TEXTS[`state.${state}`] },
      ),
    ),
  ),
  'a lost instance has exited or was unreachable': sentence('line.loss', ({ what, agents }, { toMs }, { count }) => {
    const isThere = ({ agent }: RecordedTask): boolean => agents.includes(agent) || agents.endsWith('agents')
    return (
      Number(what[0]) <=
      count((task) => isThere(task) && (task.exitMs <= toMs || hadState(task, 'TASK_UNREACHABLE', toMs)))
    )
  }),
  'a killed leftover has exited': all(
    ...(['result.givenUp', 'result.surplus', 'result.leftOver'] as const).map((key) =>
      sentence(
        key,
        (told, { fromMs }, { count }) =>
          Number(told.count) <=
          count(
            (task) =>
              hadState(task, 'TASK_UNREACHABLE', task.exitMs) && task.exitMs >= fromMs && task.exitMs < Infinity,
          ),
      ),
    ),
  ),
  'a deleted app has its remaining processes listed': answer(({ why, facts, at }, { count }) =>
    why === 'NotDeployed' ? (facts.stillOn?.length ?? 0) === count((task) => isAliveAt(task, at)) : null,
  ),

  // A sentence describes one period.
  'a cause has begun by its date': all(
    datedBy('why.Unreachable.justLost', 'markings'),
    datedBy('why.Unreachable.known', 'markings'),
    datedBy('why.Unreachable.poweredOff', 'powerLosses'),
  ),
  'the count of a wait is not the one that ends it': sentence(
    'remark.running',
    ({ running }, { outcome, toMs }, { count }) =>
      outcome !== 'waiting' || Number(running) <= count((task) => stateAt(task, toMs - DELIVERY_MS) === 'TASK_RUNNING'),
  ),

  // One instance does not stand for several.
  'all instances that died unnoticed are counted, with their agents': answer(
    ({ facts, at }, { tasks, powerLosses }) => {
      if (facts.how !== 'poweredOff') return null
      const hasDied = ({ agent, exitMs }: RecordedTask) =>
        exitMs <= at && powerLosses.some((one) => one.agent === agent && one.atMs === exitMs)
      const dead = tasks.filter((task) => hasDied(task) && stateAt(task, at) === 'TASK_RUNNING')
      return facts.count === dead.length && dead.every(({ agent }) => (facts.agents ?? [facts.agent]).includes(agent))
    },
  ),
  'all instances that hold up a deployment are counted': answer(({ facts, at, instances }, { count }) => {
    if (facts.how !== 'stuck' || count((task) => hadState(task, 'TASK_UNREACHABLE', at)) > 0) return null
    const told = (facts.count ?? 1) + (facts.alsoOn?.length ?? 0)
    return told === count((task) => stateAt(task, at) === 'TASK_RUNNING') - instances.wanted
  }),
  'all launches on an absent agent are counted': sentence(
    'why.Unreachable.launching',
    // A cause that has changed by the end of the line is worded as it began.
    ({ agent, count: told = '1' }, chapter, { count }) => {
      const stagingAt = (ms: number) =>
        count((task) => agent.includes(task.agent) && stateAt(task, ms) === 'TASK_STAGING')
      return Number(told) === (stagingAt(chapter.toMs) || stagingAt(dateOf(chapter) + SAME_MOMENT_MS))
    },
  ),
  'all old instances are counted': answer(({ instances, at }, { count, updateMs }) =>
    at > updateMs ? (instances.old ?? 0) === count((task) => task.launchMs < updateMs && isAliveAt(task, at)) : null,
  ),
}
