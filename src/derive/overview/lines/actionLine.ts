/** The line of a chapter about a fault, an operator's action, a refused request or several apps. */
import { translatedRefusal } from '#content/locales/refusalText.ts'
import { refusalAt } from '#model/errors/refusal.ts'
import type { Outcome } from '../chapter.ts'
import { type Context, eventsUntil } from '../context.ts'
import { countBy, instancesOf, unique } from '../phrases.ts'
import { briefRefusal, refusalText, subjectsOf } from '../rows/clusterRows.ts'
import { causeText, stateText } from '../rows/endings.ts'
import { fieldOf } from '../scan/requests.ts'
import type { Event, Status, Task, Thread } from '../scan/types.ts'
import { deedText } from './deeds.ts'
import type { Line } from './line.ts'
import { joinText } from './startLine.ts'

/** Events that sum up a chapter; of each line, the newest is told. */
const RESULTS = [
  /^(?:masterLeads)$/,
  /^agent(?:Disconnected|Unreachable|Gone|Removed|Drained|Back)$/,
  /^framework(?:Disconnected|Back|Removed|Error)$/,
  /^(?:lost|late|doubled|probe|readinessProbe|inverseDecline|sigkill)$/,
]
/** A result that follows after this time is told with its delay. */
const LATER_MS = 1000
const OUTCOMES: Readonly<Record<string, Outcome>> = {
  TASK_KILLED: 'stopped',
  TASK_FINISHED: 'finished',
  TASK_FAILED: 'failing',
}

/** The line of an action that had no effect or was refused; null for any other. */
export function refusedLine(context: Context, thread: Thread): Line | null {
  const { phrases, cursor, ledger } = context
  const impossible = thread.action ? refusalAt(ledger.trace, thread.first) : null
  const events = eventsUntil(thread.events.slice(0, 3), cursor)
  const answer = events.find(({ kind }) => kind === 'refusal')?.at
  const end =
    ledger.trace.fate[events.find(({ kind, messages }) => kind === 'action' && messages.length > 0)?.at ?? -1] ?? -1
  const isLost = end >= 0 && end <= cursor && ledger.trace.typeOf(end) === 'lost'
  if (impossible === null && answer === undefined && !isLost) return null
  const deed = deedText(context, thread)
  const scheduler = phrases.framework(String(thread.action?.['framework']))
  const reason = impossible ? translatedRefusal(phrases.words, impossible) : phrases.t('requestLost')
  const result =
    answer === undefined
      ? phrases.t('line.impossible', { reason })
      : phrases.t('line.refused', { scheduler, message: briefRefusal(context, answer) })
  const title = phrases.paragraph([deed, result])
  const why = () => (thread.kind === 'launch' && thread.workload?.id ? 'NotDeployed' : null)
  const full = answer !== undefined && refusalText(context, answer)
  return {
    title,
    outcome: 'refused',
    why,
    isTrouble: true,
    caption: () => phrases.caption(title, full !== false && !result.includes(full) && full),
  }
}

function resultText(context: Context, thread: Thread, events: readonly Event[], pattern: RegExp): string | null {
  const { phrases, ledger } = context
  // A scheduler that has crashed or left does not get the master's error.
  const isShown = (kind: string): boolean =>
    kind !== 'frameworkError' || thread.kind === 'recovery' || thread.kind === 'other'
  const last = events.findLast(({ kind }) => pattern.test(kind) && isShown(kind))
  if (!last || (last.kind === 'lost' && thread.action?.do !== 'loseNext')) return null
  const same = events.filter(({ kind }) => kind === last.kind)
  const subjects = unique(same.flatMap(({ subject }) => subject ?? []))
  const sent = last.messages[0] ?? last.at
  const ms =
    last.kind === 'late'
      ? (ledger.trace.due[sent] as number) - ledger.ms(sent) || 0
      : ledger.ms(last.at) - ledger.ms(thread.first)
  const tasks = same.flatMap(({ task }) => task ?? [])
  const params = {
    who: subjectsOf(context, last.kind, subjects),
    count: subjects.length,
    time: phrases.time(ms),
    what: phrases.tasks(tasks),
    at: phrases.moment(ledger.ms(last.at)),
    message: last.kind === 'frameworkError' ? String(fieldOf(ledger.trace.body(sent), 'message')) : '',
  }
  const later = ms >= LATER_MS && phrases.say(`result.${last.kind}.later`, params)
  return later || phrases.say(`result.${last.kind}`, params) || phrases.say(`row.${last.kind}`, params)
}

