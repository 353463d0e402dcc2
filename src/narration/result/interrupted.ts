/** The result of a fault during a launch, and of its repair: whether the app runs, and who knows. */
import { isTerminal } from '#model/taskState.ts'
import { greatest, rollups } from 'd3'
import { type CensusRow, censusAt } from '#facts/history/census.ts'
import { durationOf, serviceAt, serviceIn } from '#facts/history/service.ts'
import { stepAt, stepsUntil } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { reportOrdinalOf, reportTimesOf } from '#facts/history/unreported.ts'
import { chaptersOfLaunch, hasLostAccept, onlyAddsInstances } from '../chapters/facts.ts'
import { type InterruptedLaunch, tasksOfLaunch } from '../pauses/interruptedLaunch.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { unique } from '#base/collections.ts'
import { nonEmptyTexts, roundedTime } from '../text/phrases.ts'
import { whyText } from '../text/whyText.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import type { Cause } from '#facts/why/cause.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import type { Context, Lead } from './context.ts'
import { joinSentences } from './impactText.ts'
import { lineOf } from './lineGroups.ts'
import type { ResultLine } from './types.ts'

const WITHOUT_WAIT = { phases: () => [], measure: () => null, notes: () => [], waiting: null }

/** Whether the fault has hit the launch's control plane, one of its hosts, or a host that it is waiting for. */
export function isHit({ now }: Context, launch: InterruptedLaunch): boolean {
  if (launch.isControlPlaneFault) return true
  const hosts = launch.fault.subjectsAt(now.ordinal)
  if (tasksOfLaunch(launch, now.ordinal).some(({ agent }) => hosts.includes(agent))) return true
  const { why, facts } = waitCauseAt(now, launch.workload) ?? {}
  const awaited = facts?.unreachable ? (facts.agents ?? [facts.unreachable]) : []
  return awaited.some((agent) => hosts.includes(agent)) || (why === 'AgentsUnavailable' && !launch.fault.workload)
}

/** The launch's newest chapter, unless another request or a loss has taken its place. */
export function currentChapterOf({ now, overview }: Context, launch: InterruptedLaunch): Chapter | undefined {
  const log = chaptersOfLaunch(launch).find((one) => !one.nextChapterAt(now.ordinal))
  return log && overview.chaptersAt(now.ordinal).findLast(({ id }) => id === log.id)
}

function launchStateOf({ now, phrases }: Context, { workload, root }: InterruptedLaunch) {
  const census = censusAt(now, workload)
  const own = census.filter(({ tasks }) => tasks[0].acceptOrdinal > root.firstOrdinal)
  const params = {
    name: phrases.nameOf(workload),
    scheduler: phrases.framework(workload.framework),
    wanted: stepAt(workload.counts, now.ordinal)?.wanted ?? 0,
    serving: serviceAt(workload, now.ordinal),
    old: census.filter(({ isOld, state }) => isOld && state === 'serving').length,
  }
  /** The instances that are running now, and that the scheduler had not seen running by a record. */
  const unreportedAt = (ordinal: number): readonly CensusRow[] =>
    own.filter(({ hasProcess, tasks }) => hasProcess && reportOrdinalOf(now.trace, tasks) > ordinal)
  const namesOld = params.old > 0 && !census.some(({ awaitsRollback }) => awaitsRollback)
  const countText = phrases.t(namesOld ? 'interrupted.countOld' : 'interrupted.count', params)
  return { own, params, unreportedAt, countText }
}

/** For a Marathon that has exited and returned since the change. */
function abdicationText({ now, scan, phrases, change }: Context, framework: string): string {
  const steps = stepsUntil(scan.history.component(framework)?.steps ?? [], now.ordinal)
  const exit = steps.find(({ ordinal, down }) => ordinal > change.ordinal && down === 'restarting')
  const start = exit && steps.find(({ ordinal, down }) => ordinal > exit.ordinal && !down)
  if (!start || phrases.words.hidesCauses) return ''
  const time = roundedTime(phrases, start.atMs - exit.atMs)
  return phrases.t('cause.abdicated', { scheduler: phrases.framework(framework), time })
}

