/** Plans the trials of one setting at a moment: their document, their values and their common period. */
import { asObjects, memberAt } from '#base/json.ts'
import { err, ok, type Result as OrError } from '#base/result.ts'
import { refusalsOf } from '#derive/actionRefusal.ts'
import { agentViews } from '#derive/cluster/agents.ts'
import { contestOf } from '#derive/contest/contest.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt, stepsUntil, tasksUntil } from '#derive/history/steps.ts'
import { scanOf } from '#derive/overview/overview.ts'
import { periodAt } from '#derive/result/period.ts'
import type { Result } from '#derive/result/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { appAt } from '#derive/trace/seriesIndex.ts'
import type { Subject, Trial } from '#features/whatIf/model/trial.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Question } from '#model/questions.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withoutOrphans } from '#model/scenario/orphans.ts'
import { startsLate } from '#model/scenario/timedEntries.ts'
import { isSettingId, SETTING_IDS, type SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { Place, RunFacts, SettingValue, Situation } from '#model/settings/types.ts'
import { max, sort } from 'd3'
import { isTeam, subjectsAt, workloadsOf } from './subjects.ts'
import { awaitedLaunch, mainSubject, situationsAt, suggestedSetting } from './suggestion.ts'

/** No trial waits for a longer timer. */
export const MAX_WAIT_MS = 3_600_000
/** For the offers, the launch and the reports that follow a timer. */
const AFTERMATH_MS = 25_000
const ROUND_TO_MS = 10_000
const MAX_CHECKED_SUBJECTS = 200
/** What may never end by itself gets this long. */
const OPEN_ENDED_MS = 300_000
const OPEN_ENDED: ReadonlySet<Situation> = new Set(['upgrade', 'crashLoop', 'checkKills'])

export interface Plan extends Omit<Trial, 'value'> {
  /** Without what happens after the cursor. */
  readonly document: ScenarioDocument
  readonly text: string
  readonly place: Place
  readonly facts: RunFacts
  /** The values of the fixed rows, and of the slider. */
  readonly values: readonly SettingValue[]
  readonly stops: readonly SettingValue[]
  /** Those of the period. */
  readonly actions: readonly Action[]
  /** The last action, or the time at which the subject was first wanted if that is later. */
  readonly lastChangeMs: number
  /** The end of the period that a value needs. `toMs` is enough for all stops. */
  readonly endFor: (value: SettingValue) => number
  /** The choices that the view offers. Each is computed when it is called. */
  readonly settings: () => readonly SettingId[]
  readonly subjects: () => readonly Subject[]
}

/** `subject` is the id of a workload, a framework or a role. An empty setting stands for the suggested one. */
export interface Choice {
  readonly setting: string
  readonly subject?: string | undefined
}

export type PlanProblem = 'unknownSetting' | 'nothingRuns' | 'unknownSubject' | 'noSubject'

/** Without repetitions. "No limit" comes last. */
export const inOrder = (values: readonly SettingValue[]): readonly SettingValue[] =>
  sort(new Set(values), (value) => value ?? Infinity)

export function questionOf(
  { text, setting, target, fromMs, toMs, steadyFromMs }: Plan,
  value: SettingValue,
): Question<'whatIf'> {
  return { kind: 'whatIf', text, setting, target, value, fromMs, toMs, steadyFromMs }
}

function documentUntil(now: TraceMoment, document: ScenarioDocument): ScenarioDocument {
  // The cursor may stand before an action of its own millisecond.
  const lastActionMs = stepAt(historyOf(now).actions, now.ordinal)?.atMs
  const actions = document.actions?.filter(({ atMs = 0 }) => atMs < now.at || atMs === lastActionMs)
  const frameworks = document.frameworks.filter((one) => !startsLate(one) || (one.startAtMs ?? 0) <= now.at)
  const past = { ...document, frameworks, ...(actions && { actions: sort(actions, ({ atMs = 0 }) => atMs) }) }
  return frameworks.length < document.frameworks.length ? withoutOrphans(past).document : past
}

function factsAt(now: TraceMoment, subject: Subject, own: SettingValue, actions: readonly Action[]): RunFacts {
  const { app, wanted } = appAt(now.trace, subject.framework, subject.workload.id, now.ordinal)?.point ?? {}
  const msAt = (...path: string[]): number => 1000 * Number(memberAt(app, path) ?? 0)
  const largest = (resource: 'cpus' | 'mem'): number => max(agentViews(now), ({ total }) => total[resource]) || 1
  const isRepaired = actions.some((action) => TRAITS[action.do].kind === 'recovery')
  const volumes = memberAt(app, ['pod', 'volumes']) ?? memberAt(app, ['container', 'volumes'])
  const scheduler = now.scenario.frameworks.find(({ id }) => id === subject.framework)
  return {
    master: now.scenario.master,
    own,
    instances: wanted || 1,
    largestAgent: { cpus: largest('cpus'), mem: largest('mem') },
    replaceAfterMs: msAt('unreachableStrategy', 'inactiveAfterSeconds'),
    maxBackoffMs: msAt('maxLaunchDelaySeconds'),
    isRepaired,
    isResident: asObjects(volumes).some(({ persistent }) => persistent),
    reviveIntervalMs: scheduler?.kind === 'marathon' ? scheduler.flags.minReviveOffersIntervalMs : 0,
  }
}

/** The longest time that a task of the subject has needed to start, in whole seconds. */
function startupMsOf(now: TraceMoment, subject: Subject): number {
  const tasks = workloadsOf(now, subject).flatMap((workload) => tasksUntil(workload, now.ordinal))
  const ms = max(tasks, ({ steps }) => {
    const running = stepsUntil(steps, now.ordinal).find(({ state }) => state === 'running')
    return running && running.atMs - (steps[0]?.atMs ?? 0)
  })
  return 1000 * Math.floor((ms ?? 0) / 1000)
}

/** The time over which a contest of short tasks states its split. Null without such a contest. */
function steadyPeriod({ trace, scenario, ordinal, at }: TraceMoment) {
  const phase = contestOf(scanOf(trace, scenario))?.phases.findLast(({ firstOrdinal }) => firstOrdinal <= ordinal)
  const { steadyFromMs: fromMs = null, resultOrdinal = null } = phase?.plan() ?? {}
  if (fromMs === null) return null
  const isStated = resultOrdinal !== null && resultOrdinal <= ordinal
  return { fromMs, toMs: Math.floor(isStated ? at : Math.max(at, fromMs + AFTERMATH_MS)) }
}

function trialsOf(now: TraceMoment, result: Result | null, setting: SettingId, subject: Subject, place: Place) {
  const { usual, stops: stopsOf, needsMs, picture, range } = SETTINGS[setting]
  const { fromMs } = periodAt(now)
  const pastActions = stepsUntil(historyOf(now).actions, now.ordinal).map(({ action, atMs }) => ({ ...action, atMs }))
  const actions = pastActions.filter((action) => action.atMs >= fromMs && action.do !== 'call')
  const facts = factsAt(now, subject, place.value, actions)
  const isInRange = (value: SettingValue): boolean => value === null || value >= range.min
  const values = inOrder([...usual(facts).filter(isInRange), place.value, ...place.defaults.map(({ value }) => value)])
  const stops = inOrder([...values, ...stopsOf(facts).filter(isInRange)])

  const dueMs = isTeam(subject.workload) ? workloadsOf(now, subject).at(-1)?.counts[0]?.atMs : 0
  const lastChangeMs = Math.max(fromMs, actions.at(-1)?.atMs ?? 0, dueMs ?? 0)
  const aftermathMs = AFTERMATH_MS + startupMsOf(now, subject)
  const isOpenEnded = situationsAt(now, subject, result).some((situation) => OPEN_ENDED.has(situation))
  const steady = picture === 'agents' && (isTeam(subject.workload) || setting === 'weight') ? steadyPeriod(now) : null
  const endFor = (value: SettingValue): number => {
    const timerMs = needsMs(value, facts)
    const lastEventMs = Math.max(now.at, lastChangeMs + (timerMs > MAX_WAIT_MS ? 0 : timerMs))
    const endMs = ROUND_TO_MS * Math.ceil((lastEventMs + aftermathMs) / ROUND_TO_MS)
    return steady?.toMs ?? Math.max(endMs, isOpenEnded ? fromMs + OPEN_ENDED_MS : 0)
  }
  const toMs = Math.max(...stops.map(endFor))
  return { facts, values, stops, actions, fromMs, toMs, lastChangeMs, endFor, steadyFromMs: steady?.fromMs ?? null }
}

/** The subjects that a name may mean, the likeliest first. */
function subjectsNamed(now: TraceMoment, subjects: readonly Subject[], name: string): readonly Subject[] {
  const job = historyOf(now).workload(name)
  return [
    ...subjects.filter(({ workload: { id } }) => id === name || id === `/${name}`),
    ...subjects.filter(({ framework, role }) => framework === name || role === name),
    ...subjects.filter(({ framework, workload }) => isTeam(workload) && framework === job?.framework),
  ]
}

export function planAt(
  now: TraceMoment,
  whole: ScenarioDocument,
  result: Result | null,
  choice: Choice,
): OrError<Plan, PlanProblem> {
  const document = documentUntil(now, whole)
  const refused = [...refusalsOf(now.trace, document).keys()]
  const all = subjectsAt(now)
  const has = (id: SettingId) => (subject: Subject) => SETTINGS[id].place(document, { ...subject, refused }) !== null
  const hasRivals = all.some(({ role }) => role !== all[0]?.role)
  const settings = () =>
    SETTING_IDS.filter(
      (id) =>
        (id !== 'weight' || hasRivals || id === setting) &&
        (id === setting || all.slice(-MAX_CHECKED_SUBJECTS).some(has(id))),
    )

  const setting = choice.setting || (suggestedSetting(now, document, result) ?? SETTING_IDS[0])
  if (!isSettingId(setting)) return err('unknownSetting')
  const main = mainSubject(now, result)
  if (!main) return err('nothingRuns')
  const preferred = [main, ...all.toReversed()]
  const candidates = choice.subject === undefined ? preferred : subjectsNamed(now, preferred, choice.subject)
  if (candidates.length === 0) return err('unknownSubject')
  const subject = candidates.find(has(setting))
  const target = subject && { ...subject, refused, isStaging: awaitedLaunch(now, subject) === 'staging' }
  const place = target && SETTINGS[setting].place(document, target)
  if (!target || !place) return err('noSubject')
  // Searching the document once for each of thousands of imported apps would take seconds.
  const subjects = () => (all.length > MAX_CHECKED_SUBJECTS ? all : all.filter(has(setting)))
  const text = JSON.stringify(document)
  return ok({
    setting,
    target,
    document,
    text,
    place,
    settings,
    subjects,
    ...trialsOf(now, result, setting, target, place),
  })
}
