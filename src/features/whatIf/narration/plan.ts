/** Plans the trials of one setting on its event: their document, their values and their common period. */
import { asObjects, memberAt } from '#base/json.ts'
import { err, ok, type Result as OrError } from '#base/result.ts'
import { agentViews } from '#narration/cluster/agents.ts'
import { contestOf } from '#narration/contest/contest.ts'
import { lateWeightsAt } from '#narration/contest/weights.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceSince } from '#facts/history/service.ts'
import { stepAt, stepsUntil, tasksUntil } from '#facts/history/steps.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import type { Formats } from '#narration/text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { Subject, Trial } from '#features/whatIf/model/trial.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Question } from '#model/questions.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { isSettingId, SETTING_IDS, type SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { Place, RunFacts, SettingValue, Situation } from '#model/settings/types.ts'
import { max, sort } from 'd3'
import { settingsAt } from './choices.ts'
import { currentEvent, documentUntil, eventsOf, type RunEvent } from './events.ts'
import {
  belongsTo,
  isTeam,
  subjectOf,
  subjectsAt,
  subjectsNamed,
  workloadsOf,
} from '#features/whatIf/facts/subjects.ts'
import { awaitedLaunch, mainSubject, situationsAt, suggestedSetting } from './suggestion.ts'
import { affects, concerns, triggersOf } from './triggers.ts'
import { ineffectiveActions, versionHistory } from './versions.ts'
import { withWeightsFromStart } from '#features/whatIf/facts/weights.ts'

/** No trial waits for a longer timer. */
export const MAX_WAIT_MS = 3_600_000
/** For the offers, the launch and the reports that follow a timer. */
export const AFTERMATH_MS = 25_000
const ROUND_TO_MS = 10_000
/** What may never end by itself gets this long. */
const OPEN_ENDED_MS = 300_000
const OPEN_ENDED: ReadonlySet<Situation> = new Set(['upgrade', 'crashLoop', 'checkKills'])
const HOST_FAULTS: ReadonlySet<Situation> = new Set(['silentHost', 'lostHost'])

export interface Plan extends Omit<Trial, 'value'> {
  /** Without what happens after the event. */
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
  /** Without an event that the setting governs, this is the period of the result at the cursor. */
  readonly event: RunEvent
  readonly hasEvent: boolean
  /** Whether the run's weight came too late to matter, so that all values, its own too, apply from the start. */
  readonly isMovedToStart?: true
}

