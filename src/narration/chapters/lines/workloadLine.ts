/**
 * The Overview lists a run as episodes (chapters), each with a summary (`ChapterLine`). This file assembles the summary
 * of a chapter about a workload (an app or job), whose `origin` is a request or a loss of instances. The summary comes
 * in three lengths:
 *
 *     label: result   Scale /web from 2 to 3: running after 7.1 s
 *
 *     title           Scale /web from 2 to 3. It is running: 3 instances on agent-1
 *                     └─────── opening ─────┘ └───────────── statement ───────────┘
 *
 *     caption         /web is running                   headline
 *                     3 instances on agent-1.           captionIntro
 *                     Version 3 is a copy of version 1. sentences
 *
 * The label and the opening tell how the chapter began. The other parts tell the workload's state, and come from the
 * `describe…` function for that state. This file joins the parts so that nothing is said twice.
 */
import { isAlive } from '#facts/history/instances.ts'
import type { Task } from '#facts/history/types.ts'
import { tasksOnReplacedVolumes } from '#facts/history/volumes.ts'
import { hasLostAccept, versionCreatedBy } from '../facts.ts'
import { unacknowledgedSentences } from '../../text/statusText.ts'
import { outsideSchedulerAt } from '#facts/why/outsideScheduler.ts'
import { type Caption, nonEmptyTexts, type OptionalTexts } from '../../text/phrases.ts'
import { whySentences } from '../../text/whyText.ts'
import type { OverviewContext } from '../context.ts'
import { chapterLabel, lossFacts, openingSentence, resultingKillText } from './beginning.ts'
import { withEndedWait } from './endedWait.ts'
import { describeFailing } from './failures.ts'
import {
  hasFleetingCount,
  hasLateOutcome,
  surplusEndSentence,
  withoutLaterFaults,
  periodCount,
  outcomeMs,
} from './laterFacts.ts'
import { describeLaunching, failsHealthCheck } from './launching.ts'
import type { ChapterLine, WorkloadLineParts } from './line.ts'
import { describeRunning } from './running.ts'
import { countSentence, isUnusual, lineClauses, servingInstances } from './status.ts'
import { describeEndedJob, describeStoppedApp, describeStoppingApp } from './stopped.ts'
import { omittedKeysText } from './updateEffects.ts'
import { upgradeKillSentences } from './upgradeKills.ts'
import { describeWaiting } from './waiting.ts'
import { nameAfterOpening, nameWithVersion, workloadName } from './workloadNames.ts'
import { workloadContext, type WorkloadContext } from './workloadStatus.ts'

/** A caption shows only the end of a long quoted message, because that is where an error names its cause. */
const LONG_QUOTATION = /“[^”]{100,}”/
/** As many whole words at the end of a quotation as fit into 60 characters. */
const LAST_WORDS = / [^”]{1,60}”/

export function workloadLine(overview: OverviewContext, context = workloadContext(overview)): ChapterLine {
  const parts = withEndedWait(context, describeState(context))
  const opening = openingSentence(context) // Null if the statement suffices, as for a first launch.
  // In the state `requested`, the user's request has had no effect yet.
  const hasNoResultYet = context.state === 'requested' || (opening !== null && isUnhealthyButNotKilled(context))
  // The other states have the count in their own texts.
  const isPartlyFailing = context.state === 'failing' && context.census.serving < context.census.wanted
  const lacksCount =
    (isUnusual(context) || isPartlyFailing) &&
    !parts.hasCount &&
    /requested|failing|stopping|stopped/.test(context.state)
  const remark = nonEmptyTexts([parts.remark, lacksCount && periodCount(context)]).join(context.phrases.t('semicolon'))
  const census = withoutLaterFaults(context)
  const isLate = hasLateOutcome(context)
  // The remark of a running workload, such as "took 7.1 s", explains the line's period.
  const needsDate = isLate && !(context.state === 'running' && parts.remark)
  // A line stays at its start if it tells what happened then. A first launch stands for its submission.
  const isFirstLaunch = context.chapter.kind === 'launch' && !context.chapter.isSequel
  const isMoved = needsDate && opening === null && !isFirstLaunch
  const datedStatement = needsDate && !isMoved ? parts.datedStatement : undefined
  const awaitsSurplusEnd = isLate && parts.datedStatement !== undefined && census.serving > census.wanted
  const startMs = context.scan.timeOf(context.chapter.firstOrdinal)
  let cachedLabel: string | undefined
  return {
    ...parts,
    remark,
    census,
    clauses: () => (hasFleetingCount(context) ? [] : lineClauses({ ...context, census }, parts.cause?.())),
    // Computed only if it is shown.
    get label() {
      return (cachedLabel ??= chapterLabel(context, workloadName(context)))
    },
    result: hasNoResultYet ? '' : parts.result,
    isResultTrouble: parts.isTrouble ?? false,
    title:
      (hasNoResultYet && opening) ||
      titleOf(context, opening, { ...parts, statement: datedStatement ?? parts.statement }),
    toMs: context.moment.atMs,
    summaryMs: isMoved ? outcomeMs(context) : datedStatement && startMs,
    caption: () => captionOf(context, parts),
    // The command line prints these below the title.
    details: () => [
      awaitsSurplusEnd && surplusEndSentence(context),
      emptyVolumeSentence(context),
      ...summarySentences(context, parts),
      omittedKeysText(context),
      ...outsideSentences(context),
      relaunchSentence(context),
    ],
    killReasons: () => upgradeKillSentences(context),
    facts: () => [...(parts.facts?.() ?? []), servingInstances(context, 'old'), ...lossFacts(context)],
    dependsOnTime: !context.isChapterOver || !context.census.isFinal || awaitsSurplusEnd,
  }
}

