/**
 * Writes the summary of a chapter about a workload, which is an app, a BCS process or a job. A chapter is an episode of
 * the run that begins with a request or with the loss of instances. The summary's opening tells that beginning, and
 * its statement tells the workload's state now. A `describe…` function for each state supplies the parts:
 *
 *     label: result     Scale /web from 2 to 3: running after 7.1 s
 *     title (remark)    Scale /web from 2 to 3. It is running: 3 instances on agent-1 (took 7.1 s)
 *                       └─────── opening ─────┘ └───────────── statement ───────────┘
 *     caption           /web is running                   headline
 *                       3 instances on agent-1.           captionIntro, which repeats facts of the title
 *                       An earlier instance ended: …      sentences, which exports print as `details`
 */
import type { Caption } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import { presentTexts } from '../phrases.ts'
import { chapterLabel, describeLoss, openingSentence } from './beginning.ts'
import { describeFailing } from './failures.ts'
import { describeLaunching, failsHealthCheck } from './launching.ts'
import type { ChapterLine, WorkloadLineParts } from './line.ts'
import { describeRunning } from './running.ts'
import { describeEnded, describeStopped, describeStopping } from './stopped.ts'
import { oldVersionServesText, versionToName } from './versions.ts'
import { describeWaiting } from './waiting.ts'
import { workloadContext, type WorkloadContext } from './workloadStatus.ts'

export function workloadLine(atPlayback: OverviewContext): ChapterLine {
  const context = workloadContext(atPlayback)
  const parts = describeState(context)
  const opening = openingSentence(context)
  const labelSaysUnhealthy = opening !== null && isOnlyUnhealthy(context)
  let label: string | undefined
  return {
    ...parts,
    // Computed only if it is shown.
    get label() {
      return (label ??= chapterLabel(context, workloadName(context)))
    },
    result: labelSaysUnhealthy ? '' : parts.result,
    isResultTrouble: parts.isTrouble ?? false,
    title: titleOf(context, opening, parts),
    toMs: context.moment.atMs,
    caption: () => captionOf(context, parts),
    details: () => parts.sentences?.() ?? [],
    dependsOnTime: !context.isOver,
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

/** Whether the chapter's loss is so far only a failed health check. */
function isOnlyUnhealthy(context: WorkloadContext): boolean {
  return context.chapter.origin === 'loss' && context.state === 'launching' && failsHealthCheck(context)
}

/** `/web`, `batch` or `Job a of batch`. */
function workloadName(context: WorkloadContext): string {
  const { phrases, workload } = context
  if (!isOneOfSeveralJobs(context)) return phrases.nameOf(workload)
  const job = phrases.truncatedList(workload.jobParts.map(({ spec }) => spec.id))
  return phrases.t('jobOf', { scheduler: phrases.nameOf(workload), job })
}

function isOneOfSeveralJobs({ scan, workload, chapter }: WorkloadContext): boolean {
  const framework = scan.frameworks.get(workload.framework)
  if (workload.kind !== 'job' || framework?.kind !== 'batch') return false
  // `framework.tasks` lists the task specs of all jobs in the scenario, except of jobs that an action submits.
  const isSubmittedByAction = chapter.root.action !== null
  const ownSpecCount = isSubmittedByAction ? 0 : workload.jobParts.length
  return framework.tasks.length > ownSpecCount
}

function titleOf(context: WorkloadContext, opening: string | null, { statement }: WorkloadLineParts): string {
  const { phrases, chapter, state } = context
  const statementRepeatsLoss = isOnlyUnhealthy(context) || (chapter.origin === 'loss' && state === 'failing')
  if (opening !== null && (state === 'requested' || statementRepeatsLoss)) return opening
  const name = opening === null ? nameWithVersion(context) : nameAfterOpening(context)
  return phrases.paragraph([opening, statement(name), oldVersionServesText(context)])
}

/** `Version 2 of /web` during an upgrade, and otherwise the workload's name. */
function nameWithVersion(context: WorkloadContext): string {
  const [name, number] = [workloadName(context), versionToName(context)]
  return number === null ? name : context.phrases.t('versionOf', { number, name })
}

/** `It` or `Version 2`: how the statement refers to a workload that the opening has named. */
function nameAfterOpening(context: WorkloadContext): string {
  const { phrases, chapter, state } = context
  // The opening of a loss names only the framework. "It has no tasks left" would be wrong if its other jobs still run.
  if (chapter.origin === 'loss' && state === 'ended' && isOneOfSeveralJobs(context)) return workloadName(context)
  const number = versionToName(context)
  return number === null ? phrases.t('it') : phrases.t('version', { number })
}

function captionOf(context: WorkloadContext, parts: WorkloadLineParts): Caption {
  const { phrases, chapter, state } = context
  const { statement, headline = statement, captionIntro = () => [], sentences = () => [] } = parts
  const name = nameWithVersion(context)
  if (state === 'requested') return phrases.caption(phrases.t('head.asked', { name }))
  const [mainSentence, ...otherSentences] = [...captionIntro(), ...presentTexts(sentences()).map(shortenQuotation)]
  // The sentences about a failing app already say why it loses instances, so we do not repeat that.
  const needsCauseOfLoss = chapter.origin === 'loss' && state !== 'failing'
  const oldVersionText = oldVersionServesText(context)
  return phrases.caption(
    isOnlyUnhealthy(context) ? phrases.t('head.notServing', { name }) : headline(name),
    mainSentence,
    needsCauseOfLoss && describeLoss(context)?.sentence,
    oldVersionText && phrases.sentence(oldVersionText),
    ...otherSentences,
  )
}

/** Cuts a quoted message of 100 characters or more to the words in its last 60, which have the cause: “… not found”. */
function shortenQuotation(sentence: string): string {
  return sentence.replace(/“(?=[^”]{100})[^”]*? ([^”]{1,60})”/, '“… $1”')
}
