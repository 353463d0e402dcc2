/**
 * Lays out a small cluster as a `Scene` (boxes, labels and a height): a card for each agent, by rack or zone, and then
 * the waiting instances. The cards take the tallest shape (cardShapes.ts) with which all that fits the view's `room`.
 */
import type { AgentView } from '#narration/cluster/agents.ts'
import { agentsByPlace, placeSizes } from '#narration/cluster/places.ts'
import { amountText } from '#narration/text/amounts.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { hasRivals } from '#store/session/scenarioFacts.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import {
  type CardLayout,
  cardLayout,
  cardPitch,
  type CardShape,
  cardShapesFor,
  LABEL_GAP,
  LOWEST_CARD,
  SIDE_PADDING,
  DEFAULT_CARD,
  TITLE_WIDTH_FACTOR,
} from './cardShapes.ts'
import { amountsText, CPUS_AND_MEM } from './clusterText.ts'
import type { Note } from './fitNote.ts'
import { type ClusterView, MIN_AGENTS_FOR_TILES } from './model.ts'
import { agentCardNotes, statusTone } from './notes.ts'
import { PLACE_HEAD_HEIGHT, placesScene } from './places.ts'
import { ICON_PX, type Label, type Scene, stackVertically, onCard, shifted } from './scene.ts'
import { agentBar } from './taskBlocks.ts'
import { waitingHeight, waitingScene } from './waitingInstances.ts'

/** Up to this many agents keep their cards, even if these have to scroll. */
const MAX_SCROLLING_CARDS = 8

interface CardsFit {
  readonly shape: CardShape
  readonly height: number
  /** More agents are drawn as tiles. */
  readonly maxCards: number
}

/**
 * The tallest shape with which a scenario's cards fit into `room`, and the height that they need. It includes agents
 * that join later and a row for a waiting app, or two rivals' queues, so that it is the same at every moment.
 */
export function fitCards(scenario: Scenario, room: number): CardsFit {
  if (room === Infinity) return { shape: DEFAULT_CARD, height: room, maxCards: MIN_AGENTS_FOR_TILES - 1 }
  const agents = agentsStartedBy({ scenario, at: Infinity })
  const overflowing = { shape: LOWEST_CARD, height: room, maxCards: MAX_SCROLLING_CARDS }
  if (agents.length * cardPitch(LOWEST_CARD) > room) return overflowing
  const shapes = cardShapesFor(agents.map(({ id }) => id))
  const around = waitingHeight(hasRivals(scenario) ? 2 : 1) + placeSizes(agents).length * PLACE_HEAD_HEIGHT
  const sized = shapes.map((shape) => ({ shape, height: around + agents.length * cardPitch(shape) }))
  const fitting = sized.find(({ height }) => height <= room)
  return fitting
    ? { ...fitting, maxCards: Math.max(agents.length, MAX_SCROLLING_CARDS) }
    : { ...overflowing, shape: shapes.at(-1) ?? LOWEST_CARD }
}

/** All agents of the view determine the scale, even those that get no card. */
export function cardsScene(view: ClusterView, agentsWithCard = view.agents): Scene {
  const layout = cardLayout(view, fitCards(view.moment.scenario, view.room ?? Infinity).shape)
  const card = (agent: AgentView): Scene => agentCard(view, layout, agent)
  const places = agentsByPlace(view.moment, agentsWithCard)
  const cards = placesScene(view, places, layout.gap, (agents) => stackVertically(agents.map(card), layout.gap))
  return stackVertically([cards, waitingScene(view, layout)], layout.gap)
}

export function agentSummary({ words }: ClusterView, { status, unused }: AgentView): string {
  if (status !== 'active') return words.t(`status.${status}`)
  return words.t('free', { amount: amountsText(words, unused, CPUS_AND_MEM) })
}

/** The properties that turn a box into a button that selects an agent. Screen readers read out `facts`. */
export function agentButtonProps({ words, highlight }: ClusterView, agent: string, facts: readonly string[]) {
  const ariaLabel = agent + words.colon + facts.join('; ')
  return { ariaLabel, target: { kind: 'agent', agent }, isSelected: highlight.agent === agent } as const
}

/** An agent's size, and a shorter form of it. */
export function sizeTexts({ words }: ClusterView, { total }: AgentView): readonly [string, string] {
  return [amountsText(words, total, CPUS_AND_MEM), amountText(words, 'cpus', total.cpus)]
}

