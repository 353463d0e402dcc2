/**
 * Writes the summary line of an Overview chapter that is not about a single app: a fault, an operator's action, a
 * refused request or a group of apps. The line names what was done (the opening) and its main consequence, as in "Crash
 * agent-1: unreachable after 75 s". The long title lists all consequences.
 */
import { refusalAt } from '#model/errors/refusal.ts'
import type { Task } from '../../history/types.ts'
import type { Outcome } from '../chapter.ts'
import { type OverviewContext, eventsUntil } from '../context.ts'
import { isServing, taskStepAt } from '../facts.ts'
import { unique } from '../phrases.ts'
import { briefRefusal, eventExplanation, refusalText, clusterEventParams } from '../rows/clusterRows.ts'
import { isFault } from '../scan/actions.ts'
import { type ClusterEventKind, type EventKind, isKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import { chapterEndAt, rootChapterOf } from '../scan/scan.ts'
import type { ChapterLog, ChapterEvent } from '../scan/types.ts'
import { actionText, actionTextParams } from './actionText.ts'
import type { ChapterLine } from './line.ts'
import { duplicateProcessSentences, type Consequence, unnoticedConsequences, taskConsequences } from './outages.ts'
import { joinText } from './startLine.ts'

/** The events that count as consequences. Of each group, only the newest is reported. */
const CONSEQUENCE_GROUPS: readonly (readonly (ClusterEventKind | 'sigkill')[])[] = [
  ['masterLeads'],
  ['abdicates'],
  ['agentDisconnected', 'agentUnreachable', 'agentGone', 'agentRemoved'],
  ['agentDrained', 'agentBack'],
  ['frameworkDisconnected', 'frameworkBack', 'frameworkRemoved', 'frameworkError'],
  ['lost', 'late', 'doubled', 'probe', 'readinessProbe', 'inverseDecline', 'sigkill'],
]
/** The short line has room for one consequence: the first of these that occurred, or else the newest. */
const MAIN_CONSEQUENCE_ORDER: readonly Consequence['kind'][] = [
  'frameworkRemoved',
  'frameworkError',
  'lateKills',
  'agentUnreachable',
  'agentGone',
  'agentRemoved',
  'agentDrained',
  'taskEnds',
  'dead',
  'keepRunning',
  'agentBack',
]
/** A consequence that follows its action by at least this time is reported with its delay. */
const MENTIONED_DELAY_MS = 1000
const OUTCOMES: Readonly<Record<string, Outcome>> = {
  TASK_KILLED: 'stopped',
  TASK_FINISHED: 'finished',
  TASK_FAILED: 'failing',
}

/** The line of an action that had no effect or was refused; null for any other. */
export function refusedLine(context: OverviewContext, chapter: ChapterLog): ChapterLine | null {
  const { phrases, cursor, scan } = context
  // There are three cases: the simulator cannot perform the action, the scheduler refuses it, or the request is lost.
  const impossible = chapter.action ? refusalAt(scan.trace, chapter.first) : null
  const events = eventsUntil(chapter.events.slice(0, 3), cursor)
  const answer = events.find(({ kind }) => kind === 'refusal')?.at
  const request = events.find(({ kind, messages }) => kind === 'action' && messages.length > 0)?.at
  const isLost = request !== undefined && scan.deliveryAt(request, cursor) === 'lost'
  if (impossible === null && answer === undefined && !isLost) return null
  const opening = actionText(context, chapter)
  const scheduler = phrases.framework(String(chapter.action?.['framework']))
  const reason = impossible ? phrases.refusal(impossible) : phrases.t('requestLost')
  const result =
    answer === undefined
      ? phrases.t('line.impossible', { reason })
      : phrases.t('line.refused', { scheduler, message: briefRefusal(context, answer) })
  const title = phrases.paragraph([opening, result])
  const why = () => (chapter.kind === 'launch' && chapter.topic?.id ? 'NotDeployed' : null)
  const fullRefusal = answer !== undefined && refusalText(context, answer)
  const headline = phrases.t(answer === undefined ? 'head.impossible' : 'head.rejected', { scheduler })
  return {
    label: opening,
    result: phrases.t(answer === undefined ? 'brief.impossible' : 'brief.rejected'),
    isResultTrouble: true,
    title,
    toMs: scan.timeOf(answer ?? (isLost ? scan.arrivalOrLoss(request) : chapter.first)),
    outcome: 'refused',
    why,
    isTrouble: true,
    caption: () => phrases.caption(headline, phrases.sentence(fullRefusal || reason)),
    details: () => [fullRefusal !== false && !result.includes(fullRefusal) && fullRefusal],
  }
}

function describeConsequence(
  context: OverviewContext,
  chapter: ChapterLog,
  events: readonly ChapterEvent[],
  kinds: (typeof CONSEQUENCE_GROUPS)[number],
): Consequence | null {
  const { phrases, scan } = context
  // A scheduler that has crashed or left does not get the master's error.
  const isShown = (kind: EventKind): boolean =>
    kind !== 'frameworkError' || chapter.kind === 'recovery' || chapter.kind === 'other'
  const newest = events.findLast(({ kind }) => isKind(kind, ...kinds) && isShown(kind))
  const kind = newest?.kind
  if (!kind || !isKind(kind, ...kinds) || (kind === 'lost' && chapter.action?.do !== 'loseNext')) return null
  const same = events.filter((event) => event.kind === kind)
  // What repeats, such as a lost health check, is told by its first occurrence.
  const occurrence = same.find(({ subject }) => subject === newest.subject) as ChapterEvent
  const subjects = unique(same.flatMap(({ subject }) => subject ?? []))
  const params = {
    ...clusterEventParams(context, chapter, occurrence, subjects),
    what: phrases.tasks(same.flatMap(({ task }) => task ?? [])),
    at: phrases.timestamp(scan.timeOf(occurrence.at)),
  }
  const later = params.ms >= MENTIONED_DELAY_MS && phrases.optional(`result.${kind}.later`, params)
  // After a restart of the master, the news is who has not come back.
  const isMissed = kind === 'agentUnreachable' && chapter.action?.do === 'restartMaster'
  return {
    kind,
    text: later || phrases.optional(`result.${kind}`, params) || phrases.say(`row.${kind}`, params),
    brief:
      (params.ms >= MENTIONED_DELAY_MS && phrases.optional(`brief.${kind}.later`, params)) ||
      phrases.optional(isMissed ? 'brief.agentMissed' : `brief.${kind}`, params),
    headline: phrases.optional(`head.${kind}`, params),
    explanation: eventExplanation(context, occurrence, params),
    isTrouble: EVENT_TRAITS[kind].isTrouble ?? false,
    at: occurrence.at,
  }
}

/** The outcome of several apps: the worst one, once all have one. */
function combinedOutcome(lines: readonly ChapterLine[]): Pick<ChapterLine, 'outcome' | 'why' | 'isTrouble'> {
  const worst = (['failing', 'waiting'] as const).flatMap(
    (name) => lines.find(({ outcome }) => outcome === name) ?? [],
  )[0]
  if (worst) return { outcome: worst.outcome ?? null, why: () => worst.why?.() ?? null, isTrouble: true }
  const outcomes = unique(lines.map(({ outcome }) => outcome ?? null))
  if (outcomes.includes(null)) return { outcome: null }
  return { outcome: outcomes.includes('running') ? 'running' : 'stopped' }
}

/** The line of a request about several apps, each of which has its own chapters. */
function groupLine(
  { phrases }: OverviewContext,
  request: string,
  lines: readonly ChapterLine[],
  isCancelled: boolean,
): ChapterLine {
  const done = lines.filter(({ outcome }) => outcome === 'running' || outcome === 'stopped').length
  const stopped = lines.filter(({ outcome }) => outcome === 'stopped').length
  const key = stopped > 0 ? 'line.group.stopped' : 'line.group'
  const params = { done: done - stopped, stopped, count: lines.length }
  const result = phrases.t(isCancelled && stopped === 0 ? 'line.group.cancelled' : key, params)
  const troubles = lines.filter(({ isTrouble }) => isTrouble).slice(0, 3)
  const progress = troubles.length > 0 ? 'stuck' : done < lines.length ? 'underWay' : 'done'
  return {
    label: request,
    result,
    isResultTrouble: troubles.length > 0,
    title: phrases.paragraph([request, result]),
    toMs: lines.reduce((latestMs, { toMs = 0 }) => Math.max(latestMs, toMs), 0),
    ...combinedOutcome(lines),
    isMoving: true,
    caption: () =>
      phrases.caption(phrases.t(`head.group.${progress}`), ...troubles.map((line) => phrases.sentence(line.title))),
  }
}

/** Returns the chapter that has the outcome of a group's app: a follow-up or a later request may have taken over. */
function decidingChapter(chapter: ChapterLog, cursor: number): ChapterLog {
  const { next } = chapter
  const isTakenOver =
    next && next.at <= cursor && (next.chapter.root || chapterEndAt(chapter, cursor)?.state === 'interrupted')
  return isTakenOver ? decidingChapter(next.chapter, cursor) : chapter
}

function openingText(context: OverviewContext, chapter: ChapterLog, events: readonly ChapterEvent[]): string | null {
  const { phrases } = context
  if (chapter.action) return actionText(context, chapter)
  if (chapter.origin === 'join')
    return (
      joinText(context, events) ?? phrases.t('line.join', { who: phrases.framework(chapter.subject ?? ''), count: 1 })
    )
  if (events[0]?.kind !== 'teardown') return null
  return phrases.t('do.teardown', { scheduler: phrases.framework(chapter.subject ?? '') })
}

export function actionLine(
  context: OverviewContext,
  chapter: ChapterLog,
  lineOf: (child: ChapterLog) => ChapterLine,
): ChapterLine {
  const { phrases, cursor, scan } = context
  const { action } = chapter
  const events = eventsUntil(chapter.events, cursor)
  const opening = openingText(context, chapter, events)
  // A request about a group has a child chapter for each app, which is shown from the record `listed` on.
  const members = chapter.children.filter(({ listed, events: [first] }) => listed <= cursor && first?.kind === 'member')
  const deciding = members.map((member) => decidingChapter(member, cursor))
  const isCancelled = deciding.some((one) => rootChapterOf(one).action?.do === 'cancelDeployment')
  if (opening !== null && members.length > 0) return groupLine(context, opening, deciding.map(lineOf), isCancelled)
  const consequences = [
    ...unnoticedConsequences(context, chapter),
    ...CONSEQUENCE_GROUPS.flatMap((kinds) => describeConsequence(context, chapter, events, kinds) ?? []),
    ...taskConsequences(context, chapter, events),
  ].sort((a, b) => a.at - b.at)
  const title = phrases.paragraph([opening ?? [], consequences.map(({ text }) => text)].flat())
  // If the action is aimed at a task, that task's latest status decides the outcome.
  const state = events[0]?.task ? events.findLast(({ kind }) => kind === 'status')?.status?.state : undefined
  const outcome = events.some(({ kind }) => kind === 'frameworkRemoved') ? 'stopped' : (OUTCOMES[state ?? ''] ?? null)
  const name = action?.do ?? chapter.origin
  const params = action ? actionTextParams(context, chapter, action) : {}
  const isServingBcsTask = (task: Task): boolean =>
    task.workload.kind === 'process' && isServing(taskStepAt(task, chapter.first))
  const isDrainIgnored = name === 'drainAgent' && scan.history.tasksOn(chapter.subject ?? '').some(isServingBcsTask)
  const generalNote =
    name !== 'teardown' && phrases.optional(isDrainIgnored ? 'tell.drainIgnored' : `about.${name}`, params)
  const main =
    MAIN_CONSEQUENCE_ORDER.flatMap((kind) => consequences.find((one) => one.kind === kind) ?? [])[0] ??
    consequences.at(-1)
  const others = consequences
    .filter((one) => one !== main && (one.kind !== 'agentBack' || main?.kind !== 'lateKills'))
    .map(({ text }) => phrases.sentence(text))
  const duplicateSentences = () => duplicateProcessSentences(context, events)
  const hasJoined =
    (name === 'addAgent' || name === 'join') && events.some(({ kind }) => isKind(kind, 'register', 'subscribe'))
  // Without an action, the first result is what began the chapter.
  const label = opening ?? phrases.capitalize(consequences[0]?.text ?? phrases.framework(chapter.subject ?? ''))
  const masterLeadsAgain =
    main?.kind === 'agentBack' ? consequences.find(({ kind }) => kind === 'masterLeads') : undefined
  const headline = (masterLeadsAgain ?? main)?.headline ?? phrases.optional(`after.${name}`, params)
  return {
    label,
    result: main?.brief ?? phrases.optional(hasJoined ? 'brief.joined' : `brief.${name}`, params),
    isResultTrouble: main?.isTrouble ?? false,
    title,
    toMs: scan.timeOf(consequences.at(-1)?.at ?? chapter.first),
    outcome,
    isTrouble: isFault(chapter),
    caption: () =>
      phrases.caption(
        headline || phrases.t('after.other'),
        ...duplicateSentences(),
        main?.explanation || generalNote,
        ...others.toReversed(),
      ),
    details: () => [...duplicateSentences(), generalNote],
  }
}
