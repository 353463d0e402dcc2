/**
 * Assembles the summary of an Overview chapter about a workload (an app or job). Such a chapter begins with a request
 * or with the loss of instances. Its summary comes in three lengths:
 *
 *     label: result   Scale /web from 2 to 3: running after 7.1 s
 *
 *     title           Scale /web from 2 to 3. It is running: 3 instances on agent-1
 *                     └─────── opening ─────┘ └───────────── statement ───────────┘
 *
 *     caption         /web is running                   headline
 *                     3 instances on agent-1.           captionIntro
 *                     An earlier instance ended: …      sentences
 *
 * The label and the opening tell how the chapter began. The other parts tell the workload's state, and come from the
 * `describe…` function for that state. This file joins the parts so that nothing is said twice.
 */
import type { Caption } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import { nonEmptyTexts } from '../phrases.ts'
import { chapterLabel, describeLoss, openingSentence } from './beginning.ts'
import { describeFailing } from './failures.ts'
import { describeLaunching, failsHealthCheck } from './launching.ts'
import type { ChapterLine, WorkloadLineParts } from './line.ts'
import { describeRunning } from './running.ts'
import { describeEnded, describeStopped, describeStopping } from './stopped.ts'
import { oldVersionServesText, mentionedVersion } from './versions.ts'
import { describeWaiting } from './waiting.ts'
import { workloadContext, type WorkloadContext } from './workloadStatus.ts'

/** A caption shows only the end of a long quoted message, because that is where an error names its cause. */
const LONG_QUOTATION = /“[^”]{100,}”/
/** As many whole words at the end of a quotation as fit into 60 characters. */
const LAST_WORDS = / [^”]{1,60}”/

export function workloadLine(overview: OverviewContext): ChapterLine {
  const context = workloadContext(overview)
  const parts = describeState(context)
  const opening = openingSentence(context) // Null if the statement suffices, as for a first launch.
  // The beginning has told of the failed health check, and nothing has come of that yet.
  const hasNoResultYet = opening !== null && hasOnlyFailedHealthCheck(context)
  let label: string | undefined
  return {
    ...parts,
    // Computed only if it is shown.
    get label() {
      return (label ??= chapterLabel(context, workloadName(context)))
    },
    result: hasNoResultYet ? '' : parts.result,
    isResultTrouble: parts.isTrouble ?? false,
    title: titleOf(context, opening, parts),
    toMs: context.moment.atMs,
    caption: () => captionOf(context, parts),
    details: () => parts.sentences?.() ?? [],
    dependsOnTime: !context.isChapterOver,
  }
}

function describeState(context: WorkloadContext): WorkloadLineParts {
  const { state, diagnosis } = context
  if (state === 'running') return describeRunning(context)
  if (state === 'failing') return describeFailing(context)
  if (state === 'ended') return describeEnded(context)
  if (state === 'stopping') return describeStopping(context)
  if (state === 'stopped') return describeStopped(context)
  if (state === 'waiting' && diagnosis) return describeWaiting(context, diagnosis)
  // A request that has had no effect yet reads like the start of a launch, but has no result.
  return state === 'requested' ? { ...describeLaunching(context), result: '' } : describeLaunching(context)
}

/** Whether the instance whose loss began the chapter is merely unhealthy so far, and has not been killed. */
function hasOnlyFailedHealthCheck(context: WorkloadContext): boolean {
  return context.chapter.origin === 'loss' && context.state === 'launching' && failsHealthCheck(context)
}

/** `/web` for an app. A job goes by its framework's name, `batch`, or by `Job a of batch` if that is ambiguous. */
function workloadName(context: WorkloadContext): string {
  const { phrases, workload } = context
  if (!isOneOfSeveralJobs(context)) return phrases.nameOf(workload)
  const job = phrases.truncatedList(workload.jobParts.map(({ spec }) => spec.id))
  return phrases.t('jobOf', { scheduler: phrases.nameOf(workload), job })
}

function isOneOfSeveralJobs({ scan, workload, chapter }: WorkloadContext): boolean {
  const framework = scan.frameworks.get(workload.framework)
  if (workload.kind !== 'job' || framework?.kind !== 'batch') return false
  // A job consists of task specs (`jobParts`). Either an action submits them, or the scenario lists them in advance.
  const listedSpecs = framework.tasks
  const isSubmittedByAction = chapter.root.action !== null // `root` is the first chapter of this story.
  return isSubmittedByAction ? listedSpecs.length > 0 : listedSpecs.length > workload.jobParts.length
}

function titleOf(context: WorkloadContext, opening: string | null, { statement }: WorkloadLineParts): string {
  if (opening !== null && isStatementRedundant(context)) return opening
  const name = opening === null ? nameWithVersion(context) : nameAfterOpening(context)
  return context.phrases.paragraph([opening, statement(name), oldVersionServesText(context)])
}

/** The opening says everything if its request has had no effect yet, or if the state is the very loss that it tells. */
function isStatementRedundant(context: WorkloadContext): boolean {
  const { chapter, state } = context
  const isLossByFailure = chapter.origin === 'loss' && state === 'failing'
  return state === 'requested' || isLossByFailure || hasOnlyFailedHealthCheck(context)
}

/** `Version 2 of /web` during an upgrade, and otherwise the workload's name. */
function nameWithVersion(context: WorkloadContext): string {
  const [name, number] = [workloadName(context), mentionedVersion(context)]
  return number === null ? name : context.phrases.t('versionOf', { number, name })
}

/** `It` or `Version 2`: how the statement refers to a workload that the opening has named. */
function nameAfterOpening(context: WorkloadContext): string {
  const { phrases, chapter, state } = context
  // After a job's loss, the opening names the framework. "It has no tasks left" would wrongly include its other jobs.
  if (chapter.origin === 'loss' && state === 'ended' && isOneOfSeveralJobs(context)) return workloadName(context)
  const number = mentionedVersion(context)
  return number === null ? phrases.t('it') : phrases.t('version', { number })
}

function captionOf(context: WorkloadContext, parts: WorkloadLineParts): Caption {
  const { phrases, chapter, state } = context
  const { statement, headline = statement, captionIntro = () => [], sentences = () => [] } = parts
  const name = nameWithVersion(context)
  if (state === 'requested') return phrases.caption(phrases.t('head.asked', { name }))
  const [mainSentence, ...otherSentences] = [...captionIntro(), ...nonEmptyTexts(sentences()).map(shortenQuotation)]
  // The sentences about a failing app already say why it loses instances, so we do not repeat that.
  const needsCauseOfLoss = chapter.origin === 'loss' && state !== 'failing'
  const oldVersionText = oldVersionServesText(context)
  return phrases.caption(
    hasOnlyFailedHealthCheck(context) ? phrases.t('head.notServing', { name }) : headline(name),
    mainSentence,
    needsCauseOfLoss && describeLoss(context)?.sentence,
    oldVersionText && phrases.sentence(oldVersionText),
    ...otherSentences,
  )
}

/** For example “… image not found”. */
function shortenQuotation(sentence: string): string {
  return sentence.replace(LONG_QUOTATION, (quotation) => {
    const lastWords = LAST_WORDS.exec(quotation)?.[0]
    return lastWords ? `“…${lastWords}` : quotation
  })
}
