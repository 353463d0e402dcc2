/** The lead of a result: its headline, and the sentences and phases that belong to that. */
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import { extent, rollup } from 'd3'
import { serviceAt } from '../history/service.ts'
import { IN_FLIGHT_MS, stepAt, tasksUntil, workloadOwner } from '../history/steps.ts'
import type { Task, TaskStep, Workload } from '../history/types.ts'
import { waitCauseAt } from '../history/waits.ts'
import type { Chapter, Overview } from '../overview/chapter.ts'
import { instanceCount } from '../overview/facts.ts'
import { actionTextParams } from '../overview/lines/actionParams.ts'
import { nonEmptyTexts, type Phrases } from '../overview/phrases.ts'
import { isFault } from '../overview/scan/actions.ts'
import type { Scan } from '../overview/scan/scan.ts'
import { whyText } from '../text/whyText.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { Change } from './change.ts'
import { type Impact, isApp } from './impacts.ts'
import { gapsOf, impactDetail, impactHeadline } from './impactText.ts'
import { standingOutageTexts } from './others.ts'
import { type Phase, phasesOfGaps, phasesOfLaunch } from './phases.ts'
import type { Result } from './types.ts'

const MANY_FRAMEWORKS = 10
/** The scheduler may hear last of another task than the master. */
const MAX_LAUNCHES_READ = 10

export interface Context {
  readonly now: TraceMoment
  readonly scan: Scan
  readonly overview: Overview
  readonly phrases: Phrases
  readonly change: Change
}

/** What playback does not show is computed on demand. */
export interface Lead extends Pick<Result, 'headline' | 'affected' | 'isTrouble' | 'owner' | 'waiting'> {
  readonly detail: () => string
  readonly phases: () => readonly Phase[]
  readonly notes: () => readonly string[]
}

/** Why the app still lacks instances; else what a fault of this kind does. */
function impactNotes(context: Context, { workload, isOpen }: Impact): readonly string[] {
  const { now, overview, phrases, change } = context
  if (phrases.words.hidesCauses) return []
  if (isOpen) {
    const chapter = overview.chaptersAt(now.ordinal).findLast(({ owner }) => owner?.app === workload.id)
    const caption = chapter && overview.captionAt(chapter.id, now.ordinal)
    if (caption && chapter.outcome === 'failing')
      return nonEmptyTexts([phrases.sentence(caption.headline), caption.sentences[0], caption.rule])
    const { why, facts = {} } = waitCauseAt(now, workload) ?? {}
    // The result names an outage that began before the change in any case.
    const isTold =
      (why === 'MasterGone' || why === 'SchedulerGone') && standingOutageTexts(phrases, now, change).length > 0
    if (isTold) return []
    if (why) return nonEmptyTexts([whyText(phrases.words, why, facts, workload.framework), caption?.rule])
  }
  return hasLostMessage(context) ? lossStory(context, workload) : faultRule(context)
}

function hasLostMessage({ change }: Context): boolean {
  return change.actions.some(({ action }) => action?.do === 'loseMessage' || action?.do === 'loseNext')
}

/** How a lost message has led to a shortfall is told by the launch that it belonged to. */
function lossStory({ now, scan, overview }: Context, app: Workload): readonly string[] {
  const launch = scan.chapters.findLast(
    ({ workload, origin, firstOrdinal }) =>
      workload?.history === app && origin === 'action' && firstOrdinal <= now.ordinal,
  )
  return launch ? overview.captionAt(launch.id, now.ordinal).sentences.slice(0, 1) : []
}

function faultRule({ now, scan, phrases, change }: Context): readonly string[] {
  const chapter = change.actions.find(isFault)
  if (!chapter?.action) return []
  const params = actionTextParams({ scan, phrases, chapter, cursor: now.ordinal }, chapter.action)
  return nonEmptyTexts([phrases.tOrEmpty(`about.${chapter.action.do}`, params)])
}

function impactLead(context: Context, impact: Impact): Lead {
  const { now, phrases } = context
  const { workload, downMs, isOpen } = impact
  return {
    headline: impactHeadline(phrases, impact, now),
    affected: { id: workload.id, downMs },
    isTrouble: true,
    owner: workloadOwner(workload),
    waiting: isOpen ? { app: workload.id } : null,
    detail: () => impactDetail(phrases, impact, now),
    phases: () => phasesOfGaps(now, workload, gapsOf(impact, now)),
    notes: () => impactNotes(context, impact),
  }
}

