/** The line of a chapter about a fault, an operator's action, a refused request or several apps. */
import { fieldOf } from '#base/json.ts'
import { translatedRefusal } from '#content/locales/refusalText.ts'
import { refusalAt } from '#model/errors/refusal.ts'
import type { Outcome } from '../chapter.ts'
import { type Context, eventsUntil } from '../context.ts'
import { unique } from '../phrases.ts'
import { briefRefusal, refusalText, subjectsOf } from '../rows/clusterRows.ts'
import { isFault } from '../scan/actions.ts'
import { type ClusterEventKind, type EventKind, isKind } from '../scan/eventKinds.ts'
import type { ChapterLog, Event } from '../scan/types.ts'
import { actionText } from './actionText.ts'
import type { Line } from './line.ts'
import { doubledSentences, type Result, strandedResults, taskResults } from './outages.ts'
import { joinText } from './startLine.ts'

/** Events that sum up a chapter; of each group, the newest is told. */
const RESULTS: readonly (readonly (ClusterEventKind | 'sigkill')[])[] = [
  ['masterLeads'],
  ['abdicates'],
  ['agentDisconnected', 'agentUnreachable', 'agentGone', 'agentRemoved'],
  ['agentDrained', 'agentBack'],
  ['frameworkDisconnected', 'frameworkBack', 'frameworkRemoved', 'frameworkError'],
  ['lost', 'late', 'doubled', 'probe', 'readinessProbe', 'inverseDecline', 'sigkill'],
]
/** A result that follows after this time is told with its delay. */
const LATER_MS = 1000
const OUTCOMES: Readonly<Record<string, Outcome>> = {
  TASK_KILLED: 'stopped',
  TASK_FINISHED: 'finished',
  TASK_FAILED: 'failing',
}

/** The line of an action that had no effect or was refused; null for any other. */
export function refusedLine(context: Context, chapter: ChapterLog): Line | null {
  const { phrases, cursor, scan } = context
  const impossible = chapter.action ? refusalAt(scan.trace, chapter.first) : null
  const events = eventsUntil(chapter.events.slice(0, 3), cursor)
  const answer = events.find(({ kind }) => kind === 'refusal')?.at
  const end =
    scan.trace.fate[events.find(({ kind, messages }) => kind === 'action' && messages.length > 0)?.at ?? -1] ?? -1
  const isLost = end >= 0 && end <= cursor && scan.trace.typeOf(end) === 'lost'
  if (impossible === null && answer === undefined && !isLost) return null
  const opening = actionText(context, chapter)
  const scheduler = phrases.framework(String(chapter.action?.['framework']))
  const reason = impossible ? translatedRefusal(phrases.words, impossible) : phrases.t('requestLost')
  const result =
    answer === undefined
      ? phrases.t('line.impossible', { reason })
      : phrases.t('line.refused', { scheduler, message: briefRefusal(context, answer) })
  const title = phrases.paragraph([opening, result])
  const why = () => (chapter.kind === 'launch' && chapter.topic?.id ? 'NotDeployed' : null)
  const full = answer !== undefined && refusalText(context, answer)
  return {
    title,
    toMs: scan.ms(answer ?? (isLost ? end : chapter.first)),
    outcome: 'refused',
    why,
    isTrouble: true,
    caption: () => phrases.caption(title, full !== false && !result.includes(full) && full),
  }
}

function resultOf(
  context: Context,
  chapter: ChapterLog,
  events: readonly Event[],
  kinds: (typeof RESULTS)[number],
): Result | null {
  const { phrases, scan } = context
  // A scheduler that has crashed or left does not get the master's error.
  const isShown = (kind: EventKind): boolean =>
    kind !== 'frameworkError' || chapter.kind === 'recovery' || chapter.kind === 'other'
  const newest = events.findLast(({ kind }) => isKind(kind, ...kinds) && isShown(kind))
  const kind = newest?.kind
  if (!kind || !isKind(kind, ...kinds) || (kind === 'lost' && chapter.action?.do !== 'loseNext')) return null
  const same = events.filter((event) => event.kind === kind)
  // What repeats, such as a lost health check, is told by its first occurrence.
  const last = same.find(({ subject }) => subject === newest.subject) as Event
  const subjects = unique(same.flatMap(({ subject }) => subject ?? []))
  const sent = last.messages[0] ?? last.at
  const ms =
    last.kind === 'late'
      ? (scan.trace.due[sent] as number) - scan.ms(sent) || 0
      : scan.ms(last.at) - scan.ms(chapter.first)
  const tasks = same.flatMap(({ task }) => task ?? [])
  const params = {
    who: subjectsOf(context, kind, subjects),
    count: subjects.length,
    time: phrases.time(ms),
    what: phrases.tasks(tasks),
    at: phrases.moment(scan.ms(last.at)),
    message: last.kind === 'frameworkError' ? String(fieldOf(scan.trace.body(sent), 'message')) : '',
  }
  const later = ms >= LATER_MS && phrases.optional(`result.${kind}.later`, params)
  return {
    text: later || phrases.optional(`result.${kind}`, params) || phrases.say(`row.${kind}`, params),
    at: last.at,
  }
}

