/**
 * Writes the summary (line) of a chapter (an episode of a run) about the cluster: a fault, a repair, an operator's
 * action, or an agent or framework (the chapter's `subject`) that joins or leaves.
 *
 *     label     what was done           agent-1 crashes
 *     result    its main consequence    marked unreachable after 75 s
 *     title     the label and all consequences, as sentences
 *     caption   the main consequence, the others, and a general rule
 *
 * A consequence has a full `text` and a `brief` one. A chapter's `origin` says what began it.
 */
import { killsHost } from '#model/actions/traits.ts'
import { whyImpossibleAt } from '#model/errors/refusal.ts'
import { isAlive } from '#facts/history/instances.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { actionText, chapterRemark } from './actionText.ts'
import type { Caption } from '../../text/phrases.ts'
import type { Outcome } from '../chapter.ts'
import type { LineContext } from '../context.ts'
import { isFault, isServing, taskStepAt } from '../facts.ts'
import { isKind } from '../scan/eventKinds.ts'
import { SAME_FAULT_MS } from '../scan/incidentStart.ts'
import { actionTextParams } from './actionParams.ts'
import { clusterConsequences, lostDrainConsequences } from './consequences.ts'
import type { ChapterLine, Consequence } from './line.ts'
import {
  duplicateProcesses,
  duplicateProcessSentences,
  returnedTaskConsequences,
  taskFateConsequences,
} from './outages.ts'
import { joinText } from './startLine.ts'
import { statusConsequences } from './taskConsequences.ts'

/** The result has room for one consequence: the first of these that occurred, or else the newest. */
const MAIN_CONSEQUENCE_ORDER: readonly Consequence['kind'][] = [
  'frameworkRemoved',
  'frameworkError',
  'returnedTasksKilled', // An agent has come back with tasks that were replaced or given up.
  'agentUnreachable',
  'agentGone',
  'agentRemoved',
  'agentDrained',
  'tasksEnd', // Status updates report their end.
  'tasksDie', // Their processes are dead, but the master does not know yet.
  'tasksSurvive',
  'agentBack',
  'agentNew',
]
const OUTCOME_BY_TASK_STATE: Readonly<Record<string, Outcome>> = {
  TASK_KILLED: 'stopped',
  TASK_FINISHED: 'finished',
  TASK_FAILED: 'failing',
}
const MAX_OTHER_CONSEQUENCES = 2
/** Until an action has a consequence, general texts about it stand in. Their keys are `PREFIX.ACTION`. */
const GENERAL_TEXT_PREFIXES = { result: 'brief', headline: 'after' }

export function actionLine(context: LineContext): ChapterLine {
  const { phrases, scan, chapter } = context
  const consequences = [
    taskFateConsequences,
    clusterConsequences,
    lostDrainConsequences,
    statusConsequences,
    returnedTaskConsequences,
  ]
    .flatMap((find) => find(context))
    .sort((a, b) => a.ordinal - b.ordinal)
  const whatWasDone = whatWasDoneText(context)
  const main = mainConsequence(consequences)
  const toMs = scan.timeOf(consequences.at(-1)?.ordinal ?? chapter.firstOrdinal)
  return {
    label: whatWasDone ?? labelWithoutAction(context, consequences),
    result: main ? main.brief : resultWithoutConsequence(context),
    isResultTrouble: main?.isTrouble ?? false,
    title: phrases.paragraph([whatWasDone, ...consequences.map(({ text }) => text)]),
    toMs,
    // The facts about its tasks are complete only a moment after the last event.
    dependsOnTime: scan.timeOf(context.cursor) - toMs < SAME_FAULT_MS,
    outcome: outcomeOf(context),
    isTrouble: isFault(chapter),
    caption: () => captionOf(context, consequences),
    details: () => [
      ...skippedActionSentences(context),
      ...duplicateProcessSentences(context),
      !hasReturnedUnnoticed(context) && generalExplanation(context),
    ],
    facts: () => [...consequences.flatMap(({ facts = [] }) => facts), ...duplicateProcesses(context)],
  }
}

/** "No effect: a-2 is powered off.", for the hosts of a group that its line does not count. */
function skippedActionSentences({ phrases, scan, chapter, cursor }: LineContext): readonly string[] {
  const refusals = chapter.skippedActions.flatMap((one) => (one <= cursor && whyImpossibleAt(scan.trace, one)) || [])
  if (refusals.length === 0) return []
  const reason = phrases.truncatedList(refusals.map((refusal) => phrases.refusal(refusal)))
  return [phrases.sentence(phrases.t('line.impossible', { reason }))]
}

/** What was done; null if the chapter began with a consequence, such as a framework's timeout. */
function whatWasDoneText(context: LineContext): string | null {
  const { phrases, chapter, events } = context
  if (chapter.action) return actionText(context)
  const subjectName = phrases.framework(chapter.subject ?? '')
  if (chapter.origin === 'join') return joinText(context) ?? phrases.t('line.join', { who: subjectName, count: 1 })
  return events[0]?.kind === 'teardown' ? phrases.t('do.teardown', { scheduler: subjectName }) : null
}

/** The consequence that began the chapter, or else just the name of its subject. */
function labelWithoutAction({ phrases, chapter }: LineContext, [first]: readonly Consequence[]): string {
  return phrases.capitalize(first ? first.text : phrases.framework(chapter.subject ?? ''))
}