/** For a launch that has succeeded after the repair. Null if the fault has not delayed it. */
function repairedLead(context: Context, launch: InterruptedLaunch, chapter: Chapter, usual: Lead): Lead | null {
  const { now, scan, phrases, change } = context
  if (chapter.toMs < change.atMs) return null
  const { own, params, unreportedAt, countText } = launchStateOf(context, launch)
  const isRelaunched = own.some(({ tasks }) => tasks[0].acceptOrdinal > change.ordinal)
  if (isRelaunched && hasLostAccept(scan, launch, now.ordinal))
    return { ...usual, notes: () => [phrases.t('interrupted.relaunched', params)] }
  if (isRelaunched || unreportedAt(now.ordinal).length > 0) return usual
  const { servingMs, reportedMs } = reportTimesOf(now.trace, own)
  const wasDisconnected = schedulerDisconnectionCause(
    scan.traceMomentAt(scan.momentAtTime(Math.min(now.at, servingMs))),
    launch.workload.framework,
  )
  const wasHeld = reportedMs > servingMs && reportedMs >= change.atMs && reportedMs <= now.at
  if (!wasHeld || (servingMs > change.atMs && !wasDisconnected)) return usual
  const late = phrases.t('interrupted.late', { ...params, time: roundedTime(phrases, reportedMs - servingMs) })
  return {
    ...usual,
    ...WITHOUT_WAIT,
    headline: phrases.t('interrupted.known', params),
    verdict: { kind: 'unreported', ms: reportedMs - servingMs },
    detail: () => joinSentences(phrases, [countText, late]),
    notes: () => nonEmptyTexts([abdicationText(context, launch.workload.framework)]),
  }
}

/** For a launch without an unreported process. The master's view is frozen, so this goes by what the agents have seen. */
function stalledHeadlineKey(
  { scan, now }: Context,
  launch: InterruptedLaunch,
  state: ReturnType<typeof launchStateOf>,
) {
  const { old, serving, wanted } = state.params
  const { own } = state
  const pending = new Set(
    own.flatMap(({ hasProcess, belief, tasks }) => (hasProcess || belief === 'unlisted' ? [] : tasks)),
  )
  const events = chaptersOfLaunch(launch)
    .flatMap((chapter) => chapter.events)
    .filter(({ task, ordinal }) => task && pending.has(task) && ordinal <= now.ordinal)
  if (events.some(({ update }) => update && isTerminal(update.state))) return 'interrupted.failed'
  // The user has paused before the result, or the run has ended.
  const isLaunched = events.some(
    ({ kind, ordinal }) => kind === 'launch' && scan.deliveryAt(ordinal, now.ordinal) !== 'lost',
  )
  if (isLaunched && own.some((row) => row.state === 'starting' && row.reach === null)) return 'interrupted.starting'
  if (old > 0) return 'interrupted.upgradeWaits'
  if (serving >= wanted) return 'interrupted.unconfirmed'
  if (own.some((row) => row.hasProcess && row.state !== 'serving')) return null
  return serving > 0 ? 'interrupted.partly' : 'head.waiting'
}

/** Says which hosts have lost power with a part of the launch. Empty if none has. */
function deadLaunchText({ now, scan, phrases }: Context, launch: InterruptedLaunch): string {
  const hosts = unique(tasksOfLaunch(launch, now.ordinal).map(({ agent }) => agent)).filter(
    (agent) => stepAt(scan.history.component(agent)?.steps ?? [], now.ordinal)?.down === 'powerOff',
  )
  return hosts.length > 0 ? phrases.t('interrupted.died', { agents: phrases.agents(hosts), count: hosts.length }) : ''
}

/** While the scheduler has no master. */
function cutOffLead(context: Context, launch: InterruptedLaunch, chapter: Chapter, usual: Lead, outage: Cause): Lead {
  const { now, scan, phrases } = context
  const state = launchStateOf(context, launch)
  const { params, countText } = state
  const unreported = state.unreportedAt(now.ordinal)
  const lostAccept = hasLostAccept(scan, launch, now.ordinal) && phrases.t('interrupted.lostAccept', params)
  const loss = lostAccept || deadLaunchText(context, launch)
  const notes = () => [whyText(phrases.words, outage.why, outage.facts, launch.workload.framework)]
  const trouble = { ...usual, ...WITHOUT_WAIT, isTrouble: true, notes }
  if (unreported.length > 0) {
    const hosts = [...new Set(unreported.map(({ agent }) => agent))]
    const isWhole = unreported.length === params.wanted && params.old === 0
    const isFirstLaunchUp = launch.root.kind === 'launch' && params.serving === params.wanted
    const key = isWhole
      ? 'interrupted.unheard'
      : isFirstLaunchUp
        ? 'interrupted.partlyHeard'
        : 'interrupted.someUnheard'
    const reasonKey = outage.why === 'MasterGone' ? 'interrupted.noMaster' : 'interrupted.noScheduler'
    return {
      ...trouble,
      verdict: { kind: 'unreported' },
      headline: phrases.t(key, { ...params, count: unreported.length, known: params.wanted - unreported.length }),
      detail: () =>
        joinSentences(phrases, [countText, phrases.t(reasonKey, { ...params, agents: phrases.agents(hosts) }), loss]),
      notes: () => [phrases.t('interrupted.kept', { ...params, count: hosts.length })],
    }
  }
  if (chapter.outcome === 'running') {
    const detail = () => joinSentences(phrases, [usual.detail(), phrases.t('interrupted.inTime', params)])
    return { ...usual, detail, notes }
  }
  const key = stalledHeadlineKey(context, launch, state)
  if (!key) return usual
  const stalled = {
    ...trouble,
    headline: phrases.t(key, params),
    detail: () => joinSentences(phrases, [countText, loss]),
  }
  return key === 'interrupted.unconfirmed' ? { ...stalled, verdict: { kind: 'unreported' } } : stalled
}