/** `subject` is the id of a workload, a framework or a role. An empty setting stands for the suggested one. */
export interface Choice {
  readonly setting: string
  readonly subject?: string | undefined
  /** The start of a watched row's period, which its branch keeps. */
  readonly fromMs?: number | undefined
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

function trialsOf(plan: Pick<Plan, 'setting' | 'target' | 'place' | 'event' | 'hasEvent'>, result: Result | null) {
  const { setting, target: subject, place, event, hasEvent } = plan
  const { usual, stops: stopsOf, needsMs, picture, range, suggestedAfter, dividesCluster } = SETTINGS[setting]
  const [now, fromMs] = [event.end, event.opening.atMs]
  const pastActions = stepsUntil(historyOf(now).actions, now.ordinal).map(({ action, atMs }) => ({ ...action, atMs }))
  const actions = pastActions.filter((action) => action.atMs >= fromMs && action.do !== 'call')
  const facts = factsAt(now, subject, place.value, actions)
  const isInRange = (value: SettingValue): boolean => value === null || value >= range.min
  const values = inOrder([...usual(facts).filter(isInRange), place.value, ...place.defaults.map(({ value }) => value)])
  const stops = inOrder([...values, ...stopsOf(facts).filter(isInRange)])

  const dueMs = isTeam(subject.workload) ? workloadsOf(now, subject).at(-1)?.counts[0]?.atMs : 0
  const lastChangeMs = Math.max(fromMs, actions.at(-1)?.atMs ?? 0, dueMs ?? 0)
  const aftermathMs = AFTERMATH_MS + startupMsOf(now, subject)
  const situations = [...situationsAt(now, subject, result), ...(hasEvent ? suggestedAfter : [])]
  const isOpenEnded = situations.some((situation) => OPEN_ENDED.has(situation))
  const steady = picture === 'agents' && (isTeam(subject.workload) || dividesCluster) ? steadyPeriod(now) : null
  const endFor = (value: SettingValue): number => {
    const timerMs = needsMs(value, facts)
    const lastEventMs = Math.max(now.at, lastChangeMs + (timerMs > MAX_WAIT_MS ? 0 : timerMs))
    const endMs = ROUND_TO_MS * Math.ceil((lastEventMs + aftermathMs) / ROUND_TO_MS)
    return steady?.toMs ?? Math.max(endMs, isOpenEnded ? fromMs + OPEN_ENDED_MS : 0)
  }
  const toMs = Math.max(...stops.map(endFor))
  return { facts, values, stops, actions, fromMs, toMs, lastChangeMs, endFor, steadyFromMs: steady?.fromMs ?? null }
}

/** The subjects to try for an event, the most affected first. */
function candidatesOf({ opening, end, workloads }: RunEvent, result: Result | null): readonly Subject[] {
  const main = mainSubject(end, result)
  const existing = workloads.filter(({ counts }) => stepAt(counts, end.ordinal)?.presence === 'present')
  const affected = sort(
    existing.map((workload) => ({ workload, ...serviceSince(workload, opening.atMs, end) })),
    ({ downMs }) => -downMs,
    ({ shortMs }) => -shortMs,
    ({ workload }) => !(main && belongsTo(workload, main)),
  )
  return [
    ...affected.map(({ workload }) => subjectOf(end, workload)),
    ...(main ? [main] : []),
    ...subjectsAt(end).toReversed(),
    // An app may be destroyed between a fault and its repair.
    ...subjectsAt({ ...end, ordinal: opening.ordinal }),
  ]
}

interface PlanRequest {
  readonly whole: ScenarioDocument
  readonly words: Formats
  readonly setting: SettingId
  readonly name: string | undefined
}

/** Null if no subject has the setting at that event. */
function planEvent({ whole, words, setting, name }: PlanRequest, event: RunEvent, hasEvent: boolean): Plan | null {
  const { end, opening } = event
  const [document, result] = [documentUntil(end, whole), resultAt(end, words)]
  const refused = ineffectiveActions(end.trace, document)
  const { governsDeployment, hasStagingFlag = false } = SETTINGS[setting]
  const deployedSinceMs = hasEvent && governsDeployment ? opening.atMs : Infinity
  const candidates = candidatesOf(event, result)
  for (const subject of name === undefined ? candidates : subjectsNamed(end, candidates, name)) {
    const isStaging = hasStagingFlag && awaitedLaunch(end, subject, opening.atMs) === 'staging'
    const target = { ...subject, refused, isStaging, ...versionHistory(end, document, subject, deployedSinceMs) }
    const place = SETTINGS[setting].place(document, target)
    if (!place) continue
    const plan = { setting, target, place, event, hasEvent }
    return { ...plan, document, text: JSON.stringify(document), ...trialsOf(plan, result) }
  }
  return null
}

/** The setting that the result at the cursor links to. */
export function suggestionAt(now: TraceMoment, whole: ScenarioDocument, words: Formats): SettingId | null {
  return suggestedSetting(now, documentUntil(now, whole), resultAt(now, words))
}

interface EventSearch extends Pick<Choice, 'fromMs'> {
  readonly setting: SettingId
  /** Null if the user has chosen no subject. */
  readonly named: readonly Subject[] | null
  readonly isSuggested: boolean
}

/** The best first. A host fault that hit the subject's instances comes before a later one that missed them. */
function* eventsToTry(now: TraceMoment, words: Formats, search: EventSearch): Generator<RunEvent> {
  const { setting, named, isSuggested, fromMs } = search
  const { suggestedAfter } = SETTINGS[setting]
  const findTriggers = () =>
    triggersOf(now, setting).filter((trigger) => named?.some((one) => concerns(trigger, one)) ?? true)
  const hostFaults = suggestedAfter.some((one) => HOST_FAULTS.has(one)) ? findTriggers() : []
  const hits = hostFaults.filter((fault) => named?.some((one) => affects(fault, one)) ?? fault.workloads.length > 0)
  // The result names its own subject, but that need not be an app of the failed host.
  const current = currentEvent(now, hits, fromMs)
  const isSuggestedFor = (subject: Subject): boolean =>
    (hits.length === 0 || affects(current, subject)) &&
    situationsAt(now, subject, resultAt(now, words)).some((one) => suggestedAfter.includes(one))
  if (fromMs !== undefined || (isSuggested && (named?.some(isSuggestedFor) ?? true))) return yield current
  yield* eventsOf(now, hits, words)
  yield* eventsOf(now, findTriggers(), words)
}

/** Plans the event before weights that came too late, as if the roles had always had them. */
function planWeightsFromStart(now: TraceMoment, whole: ScenarioDocument, words: Formats, subject?: string) {
  const late = lateWeightsAt(now)
  if (!late) return null
  const at = (now.trace.at[late.firstOrdinal] as number) - 1
  const before = { ...now, at, ordinal: now.trace.ordinalAt(at) }
  const document = withWeightsFromStart(whole, late.weights)
  const planned = planAt(before, document, words, { setting: 'weight', subject: subject ?? late.role })
  return planned.ok ? ok<Plan>({ ...planned.value, isMovedToStart: true }) : null
}

export function planAt(
  now: TraceMoment,
  whole: ScenarioDocument,
  words: Formats,
  choice: Choice,
): OrError<Plan, PlanProblem> {
  const suggested = suggestionAt(now, whole, words)
  const setting = choice.setting || (suggested ?? settingsAt(now, whole, []).withEvent[0] ?? SETTING_IDS[0])
  if (!isSettingId(setting)) return err('unknownSetting')
  const all = subjectsAt(now, { includeGone: true })
  if (all.length === 0) return err('nothingRuns')
  const named = choice.subject === undefined ? null : subjectsNamed(now, all, choice.subject)
  if (named?.length === 0) return err('unknownSubject')

  const fromStart = setting === 'weight' && planWeightsFromStart(now, whole, words, choice.subject)
  if (fromStart) return fromStart
  const request = { whole, words, setting, name: choice.subject }
  const search = { setting, named, isSuggested: setting === suggested, fromMs: choice.fromMs }
  for (const event of eventsToTry(now, words, search)) {
    const plan = planEvent(request, event, /* hasEvent */ true)
    if (plan) return ok(plan)
  }
  const plan = planEvent(request, currentEvent(now, [], choice.fromMs), /* hasEvent */ false)
  return plan ? ok(plan) : err('noSubject')
}