/** The title has the cause of a wait, and the summary adds the facts that the title lacks. */
function summarySentences(context: WorkloadContext, parts: WorkloadLineParts): OptionalTexts {
  const { phrases, chapter, workload, census, playbackOrdinal, isCauseGone } = context
  if (!parts.cause) return parts.sentences?.() ?? []
  const cause = parts.cause()
  if (!cause?.why) return []
  const { side } = whySentences(phrases.words, cause.why, cause.facts, workload.framework, census.groups)
  const isOver = isCauseGone || (chapter.endAt(playbackOrdinal)?.ordinal ?? Infinity) < playbackOrdinal
  return [...side, !isOver && parts.rule?.()]
}

function emptyVolumeSentence({ scan, phrases, chapter, workload, moment }: WorkloadContext): string | false {
  const tasks = workload.history ? tasksOnReplacedVolumes(scan.traceMomentAt(moment), workload.history) : []
  const count = tasks.filter(({ processChanges: [start] }) => start && start.ordinal >= chapter.firstOrdinal).length
  return count > 0 && phrases.t('tell.emptyVolume', { count })
}

/** The page has this sentence in the result of the launch. */
function relaunchSentence({ scan, phrases, chapter, workload, state, cursor }: WorkloadContext): string | false {
  const isRelaunched = state === 'running' && workload.isAppOrBcsProcess && hasLostAccept(scan, chapter, cursor)
  return isRelaunched && phrases.t('interrupted.relaunched', { scheduler: phrases.framework(workload.framework) })
}

function outsideSentences({ scan, phrases, workload, moment }: WorkloadContext): readonly string[] {
  const outside = outsideSchedulerAt(scan.traceMomentAt(moment), workload.framework)
  return outside ? unacknowledgedSentences(phrases.words, workload.framework, outside) : []
}

function describeState(context: WorkloadContext): WorkloadLineParts {
  const { state, diagnosis } = context
  if (state === 'running') return describeRunning(context)
  if (state === 'failing') return describeFailing(context)
  if (state === 'ended') return describeEndedJob(context)
  if (state === 'stopping') return describeStoppingApp(context)
  if (state === 'stopped') return describeStoppedApp(context)
  if (state === 'waiting' && diagnosis) return describeWaiting(context, diagnosis)
  // This includes `requested`, and a wait whose cause (`diagnosis`) is unknown.
  return describeLaunching(context)
}

/**
 * A failed health check begins a chapter about a loss, and the app counts as `launching` because it lacks a healthy
 * instance. But until the unhealthy instance is killed, the summary tells only of the failed check.
 */
function isUnhealthyButNotKilled(context: WorkloadContext): boolean {
  return context.chapter.origin === 'loss' && context.state === 'launching' && failsHealthCheck(context)
}

function titleOf(context: WorkloadContext, opening: string | null, { statement, title }: WorkloadLineParts): string {
  const { phrases, chapter, state } = context
  if (opening === null) return title ?? statement(nameWithVersion(context))
  // We leave out the statement if it would repeat the failure in the opening.
  const wouldRepeatFailure = chapter.origin === 'loss' && state === 'failing'
  if (wouldRepeatFailure) return opening
  const kill = resultingKillText(context)
  return phrases.paragraph([opening, kill, statement(kill ? nameWithVersion(context) : nameAfterOpening(context))])
}

function captionOf(context: WorkloadContext, parts: WorkloadLineParts): Caption {
  const { phrases, state } = context
  const { statement, headline = statement, captionIntro = () => [], sentences = () => [] } = parts
  const name = nameWithVersion(context)
  if (state === 'requested') return phrases.caption(phrases.t('head.asked', { name }))
  const [mainSentence, nextSentence] = [
    ...nonEmptyTexts([...captionIntro(), emptyVolumeSentence(context)]),
    ...nonEmptyTexts([...sentences(), parts.rule?.(), omittedKeysText(context)]).map(shortenQuotation),
    ...outsideSentences(context),
  ]
  const count = parts.hasCount ? lineClauses(context)[0] : countSentence(context)
  const rule = nonEmptyTexts(upgradeKillSentences(context)).join(phrases.words.gap) || rollbackRule(context)
  const kill = resultingKillText(context)
  const caption = phrases.caption(
    isUnhealthyButNotKilled(context) ? phrases.t('head.notServing', { name }) : headline(name),
    kill && phrases.sentence(kill),
    // A long caption loses its last texts, but the count must not displace the cause.
    nonEmptyTexts([count, mainSentence]).join(phrases.words.gap),
    nextSentence,
  )
  return rule ? { ...caption, rule } : caption
}

/** For a rollback that replaces instances of the very version that it restores. */
function rollbackRule({ phrases, chapter, workload, cursor }: WorkloadContext): string {
  const version = versionCreatedBy(chapter, cursor)
  const isReplaced = (task: Task): boolean => task.version === version?.restores && isAlive(task, version.ordinal)
  return version && workload.tasks.some(isReplaced) ? phrases.t('tell.rollback') : ''
}

/** For example “… image not found”. */
function shortenQuotation(sentence: string): string {
  return sentence.replace(LONG_QUOTATION, (quotation) => {
    const lastWords = LAST_WORDS.exec(quotation)?.[0]
    return lastWords ? `“…${lastWords}` : quotation
  })
}
