/** Puts the result at a cursor together. */
import { once } from '#base/once.ts'
import { greatest } from 'd3'
import { contestOf } from '../contest/contest.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { splitBarsOf } from '../contest/split.ts'
import { stepAt, tasksUntil, workloadOwner } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import { waitCauseAt } from '../history/waits.ts'
import type { Chapter, Overview } from '../overview/chapter.ts'
import { actionTextParams } from '../overview/lines/actionParams.ts'
import { scanOf } from '../overview/overview.ts'
import { nonEmptyTexts, Phrases } from '../overview/phrases.ts'
import { isFault } from '../overview/scan/actions.ts'
import type { Scan } from '../overview/scan/scan.ts'
import { type Formats, whyText } from '../text/whyText.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { afterText, type Change, lastChangeAt } from './change.ts'
import { type Impact, impactsSince, mainImpact } from './impacts.ts'
import { gapsOf, impactDetail, impactHeadline } from './impactText.ts'
import { otherApps, standingOutageTexts } from './others.ts'
import { type Phase, phasesOfGaps, phasesOfLaunch } from './phases.ts'
import type { Result } from './types.ts'

interface Context {
  readonly now: TraceMoment
  readonly scan: Scan
  readonly overview: Overview
  readonly phrases: Phrases
  readonly change: Change
}

/** The part of a result that is about its headline. What playback does not show is computed on demand. */
interface Lead extends Pick<Result, 'headline' | 'affected' | 'isTrouble' | 'owner' | 'waiting'> {
  readonly detail: () => string
  readonly phases: () => readonly Phase[]
  readonly notes: () => readonly string[]
}

/** Why the app still lacks instances; else what a fault of this kind does. */
function impactNotes({ now, scan, overview, phrases, change }: Context, { workload, isOpen }: Impact) {
  if (phrases.words.hidesCauses) return []
  if (isOpen) {
    const chapter = overview.chaptersAt(now.ordinal).findLast(({ owner }) => owner?.app === workload.id)
    if (chapter?.outcome === 'failing') {
      const { headline, sentences, rule } = overview.captionAt(chapter.id, now.ordinal)
      return nonEmptyTexts([phrases.sentence(headline), sentences[0], rule])
    }
    const { why, facts = {} } = waitCauseAt(now, workload) ?? {}
    if (why) return [whyText(phrases.words, why, facts, workload.framework)]
  }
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
  const last = greatest(launched, runningSince)
  return last ? phasesOfLaunch(now, last, { fromMs: scan.timeOf(firstOrdinal), toMs }) : []
}

function chapterLead(context: Context, chapter: Chapter): Lead {
  const { headline, sentences, rule } = context.overview.captionAt(chapter.id, context.now.ordinal)
  return {
    headline,
    affected: null,
    isTrouble: chapter.isResultTrouble,
    owner: chapter.owner,
    waiting: null,
    detail: () => sentences[0] ?? '',
    phases: () => launchPhases(context, chapter),
    notes: () => nonEmptyTexts([...sentences.slice(1), rule]),
  }
}

/** `chapter` is the open one. Without it, we take the one that the Overview opens. Null before the first chapter. */
export function resultAt(now: TraceMoment, words: Formats, chapter?: Chapter): Result | null {
  const { trace, scenario, ordinal } = now
  const overview = pageOverviewOf(trace, scenario, words)
  const openId = chapter?.id ?? overview.defaultChapterAt(ordinal)
  const open = chapter ?? overview.chaptersAt(ordinal).find(({ id }) => id === openId)
  if (!open) return null
  const scan = scanOf(trace, scenario)
  const phrases = new Phrases(words)
  const change = lastChangeAt(scan, ordinal)
  const context = { now, scan, overview, phrases, change }
  const impacts = impactsSince(now, change.atMs)
  const impact = mainImpact(impacts, now, change, change.actions[0]?.subject ?? null)
  const lead = impact ? impactLead(context, impact) : chapterLead(context, open)

  // The headline of a chapter does not tell the outage of its app, which therefore keeps its line.
  const ownApp = scan.chaptersById.get(open.id)?.workload?.history ?? null
  const main = impact?.workload ?? (impacts.some(({ workload }) => workload === ownApp) ? null : ownApp)
  const others = once(() => otherApps(phrases, now, change, impacts, main))
  const phases = once(() => (words.hidesCauses ? [] : lead.phases()))
  const detail = once(lead.detail)
  const notes = once(() => [...standingOutageTexts(phrases, now, change), ...lead.notes()])
  const contestPhase = impact ? undefined : contestOf(scan)?.phases.find(({ id }) => id === open.id)
  return {
    ...lead,
    after: afterText(scan, phrases, change, ordinal),
    get detail() {
      return detail()
    },
    get phases() {
      return phases().map(({ kind, ms }) => ({
        kind,
        ms,
        time: phrases.duration(ms),
        label: phrases.t(`spent.${kind}`),
      }))
    },
    get splits() {
      return contestPhase ? splitBarsOf(scan, phrases, contestPhase, ordinal) : []
    },
    get others() {
      return others().others
    },
    get rest() {
      return others().rest
    },
    get notes() {
      return notes()
    },
  }
}