/** The outcome of several apps: the worst one, once all have one. */
function together(lines: readonly Line[]): Pick<Line, 'outcome' | 'why' | 'isTrouble'> {
  const worst = (['failing', 'waiting'] as const).flatMap(
    (name) => lines.find(({ outcome }) => outcome === name) ?? [],
  )[0]
  if (worst) return { outcome: worst.outcome ?? null, why: () => worst.why?.() ?? null, isTrouble: true }
  const outcomes = unique(lines.map(({ outcome }) => outcome ?? null))
  return { outcome: outcomes.includes(null) ? null : outcomes.includes('running') ? 'running' : 'stopped' }
}

/** The line of a request about several apps, each of which has its own chapters. */
function groupLine({ phrases }: Context, request: string, lines: readonly Line[]): Line {
  const done = lines.filter(({ outcome }) => outcome === 'running' || outcome === 'stopped').length
  const title = phrases.paragraph([request, phrases.t('line.group', { done, count: lines.length })])
  const troubles = lines.filter(({ isTrouble }) => isTrouble).slice(0, 3)
  return {
    title,
    toMs: lines.reduce((last, { toMs = 0 }) => Math.max(last, toMs), 0),
    ...together(lines),
    isMoving: true,
    caption: () => phrases.caption(title, ...troubles.map((line) => phrases.sentence(line.title))),
  }
}

/** The newest sequel of a chapter at a record, or the chapter itself. */
function newestSequel(chapter: ChapterLog, cursor: number): ChapterLog {
  const { next } = chapter
  return next && next.at <= cursor && next.chapter.root ? newestSequel(next.chapter, cursor) : chapter
}

function openingText(context: Context, chapter: ChapterLog, events: readonly Event[]): string | null {
  const { phrases } = context
  if (chapter.action) return actionText(context, chapter)
  if (chapter.origin === 'join')
    return (
      joinText(context, events) ?? phrases.t('line.join', { who: phrases.framework(chapter.subject ?? ''), count: 1 })
    )
  if (events[0]?.kind !== 'teardown') return null
  return phrases.t('do.teardown', { scheduler: phrases.framework(chapter.subject ?? '') })
}

export function actionLine(context: Context, chapter: ChapterLog, lineOf: (child: ChapterLog) => Line): Line {
  const { phrases, cursor, scan } = context
  const { action } = chapter
  const events = eventsUntil(chapter.events, cursor)
  const opening = openingText(context, chapter, events)
  const members = chapter.children.filter(({ listed, events: [first] }) => listed <= cursor && first?.kind === 'member')
  if (opening !== null && members.length > 0)
    return groupLine(
      context,
      opening,
      members.map((member) => lineOf(newestSequel(member, cursor))),
    )
  const results = [
    ...strandedResults(context, chapter),
    ...RESULTS.flatMap((kinds) => resultOf(context, chapter, events, kinds) ?? []),
    ...taskResults(context, chapter, events),
  ].sort((a, b) => a.at - b.at)
  const title = phrases.paragraph([opening ?? [], results.map(({ text }) => text)].flat())
  const state = events[0]?.task ? events.findLast(({ kind }) => kind === 'status')?.status?.state : undefined
  const outcome = events.some(({ kind }) => kind === 'frameworkRemoved') ? 'stopped' : (OUTCOMES[state ?? ''] ?? null)
  const scheduler = phrases.framework(String(action?.['framework']))
  const about = action?.do !== 'teardown' && phrases.optional(`about.${action?.do}`, { scheduler })
  return {
    title,
    toMs: scan.ms(results.at(-1)?.at ?? chapter.first),
    outcome,
    isTrouble: isFault(chapter),
    caption: () => phrases.caption(title, ...doubledSentences(context, events), about),
  }
}
