/**
 * The Overview tells a run as chapters. This file writes the summary (line) of the first: who joins the new cluster and
 * what happens to the first offers, or what an imported cluster contains. A round is one offers message and the answers
 * to it. An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 *
 *     page           label: result   The cluster starts: Marathon declines the offers: nothing to run
 *     command line   title           3 agents and Marathon join
 */
import { formatResources, type Resource, scalarMilli } from '#model/resources.ts'
import { isTerminal } from '#model/taskState.ts'
import { cpusAndMemoryText } from '../../text/amounts.ts'
import type { Caption } from '../../text/phrases.ts'
import { type LineContext, type OverviewContext, subjectsOf } from '../context.ts'
import type { EventKind } from '../scan/eventKinds.ts'

import type { ChapterEvent } from '../scan/types.ts'
import type { ChapterLine } from './line.ts'

export function startLine(context: LineContext): ChapterLine {
  const { phrases, cursor, scan, chapter, events } = context
  if (chapter.kind === 'import') return importLine(context)
  const lastJoin = events.findLast(({ kind }) => kind === 'register' || kind === 'subscribe')
  const rounds = events.flatMap(({ round }) => round ?? [])
  const declinedRound = rounds.find((round) => round.count('declines', cursor) > 0)
  // A hoarder is a simulated scheduler that holds its offers without answering.
  const heldRound = rounds.find(({ framework }) => scan.frameworks.get(framework)?.kind === 'hoarder')

  const label = phrases.t('line.start')
  const joinedText = joinText(context)
  const holdsText = heldRound && phrases.t('line.holds', { who: phrases.framework(heldRound.framework), count: 1 })
  const declinesText =
    declinedRound && phrases.t('brief.nothingToRun', { scheduler: phrases.framework(declinedRound.framework) })
  return {
    label,
    result: holdsText ?? declinesText ?? joinedText ?? '',
    title: phrases.paragraph([joinedText ?? label, holdsText]),
    // The time of the last fact in the line.
    toMs: scan.timeOf(Math.max(lastJoin?.ordinal ?? 0, declinedRound?.declines[0] ?? 0, heldRound?.sentOrdinal ?? 0)),
    caption: () => startCaption(context),
    details: () => [requestText(context)],
  }
}

function importLine({ phrases, scan: { scenario } }: OverviewContext): ChapterLine {
  const agents = scenario.agents.filter(({ startAtMs }) => startAtMs === 0)
  const tasks = agents.flatMap((agent) => agent.tasks.filter(({ state }) => !isTerminal(state)))
  const consumers = [...tasks, ...agents.flatMap(({ executors }) => executors)]
  const all = agents.flatMap(({ resources }) => resources)
  const used = consumers.flatMap(({ resources }) => resources)
  const unused = (name: string, isReservedOnly = false): number => {
    const counted = (entries: readonly Resource[]) => entries.filter(({ role }) => !isReservedOnly || role !== '*')
    return Math.max(0, scalarMilli(counted(all), name) - scalarMilli(counted(used), name)) / 1000
  }
  const unusedReserved = (name: string): number => Math.min(unused(name), unused(name, /* isReservedOnly */ true))
  const [reservedCpus, reservedMem] = [unusedReserved('cpus'), unusedReserved('mem')]
  const free = cpusAndMemoryText(phrases.words, unused('cpus'), unused('mem'))
  const reserved = cpusAndMemoryText(phrases.words, reservedCpus, reservedMem)
  const variant = reservedCpus + reservedMem > 0 ? '.reserved' : ''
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
    title: phrases.t(`line.import${variant}`, { contents: result, free, reserved }),
    remark: phrases.t('remark.simulated'),
    caption: () =>
      phrases.caption(
        phrases.t(`head.import${variant}`, { free, reserved }),
        phrases.t('tell.simulated'),
        phrases.t('tell.total', { total, frameworks }),
      ),
  }
}

/** `3 agents and Marathon join`. One agent and up to two frameworks are named; more are only counted. */
export function joinText({ phrases, events }: LineContext): string | null {
  const [agents, frameworks] = [sendersOf(events, 'register', 'reregister'), sendersOf(events, 'subscribe')]
  const agentNames = agents.length > 1 ? [phrases.t('agents', { count: agents.length })] : agents
  const countedFrameworks = frameworks.length > 2 ? [phrases.t('frameworks', { count: frameworks.length })] : null
  const names = [...agentNames, ...(countedFrameworks ?? frameworks.map((id) => phrases.framework(id)))]
  if (names.length === 0) return null
  return phrases.t('line.join', { who: phrases.words.list(names), count: agents.length + frameworks.length })
}

function sendersOf(events: readonly ChapterEvent[], ...kinds: readonly EventKind[]): readonly string[] {
  return subjectsOf(events.filter(({ kind }) => kinds.includes(kind)))
}

/** A scheduler may ask for resources with Mesos' REQUEST call, which the allocator ignores. */
function requestText({ phrases, events }: LineContext): string | false {
  const [requester] = sendersOf(events, 'request')
  return requester !== undefined && phrases.t('tell.asked', { scheduler: phrases.framework(requester) })
}

function startCaption(context: LineContext): Caption {
  const { scan, phrases, events, cursor } = context
  const agentCount = sendersOf(events, 'register').length
  const hasAgents = agentCount > 0
  const dueAgents = scan.scenario.agents.filter(({ startAtMs }) => startAtMs === 0)
  const isFilling =
    agentCount < dueAgents.length &&
    dueAgents.some(({ flags }) => scan.timeOf(cursor) < flags.registrationBackoffFactorMs)
  const headline = isFilling ? 'head.registering' : 'head.cluster'
  return phrases.caption(
    phrases.t(hasAgents ? headline : 'head.noAgents'),
    requestText(context),
    hasAgents && phrases.t('tell.cluster'),
  )
}
