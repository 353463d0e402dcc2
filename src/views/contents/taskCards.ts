/** The cards that count instances: of a request, a launch, a kill, a status and an agent's report. */
import { sameJson } from '#base/json.ts'
import { isTerminal } from '#model/taskState.ts'
import { sum } from 'd3'
import * as card from './card.ts'
import type { Card, CardWords, Line, Piece } from './card.ts'
import type { Instances, ReportContents, RequestContents, StatusContents, TaskContents } from './types.ts'

type Look = Pick<Piece, 'look' | 'isStruck' | 'isTrouble'> & { readonly sign?: string }

const STRUCK: Look = { look: 'faded', isStruck: true }

/** One block for each instance. With too many, every group keeps a block as far as possible. */
function blocksLine<G extends Instances>(words: CardWords, groups: readonly G[], lookOf: (group: G) => Look): Line {
  const total = sum(groups, ({ count }) => count)
  const blocks: Omit<Piece, 'from' | 'size'>[] = []
  const shown = groups.slice(0, card.MAX_BLOCKS)
  for (const [index, group] of shown.entries()) {
    const { sign = '', ...look } = lookOf(group)
    const block = { ...look, color: group.owner, labels: card.labelsOf(words, group, sign) }
    const room = card.MAX_BLOCKS - blocks.length - (shown.length - index - 1)
    blocks.push(...Array.from({ length: Math.min(group.count, room) }, () => block))
  }
  const line = { pieces: card.evenly(blocks), isCounted: true }
  return total > blocks.length ? { ...line, note: words.t('total', { count: total }) } : line
}

function blocksCard(words: CardWords, heading: Line, blocks: Line, groups: readonly Instances[], text?: string): Card {
  const legend = card.groupsText(words, groups)
  return {
    lines: [heading, blocks],
    brief: { ...blocks, note: blocks.note ?? heading.name ?? '' },
    legend,
    text: card.sentence(words, [text ?? legend, heading.name, heading.note]),
  }
}

export function requestCard(words: CardWords, { groups }: RequestContents): Card {
  const looks = { kept: { look: 'solid' }, added: { look: 'pending' }, removed: STRUCK } as const
  const total = sum(groups, ({ count }) => count)
  const [first] = groups
  const areAlike = first !== undefined && groups.every(({ each }) => sameJson(each, first.each))
  const size = areAlike ? card.sizeText(words, first.each) : ''
  const name = areAlike ? (total === 1 ? size : words.t('each', { size })) : words.t('instances', { count: total })
  const text = groups
    .slice(0, card.MAX_BLOCKS)
    .map((group) => words.t(`request.${group.change}`, { what: card.groupsText(words, [group]) }))
  const blocks = blocksLine(words, groups, ({ change }) => looks[change])
  return blocksCard(words, { name, style: 'quiet' }, blocks, groups, words.series(text))
}

export function taskCard(words: CardWords, { kind, groups, agents }: TaskContents): Card {
  const name = agents.length === 0 ? '' : words.t('on', { agents: card.agentsText(words, agents) })
  const blocks = blocksLine(words, groups, () => (kind === 'launch' ? { look: 'pending' } : STRUCK))
  return blocksCard(words, { name, style: 'quiet' }, blocks, groups)
}

function lookOfStatus({ state, health }: Pick<StatusContents, 'state' | 'health'>): Look {
  if (state === 'TASK_STAGING' || state === 'TASK_STARTING') return { look: 'pending' }
  if (state === 'TASK_RUNNING' && health === 'unhealthy') return { look: 'faded', isTrouble: true, sign: '✕ ' }
  if (state === 'TASK_RUNNING') return health === 'unchecked' ? { look: 'faded' } : { look: 'solid', sign: '✓ ' }
  if (state === 'TASK_FINISHED') return { look: 'faded', sign: '✓ ' }
  if (state === 'TASK_KILLING') return { look: 'faded' }
  if (state === 'TASK_KILLED') return STRUCK
  // The master says of an unreachable, lost or unknown task only that it has no news of it.
  return isTerminal(state) && state !== 'TASK_LOST'
    ? { ...STRUCK, isTrouble: true }
    : { look: 'outline', isTrouble: true, sign: '? ' }
}

export function statusCard(words: CardWords, status: StatusContents): Card {
  const { state, health, groups, agents } = status
  const where = agents.length === 0 ? '' : words.t('on', { agents: card.agentsText(words, agents) })
  const heading: Line = { name: state, note: health ? words.t(`health.${health}`) : where, style: 'quiet' }
  const blocks = blocksLine(words, groups, () => lookOfStatus(status))
  return blocksCard(words, heading, blocks, groups)
}

export function reportCard(words: CardWords, { groups, agents }: ReportContents): Card {
  const name = words.series([...new Set(groups.map(({ state }) => state))])
  const note = words.t('on', { agents: card.agentsText(words, agents) })
  const blocks = blocksLine(words, groups, ({ state }) => lookOfStatus({ state, health: null }))
  return blocksCard(words, { name, note, style: 'quiet' }, blocks, groups)
}