function launchLead(context: Context, launch: InterruptedLaunch, leadOf: (chapter: Chapter) => Lead): Lead | null {
  const chapter = isHit(context, launch) && currentChapterOf(context, launch)
  if (!chapter) return null
  const usual = leadOf(chapter)
  if (!launch.isControlPlaneFault) return usual
  const outage = schedulerDisconnectionCause(context.now, launch.workload.framework)
  if (outage) return cutOffLead(context, launch, chapter, usual, outage)
  if (chapter.outcome === 'waiting' && hasLostAccept(context.scan, launch, context.now.ordinal)) {
    const scheduler = context.phrases.framework(launch.workload.framework)
    return { ...usual, notes: () => [context.phrases.t('interrupted.lostAccept', { scheduler }), ...usual.notes()] }
  }
  return context.period.fault && chapter.outcome === 'running' ? repairedLead(context, launch, chapter, usual) : usual
}

/** The newest launch that the fault has hit. */
export function interruptedLead(context: Context, leadOf: (chapter: Chapter) => Lead): Lead | null {
  for (const launch of context.launches.toReversed()) {
    const lead = launchLead(context, launch, leadOf)
    if (lead) return lead
  }
  return null
}

/** For a launch that has all its instances now, if the headline gives neither its wait nor as long a shortfall. */
function delayNotes(context: Context, launch: InterruptedLaunch, lead: Lead): readonly string[] {
  const { now, scan, phrases } = context
  const { serving, wanted } = launchStateOf(context, launch).params
  if (serving < wanted || launch.isControlPlaneFault || (!lead.impact && serving === wanted)) return []
  const levels = serviceIn([launch.workload], scan.timeOf(launch.fault.firstOrdinal), now.at, now.ordinal)
  const lacking = levels.filter((level) => level.serving < wanted)
  const [count = 0, ms = 0] =
    greatest(
      rollups(lacking, durationOf, (level) => level.serving),
      ([, time]) => time,
    ) ?? []
  if (ms - (lead.impact?.shortMs ?? 0) < NORMAL_WAIT_MS) return []
  return [phrases.t('interrupted.delayed', { count, wanted, serving, time: roundedTime(phrases, ms) })]
}

/** What became of a launch whose chapter has given way to the loss of a host, which has the headline. */
export function launchNotes(context: Context, launch: InterruptedLaunch, lead: Lead): readonly string[] {
  const { now, phrases } = context
  if (onlyAddsInstances(launch.root, now.ordinal)) return delayNotes(context, launch, lead)
  if (launch.root.kind !== 'change' || currentChapterOf(context, launch)) return []
  const serving = launchStateOf(context, launch).own.filter(({ state, isOld }) => state === 'serving' && !isOld)
  if (serving.length === 0) return []
  const agents = phrases.agents([...new Set(serving.map(({ agent }) => agent))])
  return [phrases.t('interrupted.upgraded', { count: serving.length, agents })]
}

/** A launch that is not in the headline gets a line. */
export function interruptedLines(context: Context, lead: Lead): readonly ResultLine[] {
  const { launches, now, phrases } = context
  return launches.flatMap((launch) => {
    const { workload } = launch
    if (workload === lead.subject || !currentChapterOf(context, launch)) return []
    const { own, params, unreportedAt } = launchStateOf(context, launch)
    const isUnreported = launch.isControlPlaneFault && unreportedAt(now.ordinal).length > 0
    const isShort = params.serving - params.old < params.wanted
    const isStarting = own.some(({ state }) => state === 'starting' || state === 'unready')
    const waitKey = params.old > 0 ? 'other.upgradeWaits' : 'other.waits'
    const progressKey = isShort ? (isStarting ? 'other.starting' : waitKey) : 'other.started'
    const text = phrases.t(isUnreported ? 'other.unreported' : progressKey, { ...params, count: params.serving })
    return lineOf(context.phrases, workload, text, isUnreported || (isShort && !isStarting))
  })
}