function mainConsequence(consequences: readonly Consequence[]): Consequence | undefined {
  const ranked = MAIN_CONSEQUENCE_ORDER.flatMap((kind) => consequences.filter((other) => other.kind === kind))
  return ranked[0] ?? consequences.at(-1)
}

function resultWithoutConsequence(context: LineContext): string {
  const { phrases, scan, chapter, events } = context
  // Its text is about the tasks that keep running.
  if (chapter.action?.do === 'crashMaster' && !scan.history.tasks.some((task) => isAlive(task, chapter.firstOrdinal)))
    return ''
  const isJoin = chapter.action?.do === 'addAgent' || chapter.origin === 'join'
  const hasJoined = isJoin && events.some(({ kind }) => isKind(kind, 'register', 'subscribe'))
  return hasJoined ? phrases.t('brief.joined') : generalText(context, 'result')
}

/** Empty if the action has no such text. A chapter without an action uses its origin, `join` or `leave`. */
function generalText(context: LineContext, part: keyof typeof GENERAL_TEXT_PREFIXES): string {
  const { phrases, chapter } = context
  const { action, origin } = chapter
  const prefix = GENERAL_TEXT_PREFIXES[part]
  if (!action) return phrases.tOrEmpty(`${prefix}.${origin}`)
  return phrases.tOrEmpty(`${prefix}.${action.do}`, {
    ...actionTextParams(context, action),
    count: chapter.subjectsAt(context.cursor).length,
  })
}

/** The final state of the affected work. Only a framework's removal, or an action on a single task, has one. */
function outcomeOf({ events }: LineContext): Outcome | null {
  if (events.some(({ kind }) => kind === 'frameworkRemoved')) return 'stopped'
  const [actionEvent] = events
  if (!actionEvent?.task) return null
  const lastUpdate = events.findLast(({ kind }) => kind === 'status')?.update
  return lastUpdate ? (OUTCOME_BY_TASK_STATE[lastUpdate.state] ?? null) : null
}

/** The main consequence is the headline. The latest others follow in the order of time, and then a general rule. */
function captionOf(context: LineContext, consequences: readonly Consequence[]): Caption {
  const { phrases } = context
  const main = mainConsequence(consequences)
  // When agents return to a restarted master, the bigger news is that the cluster has a leader again.
  const masterLeads = main?.kind === 'agentBack' ? consequences.find(({ kind }) => kind === 'masterLeads') : undefined
  // If we say that a returned agent's tasks were killed, we need not also say that the agent is back. And once it is
  // back, the end of its old connection is no news.
  const backOrdinal = consequences.find(({ kind }) => kind === 'agentBack')?.ordinal ?? -1
  const isRedundant = ({ kind, ordinal }: Consequence): boolean =>
    kind === 'agentDisconnected' ? ordinal < backOrdinal : kind === 'agentBack' && main?.kind === 'returnedTasksKilled'
  // Nor that tasks which have died with their agent are reported as lost.
  const haveDied = main?.kind === 'agentUnreachable' && consequences.some(({ kind }) => kind === 'tasksDie')
  const others = consequences.filter(
    (other) =>
      other !== main && other !== masterLeads && !isRedundant(other) && !(haveDied && other.kind === 'tasksEnd'),
  )
  const [duplicatesRule, ...duplicates] = duplicateProcessSentences(context)
  const sentences = [
    ...skippedActionSentences(context),
    ...others.map(({ text }) => phrases.sentence(text)),
    ...duplicates,
  ].slice(-MAX_OTHER_CONSEQUENCES)
  const headline = (masterLeads ?? main)?.headline || generalText(context, 'headline') || phrases.t('after.other')
  const rule = duplicatesRule ?? ((!masterLeads && main?.explanation) || generalExplanation(context))
  return { ...phrases.caption(headline, sentences.join(phrases.words.gap)), ...(rule && { rule }) }
}

/** Whether the hosts that lost power came back before the master missed them, so that its pings played no part. */
function hasReturnedUnnoticed({ scan, chapter, cursor }: LineContext): boolean {
  if (!killsHost(chapter.action)) return false
  return chapter.subjectsAt(cursor).every((agent) => {
    const steps = stepsUntil(scan.history.component(agent)?.steps ?? [], cursor)
    const since = steps.filter(({ ordinal }) => ordinal >= chapter.firstOrdinal)
    const end = since.find(({ states }) => states.length === 0 || states.includes('unreachable'))
    return end?.states.length === 0
  })
}

/** What this kind of action does in general; may be empty. */
function generalExplanation(context: LineContext): string {
  const { phrases, scan, chapter } = context
  // The explanation of a teardown would only repeat its consequences.
  if (chapter.action?.do === 'teardown') return ''
  if (lostDrainConsequences(context).length > 0) return phrases.t('tell.drainLost')
  // A drain usually kills the agent's tasks, but the 'process' workloads of BCS (Tencent's framework) ignore that.
  const isServingBcsTask = (task: Task): boolean =>
    task.workload.kind === 'process' && isServing(taskStepAt(task, chapter.firstOrdinal))
  const isDrainIgnored =
    chapter.action?.do === 'drainAgent' &&
    chapter.subjectsAt(context.cursor).some((agent) => scan.history.tasksOn(agent).some(isServingBcsTask))
  const remark = chapter.action ? chapterRemark(context) : ''
  return isDrainIgnored && remark ? phrases.t('tell.drainIgnored') : remark
}
