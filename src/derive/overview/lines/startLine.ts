/**
 * Writes the summary line of the Overview's first chapter: who joins the new cluster and what happens to the first
 * offers, or what an imported cluster contains. A round is one offers message and the answers to it.
 */
import { formatResources, quantities } from '#model/resources.ts'
import { isTerminal } from '#model/taskState.ts'
import { type OverviewContext, eventsUntil, ordinalsUntil } from '../context.ts'
import { unique } from '../phrases.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import type { ChapterLine } from './line.ts'

function subjects(events: readonly ChapterEvent[], ...kinds: readonly EventKind[]): readonly string[] {
  return unique(events.flatMap(({ kind, subject }) => (kinds.includes(kind) && subject !== undefined ? [subject] : [])))
}

/** `3 agents and Marathon join` */
export function joinText({ phrases }: OverviewContext, events: readonly ChapterEvent[]): string | null {
  const [agents, frameworks] = [subjects(events, 'register', 'reregister'), subjects(events, 'subscribe')]
  const names = [
    ...(agents.length > 1 ? [phrases.t('agents', { count: agents.length })] : agents),
    ...(frameworks.length > 2
      ? [phrases.t('frameworks', { count: frameworks.length })]
      : frameworks.map((id) => phrases.framework(id))),
  ]
  return names.length === 0
    ? null
    : phrases.t('line.join', { who: phrases.words.list(names), count: agents.length + frameworks.length })
}

function importLine({ phrases, scan: { scenario } }: OverviewContext): ChapterLine {
  const agents = scenario.agents.filter(({ startAtMs }) => startAtMs === 0)
  const tasks = agents.flatMap((agent) => agent.tasks.filter(({ state }) => !isTerminal(state)))
  const used = [...tasks, ...agents.flatMap(({ executors }) => executors)]
  const sumMilli = (all: typeof used | typeof agents, name: string): number =>
    all.reduce((milli, { resources }) => milli + (quantities(resources).get(name) ?? 0), 0)
  const free = phrases.words.series(
    ['cpus', 'mem'].map((name) =>
      phrases.amount(name, Math.max(0, sumMilli(agents, name) - sumMilli(used, name)) / 1000),
    ),
  )
  const result = phrases.words.series([
    phrases.t('agents', { count: agents.length }),
    phrases.t('tasks', { count: tasks.length }),
  ])
  const total = phrases.totalResources(agents.map(({ resources }) => formatResources(resources)))
  const frameworks =
    phrases.truncatedList(scenario.frameworks.map(({ id }) => phrases.framework(id))) || phrases.t('none')
  return {
    label: phrases.t('label.import'),
    result,
    title: phrases.t('line.import', { contents: result, free }),
    remark: phrases.t('remark.simulated'),
    caption: () =>
      phrases.caption(
        phrases.t('head.import', { free }),
        phrases.t('tell.simulated'),
        phrases.t('tell.total', { total, frameworks }),
      ),
  }
}

export function startLine(context: OverviewContext, chapter: ChapterLog): ChapterLine {
  if (chapter.kind === 'import') return importLine(context)
  const { phrases, cursor, scan } = context
  const events = eventsUntil(chapter.events, cursor)
  const label = phrases.t('line.start')
  const joinedText = joinText(context, events)
  const round = events.find((event) => event.round && ordinalsUntil(event.round.declines, cursor).length > 0)?.round
  const declinesText = round && phrases.t('line.nothingToRun', { scheduler: phrases.framework(round.framework) })
  const heldRound = events.find((event) => scan.frameworks.get(event.round?.framework ?? '')?.kind === 'hoarder')?.round
  const holdsText = heldRound && phrases.t('line.holds', { who: phrases.framework(heldRound.framework), count: 1 })
  const title = phrases.paragraph([joinedText ?? label, declinesText, holdsText].filter((part) => part !== undefined))
  const [requester] = subjects(events, 'request')
  const requestText = requester !== undefined && phrases.t('tell.asked', { scheduler: phrases.framework(requester) })
  const firstRescind = heldRound && ordinalsUntil(heldRound.rescinds, cursor)[0]
  const rescindText =
    firstRescind !== undefined && phrases.t('tell.takenBack', { at: phrases.timestamp(scan.timeOf(firstRescind)) })
  const lastJoin = events.findLast(({ kind }) => kind === 'register' || kind === 'subscribe')?.at ?? 0
  const idleText = round && phrases.t('brief.nothingToRun', { scheduler: phrases.framework(round.framework) })
  return {
    label,
    result: holdsText ?? idleText ?? joinedText ?? '',
    title,
    toMs: scan.timeOf(Math.max(lastJoin, round?.declines[0] ?? 0, heldRound?.sent ?? 0)),
    caption: () =>
      subjects(events, 'register').length > 0
        ? phrases.caption(phrases.t('head.cluster'), requestText, rescindText, phrases.t('tell.cluster'))
        : phrases.caption(phrases.t('head.noAgents'), requestText, rescindText),
  }
}
