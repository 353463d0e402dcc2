/**
 * Lays out a small cluster as a `Scene` (boxes, labels and a height): a card for each agent, by rack or zone, and then
 * the waiting instances. The cards take the tallest shape (cardShapes.ts) with which all that fits the view's `room`.
 */
import { getOrAdd } from '#base/collections.ts'
import type { AgentView } from '#derive/cluster/agents.ts'
import { agentsByPlace } from '#derive/cluster/places.ts'
import { amountText } from '#derive/text/amounts.ts'
import { hasRivals } from '#store/session/scenarioFacts.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import {
  barsFor,
  CARD_SHAPES,
  type CardLayout,
  cardLayout,
  cardPitch,
  type CardShape,
  LABEL_GAP,
  LOWEST_CARD,
  SIDE_PADDING,
  TITLE_WIDTH_FACTOR,
} from './cardShapes.ts'
import { amountsText, CPUS_AND_MEM } from './clusterText.ts'
import type { Note } from './fitNote.ts'
import { type ClusterView, resourcesToDraw } from './model.ts'
import { agentCardNotes, statusTone } from './notes.ts'
import { hasPlaces, PLACE_HEAD_HEIGHT, placesScene } from './places.ts'
import { type Label, type Scene, stackVertically, onCard, paragraph, shifted } from './scene.ts'
import { agentBar } from './taskBlocks.ts'
import { waitingHeight, waitingScene } from './waitingInstances.ts'