/** Empty unless the chapter has brought new instances of an app to run. */
function launchPhases({ now, scan }: Context, { id, outcome, toMs }: Chapter): readonly Phase[] {
  const log = scan.chaptersById.get(id)
  const workload = log?.workload?.isAppOrBcsProcess ? log.workload.history : null
  if (!log || !workload || outcome !== 'running' || log.root.origin === 'loss') return []
  const { firstOrdinal } = log.root
  const runningSince = (task: Task): number => {
    const step = stepAt(task.steps, now.ordinal)
    return step?.state === 'running' && step.atMs <= toMs ? step.ordinal : -1
  }
  const launched = tasksUntil(workload, now.ordinal).filter(
    (task) => task.acceptOrdinal >= firstOrdinal && runningSince(task) >= 0,
  )
  const latest = launched.sort((a, b) => runningSince(b) - runningSince(a)).slice(0, MAX_LAUNCHES_READ)
  return phasesOfLaunch(now, latest, { fromMs: scan.timeOf(firstOrdinal), toMs })
}

/** For an app that was stopped, but whose process has outlived its task. */
function orphanTexts(phrases: Phrases, workload: Workload, { ordinal, at }: TraceMoment) {
  const lastSteps = workload.tasks.flatMap(({ steps }) => stepAt(steps, ordinal) ?? [])
  const isGivenUp = ({ state, atMs }: TaskStep): boolean =>
    (state === 'ended' || state === 'unreachable') && at - atMs > IN_FLIGHT_MS
  if (!isApp(workload) || !lastSteps.every(isGivenUp)) return null
  return { headline: phrases.t('impact.orphan', { name: workload.id }), detail: null }
}

/** For an app that has lost instances only in the master's view: they serve on behind a cut link. */
function givenUpTexts({ now, scan, phrases }: Context, { id }: Chapter) {
  const workload = scan.chaptersById.get(id)?.workload?.history
  if (!workload || phrases.words.hidesCauses) return null
  const { wanted = 0, serving = 0, old = 0 } = stepAt(workload.counts, now.ordinal) ?? {}
  const count = serviceAt(workload, now.ordinal)
  if (old > 0 || count < wanted || count <= serving) return null
  if (wanted === 0) return orphanTexts(phrases, workload, now)
  const givenUp = workload.tasks.filter(({ steps }) => stepAt(steps, now.ordinal)?.discrepancy === 'stillRunning')
  if (givenUp.length === 0) return null
  return {
    headline: phrases.t(count > wanted ? 'impact.doubled' : 'impact.unseen', { name: workload.id, count, wanted }),
    detail: phrases.t('impact.givenUp', { count: instanceCount(givenUp), agents: phrases.agentsOf(givenUp) }),
  }
}

function chapterLead(context: Context, chapter: Chapter): Lead {
  const { headline, sentences, rule } = context.overview.captionAt(chapter.id, context.now.ordinal)
  const [first = '', ...others] = nonEmptyTexts([...sentences, rule])
  const givenUp = givenUpTexts(context, chapter)
  const waits = chapter.outcome === 'waiting' || chapter.outcome === 'failing'
  return {
    headline: givenUp?.headline ?? headline,
    affected: null,
    isTrouble: chapter.isResultTrouble || givenUp !== null,
    owner: chapter.owner,
    waiting: waits && chapter.owner?.app ? { app: chapter.owner.app } : null,
    detail: () => givenUp?.detail ?? first,
    phases: () => launchPhases(context, chapter),
    notes: () => {
      if (!givenUp?.detail) return others
      return chapter.outcome === 'waiting' ? [first] : faultRule(context)
    },
  }
}

function largestRound({ history, trace, scenario }: Scan): readonly Grant[] {
  let largest: readonly Grant[] = []
  for (const { ordinal } of history.allocations) {
    const { grants } = trace.body(ordinal) as AllocationRecord
    if (grants.length > largest.length) largest = grants
    if (largest.length >= scenario.agents.length) break
  }
  return largest
}

/** Among very many frameworks, the fate of the last one says nothing about a run in which the user has not acted. */
function largestRoundLead({ now, scan, phrases, change }: Context): Lead | null {
  const { scenario, ordinal } = now
  if (change.actions.length > 0 || scenario.frameworks.length < MANY_FRAMEWORKS || !scan.isEndOfRun(ordinal))
    return null
  const grants = largestRound(scan)
  const [least = 0, most = 0] = extent(
    rollup(
      grants,
      ({ length }) => length,
      ({ framework }) => framework,
    ).values(),
  )
  const frameworks = new Set(grants.map(({ framework }) => framework)).size
  if (frameworks < MANY_FRAMEWORKS) return null
  const agents = phrases.t('agents', { count: new Set(grants.map(({ agent }) => agent)).size })
  return {
    headline: phrases.t('round.headline', { agents, frameworks }),
    affected: null,
    isTrouble: false,
    owner: null,
    waiting: null,
    detail: () => phrases.t('round.each', { offers: least === most ? most : phrases.t('range', { least, most }) }),
    phases: () => [],
    notes: () => [phrases.t('tell.drf')],
  }
}

export function leadOf(context: Context, impact: Impact | null, open: Chapter): Lead {
  return impact ? impactLead(context, impact) : (largestRoundLead(context) ?? chapterLead(context, open))
}
