/**
 * Draws what a message carries while it is in flight: an app, or one hatched bundle for each offer. It hangs below its
 * arrow, because the row's label is above it, and nothing is below the newest row.
 */
import { clamp } from '#base/clamp.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { tasksOfRow, tasksText } from '#views/flow/texts.ts'
import type { FlowRow } from '#views/flow/types.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { select, sum } from 'd3'
import { fillOf, labelColorOn } from '../theme/fills.ts'
import { textMeasurer, truncate } from '../widgets/textWidth.ts'
import { drawHatched, type TagGroup } from './drawOffers.ts'
import { actionOfRow } from './labels.ts'
import { arrowY, hasChanged, type Scene } from './scene.ts'

/** `top`: from the arrow. */
const CHIP = { top: -2, height: 17, padding: 6, maxTextPx: 150, font: '600 12px' }
const BUNDLE = { top: 4, height: 11, gap: 3, cpuPx: 7, minPx: 5 }
/** Bundles leave the rest of their way free, so that they can be seen to move. */
const MAX_SHARE_OF_WAY = 0.5
/** The share of its way in which the cargo fades in, and out. */
const FADE_SHARE = 0.06

interface Trip {
  readonly fromX: number
  readonly toX: number
  /** From 0 to 1. */
  readonly part: number
  /** The lanes that the message has yet to reach. */
  readonly ahead: readonly string[]
}

/** A launch leaves its tasks on each host that it passes. Empty for a message that carries no app. */
function appText(row: FlowRow, { sheet, words }: Scene, { ahead }: Trip): string {
  const { run } = sheet
  const phrases = new Phrases(words, run.scenario)
  if (row.kind === 'action') {
    const action = actionOfRow(run, row)?.action
    const { app, framework = '' } = row.owner ?? {}
    return app && action && TRAITS[action.do].kind === 'launch' ? phrases.nameOf({ id: app, framework }) : ''
  }
  const tasks = tasksOfRow(run, row).filter(({ agent }) => row.kind === 'accept' || ahead.includes(agent))
  return tasks.length > 0 ? tasksText(phrases, row, tasks) : ''
}

/** Returns its width. */
function drawApp(cargo: TagGroup, row: FlowRow, scene: Scene, trip: Trip): number {
  const widthOf = textMeasurer(CHIP.font)
  const text = truncate(appText(row, scene, trip), CHIP.maxTextPx, widthOf)
  if (!text) return 0
  const width = widthOf(text) + 2 * CHIP.padding
  const color = scene.colorOf(row.owner)
  cargo.attr('data-cargo', 'app').style('color', color)
  const chip = cargo.append('rect').attr('y', CHIP.top).attr('width', width).attr('height', CHIP.height).attr('rx', 5)
  chip.style('fill', fillOf(color))
  const name = cargo.append('text').attr('x', width / 2)
  name.attr('y', CHIP.top + 12.5).text(text)
  name.style('font', `${CHIP.font} var(--font-sans)`).style('fill', labelColorOn(color))
  return width
}

/** In the order of their hosts, and as wide as their CPUs. Returns their width. */
function drawBundles(cargo: TagGroup, row: FlowRow, { lanes, colorOf }: Scene, { fromX, toX }: Trip): number {
  const offers = [...new Map([...row.offers, ...row.verdicts].map((offer) => [offer.id, offer])).values()]
  const sizes = lanes.hosts
    .map(({ id }) => offers.filter(({ agent }) => agent === id))
    .filter(({ length }) => length > 0)
    .map((own) => Math.max(BUNDLE.minPx, BUNDLE.cpuPx * sum(own, ({ resources }) => parseAmounts(resources).cpus)))
  const fullPx = sum(sizes, (size) => size + BUNDLE.gap)
  const scale = Math.min(1, (MAX_SHARE_OF_WAY * Math.abs(toX - fromX)) / fullPx)
  cargo.attr('data-cargo', 'offers').style('color', colorOf({ framework: row.framework ?? '', app: null }))
  let x = 0
  for (const size of sizes) {
    drawHatched(cargo, { x, width: size * scale }, BUNDLE.top, BUNDLE.height)
    x += (size + BUNDLE.gap) * scale
  }
  return x - BUNDLE.gap * scale
}

const DRAWERS: Partial<Record<FlowRow['kind'], typeof drawApp>> = {
  action: drawApp,
  accept: drawApp,
  launch: drawApp,
  offer: drawBundles,
  decline: drawBundles,
}

export const hasCargo = ({ kind, isMinor }: FlowRow): boolean => !isMinor && kind in DRAWERS

const WIDTHS = new WeakMap<Element, number>()

/** At either end of its trip, the cargo is not drawn. Returns what is drawn, `app` or `offers`, if anything. */
export function drawCargo(element: SVGGElement, row: FlowRow, scene: Scene, trip: Trip): string | null {
  const { fromX, toX, part, ahead } = trip
  const drawn = element.querySelector<SVGGElement>('.cargo')
  if (part === 0 || part === 1) {
    drawn?.remove()
    return null
  }
  const node =
    drawn ?? (select(element).append('g').attr('class', 'cargo').attr('aria-hidden', true).node() as SVGGElement)
  const cargo = select(node)
  if (hasChanged(node, ahead)) {
    node.replaceChildren()
    WIDTHS.set(node, DRAWERS[row.kind]?.(cargo, row, scene, trip) ?? 0)
  }
  const width = WIDTHS.get(node) ?? 0
  const left = clamp(fromX + (toX - fromX) * part - width / 2, 1, Math.max(1, scene.width - width - 1))
  cargo
    .attr('transform', `translate(${left} ${arrowY(row) - row.top})`)
    .attr('opacity', Math.min(1, part / FADE_SHARE, (1 - part) / FADE_SHARE))
  return node.getAttribute('data-cargo')
}