/** The note of a one-line card, or else its size. */
function sideNoteOf(view: ClusterView, agent: AgentView, notes: readonly Note[]): Note {
  const [text, cpus] = sizeTexts(view, agent)
  return notes.find(({ isMinor }) => view.showsAllNotes || !isMinor) ?? { text, short: [cpus] }
}

/** The texts for a card's title line, longest first: the first two notes together, and then the first alone. */
export function noteForms([first, second]: readonly Note[]): readonly string[] {
  if (!first) return []
  const both = second && second.offeredTo === undefined ? second.short : []
  return [...both.map((form) => `${first.short.at(-1)} · ${form}`), ...first.short]
}

/** An agent's name, its size if the bars lack it, and at the other end of that line the longest form of a note that fits. */
function headLabels(view: ClusterView, layout: CardLayout, agent: AgentView, notes: readonly Note[]) {
  const { title, left, right, hasAmounts, hasIcon } = layout
  const x = SIDE_PADDING + (hasIcon ? ICON_PX.size + ICON_PX.gap : 0)
  const key = `agent ${agent.id}`
  const [end, y] = [view.width - SIDE_PADDING, title > 0 ? title / 2 - 1 : layout.cpus / 2]
  const note = title > 0 ? notes[0] : sideNoteOf(view, agent, notes)
  const forms = title > 0 ? noteForms(notes) : (note?.short ?? [])
  const shortestPx = note ? Math.min(end / 2, textWidth(forms.at(-1) ?? '') + 2 * LABEL_GAP) : 0
  const nameRoom = title > 0 ? end - x - shortestPx : left - SIDE_PADDING - LABEL_GAP
  const name = truncate(agent.id, nameRoom / TITLE_WIDTH_FACTOR)
  const noteRoom = end - LABEL_GAP - (title > 0 ? x + textWidth(name) * TITLE_WIDTH_FACTOR : right)
  const text = forms.find((form) => textWidth(form) <= noteRoom) ?? truncate(forms.at(-1) ?? '', noteRoom)
  const icon = statusTone(agent.status) === 'trouble' ? 'trouble' : 'agent'
  const labels: Label[] = [{ key, x, y, text: name, tone: 'title', icon: hasIcon ? icon : undefined }]
  const color = note?.offeredTo === undefined ? undefined : view.color({ framework: note.offeredTo, app: null })
  if (text) labels.push({ key: `${key} state`, x: end, y, text, anchor: 'end', tone: note?.tone, color })
  const sizeRoom = title > 0 && !hasAmounts ? noteRoom - LABEL_GAP - textWidth(text) : 0
  const size = sizeTexts(view, agent).find((form) => textWidth(form) <= sizeRoom)
  if (size) labels.push({ key: `${key} size`, x: end - noteRoom, y, text: size })
  return labels
}

/** An agent's card: its name and a note, above or beside a bar for each resource. */
function agentCard(view: ClusterView, layout: CardLayout, agent: AgentView): Scene {
  const { words, width } = view
  const { id, total } = agent
  const key = `agent ${id}`
  const notes = agentCardNotes(words, view, agent)
  const bars = layout.bars.map((bar) => ({ ...bar, key: `${key} ${bar.measure}`, y: layout.title + bar.y }))
  const amounts = (layout.hasAmounts ? bars : []).map((bar): Label => {
    const text = amountText(words, bar.measure, total[bar.measure])
    return { key: bar.key, x: bar.amountX, y: bar.y + bar.height / 2, text }
  })
  const body = {
    height: layout.title + layout.cpus + layout.thin + layout.padding,
    boxes: bars.flatMap((bar) => agentBar(view, bar, agent)),
    labels: [...headLabels(view, layout, agent, notes), ...amounts],
  }
  const measures = bars.map(({ measure }) => measure)
  const background = { isTrouble: statusTone(agent.status) === 'trouble' }
  const facts = [...new Set([agentSummary(view, agent), ...notes.map(({ text }) => text)])]
  const button = agentButtonProps(view, id, [amountsText(words, total, measures), ...facts])
  return onCard(shifted(body, 0, layout.padding), key, width, background, {
    ...button,
    tip: [id, ...facts].join(' · '),
  })
}