/** The newest news of each task: `t-0 is lost; 2 instances of /web are unreachable`. */
function tasksText(context: Context, events: readonly Event[]): string | null {
  const { phrases, ledger, cursor } = context
  const isHeard = ({ messages }: Event): boolean =>
    messages.some((sent) => sent <= cursor && ledger.trace.stepOf(sent) === 11)
  const news = events.filter(
    (event) => event.kind === 'removedWith' || (/^(?:status|confirm)$/.test(event.kind) && isHeard(event)),
  )
  const newest = [...new Map(news.map((event) => [event.task as Task, event])).values()]
  const stateOf = ({ status }: Event): string => status?.state ?? 'TASK_KILLED'
  const parts = [...countBy(newest, stateOf).keys()].map((state) => {
    const same = newest.filter((event) => stateOf(event) === state)
    const [{ task, status }] = same as [Event]
    const cause =
      newest.length === 1 && status && state === 'TASK_FAILED' ? causeText(context, task as Task, status as Status) : ''
    const tasks = same.map((event) => event.task as Task)
    const params = { who: phrases.subject(tasks), count: instancesOf(tasks).length, state: stateText(context, state) }
    const text = phrases.say(`result.${state}`, params) || phrases.t('result.tasks', params)
    return cause === '' ? text : text + phrases.words.colon + cause
  })
  return parts.length === 0 ? null : parts.join(phrases.t('semicolon'))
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

export function actionLine(context: Context, thread: Thread, lineOf: (child: Thread) => Line): Line {
  const { phrases, cursor } = context
  const events = eventsUntil(thread.events, cursor)
  const children = thread.children.filter(({ born }) => born <= cursor)
  const deed = thread.action
    ? deedText(context, thread)
    : thread.origin === 'join'
      ? joinText(context, events)
      : events[0]?.kind === 'teardown'
        ? phrases.t('do.teardown', { scheduler: phrases.framework(thread.subject ?? '') })
        : null
  if (deed !== null && children[0]?.events[0]?.kind === 'member') {
    const lines = children.map(lineOf)
    const done = lines.filter(({ outcome }) => outcome === 'running' || outcome === 'stopped').length
    const title = phrases.paragraph([deed, phrases.t('line.group', { done, count: lines.length })])
    return {
      title,
      ...together(lines),
      isMoving: true,
      caption: () =>
        phrases.caption(
          title,
          ...lines
            .filter(({ isTrouble }) => isTrouble)
            .slice(0, 3)
            .map((line) => phrases.sentence(line.title)),
        ),
    }
  }
  const results = [
    ...RESULTS.map((pattern) => resultText(context, thread, events, pattern)),
    tasksText(context, events),
  ].filter((text) => text !== null)
  const parts = [deed, ...results].filter((text) => text !== null)
  const title = phrases.paragraph(parts)
  const state = events[0]?.task ? events.findLast(({ kind }) => kind === 'status')?.status?.state : undefined
  const outcome = events.some(({ kind }) => kind === 'frameworkRemoved') ? 'stopped' : (OUTCOMES[state ?? ''] ?? null)
  const about = phrases.say(`about.${thread.action?.do}`, {
    scheduler: phrases.framework(String(thread.action?.['framework'])),
  })
  return {
    title,
    outcome,
    isTrouble: thread.kind === 'fault',
    caption: () => phrases.caption(title, thread.action?.do !== 'teardown' && about),
  }
}