/** All agents of the view determine the scale, even those that get no card. */
export function cardsScene(view: ClusterView, agentsWithCard = view.agents): Scene {
  const { room = Infinity } = view
  const places = agentsByPlace(view.moment, agentsWithCard)
  const notes = new Map(agentsWithCard.map((agent) => [agent, agentCardNotes(view.words, view, agent)]))
  const sideNotes = [...notes].flatMap(([agent, all]) => sideNoteOf(view, agent, all).short?.at(-1) ?? [])
  const sceneIn = (shape: CardShape, openAgent: string | null, closedCards = new Map<AgentView, Scene>()): Scene => {
    const layout = cardLayout(view, shape, sideNotes)
    const card = (agent: AgentView): Scene => {
      const make = (): Scene => agentCard(view, layout, agent, notes.get(agent) ?? [], agent.id === openAgent)
      return agent.id === openAgent ? make() : getOrAdd(closedCards, agent, make)
    }
    const cards = placesScene(view, places, shape.gap, (agents) => stackVertically(agents.map(card), shape.gap))
    return stackVertically([cards, waitingScene(view, layout)], shape.gap)
  }
  // Room for a waiting app, or two rivals' queues, is kept, so that the cards keep their shape during a launch.
  const waitingPx = waitingHeight(hasRivals(view.moment.scenario) ? 2 : 1)
  const roomForCards = room - waitingPx - (hasPlaces(places) ? places.length * PLACE_HEAD_HEIGHT : 0)
  const thinBars = resourcesToDraw(view).length - 1
  const mayFit = (shape: CardShape): boolean => agentsWithCard.length * cardPitch(shape, thinBars) <= roomForCards
  const selected = view.highlight.agent
  for (const shape of CARD_SHAPES.filter(mayFit)) {
    const closedCards = new Map<AgentView, Scene>()
    const scene = sceneIn(shape, null, closedCards) // A click on a card must not change the shape of all.
    if (scene.height <= room) return selected === null ? scene : sceneIn(shape, selected, closedCards)
  }
  return sceneIn(LOWEST_CARD, selected)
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

/** The note of a one-line card, or else its size. Minor notes would change the bars' length with every round of offers. */
function sideNoteOf(view: ClusterView, agent: AgentView, notes: readonly Note[]): Note {
  const [text, cpus] = sizeTexts(view, agent)
  return notes.find(({ isMinor, short }) => short && (view.showsAllNotes || !isMinor)) ?? { text, short: [cpus] }
}

/** An agent's name, its size if the bars lack it, and at the other end of that line the longest form of a note that fits. */
function headLabels(view: ClusterView, layout: CardLayout, agent: AgentView, notes: readonly Note[]) {
  const { title, left, right, hasAmounts } = layout
  const key = `agent ${agent.id}`
  const [end, y] = [view.width - SIDE_PADDING, title > 0 ? title / 2 - 1 : layout.cpus / 2]
  const note = title > 0 ? notes[0] : sideNoteOf(view, agent, notes)
  const forms = note ? [...(note.offeredTo === undefined ? [note.text] : []), ...(note.short ?? [])] : []
  const shortestPx = note?.short ? textWidth(forms.at(-1) ?? '') + 2 * LABEL_GAP : 0
  const nameRoom = title > 0 ? end - SIDE_PADDING - shortestPx : left - SIDE_PADDING - LABEL_GAP
  const name = truncate(agent.id, nameRoom / TITLE_WIDTH_FACTOR)
  const noteRoom = end - LABEL_GAP - (title > 0 ? SIDE_PADDING + textWidth(name) * TITLE_WIDTH_FACTOR : right)
  const text =
    forms.find((form) => textWidth(form) <= noteRoom) ?? (note?.short && truncate(forms.at(-1) ?? '', noteRoom))
  const labels: Label[] = [{ key, x: SIDE_PADDING, y, text: name, tone: 'title' }]
  const color = note?.offeredTo === undefined ? undefined : view.color({ framework: note.offeredTo, app: null })
  if (text) labels.push({ key: `${key} state`, x: end, y, text, anchor: 'end', tone: note?.tone, color })
  const sizeRoom = title > 0 && !hasAmounts ? noteRoom - LABEL_GAP - textWidth(text ?? '') : 0
  const size = sizeTexts(view, agent).find((form) => textWidth(form) <= sizeRoom)
  if (size) labels.push({ key: `${key} size`, x: end - noteRoom, y, text: size })
  return { labels, saidInFull: text === note?.text ? note : undefined }
}

/** An agent's card: its name, a bar for each resource, and the notes for which the name's line has no room. */
function agentCard(view: ClusterView, layout: CardLayout, agent: AgentView, notes: readonly Note[], isOpen: boolean) {
  const { words, width } = view
  const { id, total } = agent
  const key = `agent ${id}`
  const { labels, saidInFull } = headLabels(view, layout, agent, notes)
  const barRows = barsFor(layout, key, total).map((bar): Scene => {
    const text = amountText(words, bar.measure, total[bar.measure])
    const amount = { key: bar.key, x: SIDE_PADDING, y: bar.y + bar.height / 2, text }
    return { height: bar.rowHeight, boxes: agentBar(view, bar, agent), labels: layout.hasAmounts ? [amount] : [] }
  })
  // What passes in the course of a launch stays in the name's line, so that the cards keep their height.
  const isPassing = (note: Note): boolean => note.short !== undefined && !note.tone && agent.status === 'active'
  const noteRows = (layout.title > 0 || isOpen ? notes : [])
    .filter((note) => note !== saidInFull && (view.showsAllNotes || (!note.isMinor && (isOpen || !isPassing(note)))))
    .map(({ text, tone }, n) => paragraph({ key: `${key} note ${n}`, x: SIDE_PADDING, text, tone }, width))
  const rows = shifted(stackVertically([...barRows, ...noteRows]), 0, layout.title)
  const body = shifted({ ...rows, labels: [...labels, ...rows.labels] }, 0, layout.padding)
  const content = { ...body, height: body.height + layout.padding }

  const background = { isTrouble: statusTone(agent.status) === 'trouble' }
  const facts = [...new Set([agentSummary(view, agent), ...notes.map(({ text }) => text)])]
  const button = agentButtonProps(view, id, [amountsText(words, total, [...layout.scales.keys()]), ...facts])
  return onCard(content, key, width, background, { ...button, tip: [id, ...facts].join(' · ') })
}
