/**
 * Draws a scene (boxes and labels, see scene.ts) into an SVG with D3's keyed joins. Only positions and sizes are
 * animated. Everything else is set at once, so an interrupted animation never leaves stale content. A box's `target`
 * is what a click on it selects. The backgrounds of cards and of bars (`track`) lie under all other boxes.
 */
import { group, local, select, type Selection } from 'd3'
import { moveAttributes } from '../../../widgets/tween.ts'
import { ROLE_ICONS } from '../../../widgets/roleIcons.ts'
import { type Box, ICON_PX, type Label, type Rect, type Scene } from './scene.ts'
import { fillOf, labelColorOn } from '../../../theme/fills.ts'

type Layer = Selection<SVGGElement, unknown, null, undefined>

/** `svg` has the groups `data-layer` = `ground`, `boxes`, `labels` and `icons`. A duration of 0 draws without transitions. */
export function drawScene(svg: SVGSVGElement, { boxes, labels }: Scene, sceneId: string, durationMs: number): void {
  const layer = (name: string): Layer => select(svg).select<SVGGElement>(`[data-layer=${name}]`)
  const byLayer = group(boxes, ({ variant }) => (variant === 'card' || variant === 'track' ? 'ground' : 'boxes'))
  for (const name of ['ground', 'boxes'] as const) drawBoxes(layer(name), byLayer.get(name) ?? [], sceneId, durationMs)
  drawLabels(layer('labels'), labels, durationMs)
  drawAgentIcons(layer('icons'), labels)
}

/** Geometry that a node has or is moving to. */
const destination = local<string>()

/** The datum that a node shows, kept to skip unchanged nodes: rewriting even an equal attribute costs a restyle. */
const drawnJson = local<string>()

/** A D3 filter for the nodes whose datum differs from the one they show. Records the new datum as shown. */
function recordIfChanged(this: Element, datum: Box | Label): boolean {
  const json = JSON.stringify(datum)
  if (drawnJson.get(this) === json) return false
  drawnJson.set(this, json)
  return true
}

/** A node's first position is set at once. A node that is already on its way to `geometry` keeps moving. */
function move(node: Element, geometry: Readonly<Record<string, number>>, durationMs: number): void {
  const [before, next] = [destination.get(node), Object.values(geometry).join()]
  destination.set(node, next)
  if (durationMs === 0 || before !== next) moveAttributes(node, geometry, before === undefined ? 0 : durationMs)
}

/** Sets x and y, not `transform`, with which the browser would handle each box separately in every animation frame. */
function moveBox(node: SVGGElement, { x, y, width, height }: Rect, durationMs: number): void {
  move(node.querySelector('rect') as Element, { x, y, width, height }, durationMs)
  move(node.querySelector('text') as Element, { x: x + width / 2, y: y + height / 2 }, durationMs)
  const [top, bottom] = [y + 1, y + height - 1]
  for (const [k, line] of node.querySelectorAll('line').entries())
    move(line, { x1: x + 1, x2: x + width - 1, y1: k ? top : bottom, y2: k ? bottom : top }, durationMs)
}

/** Id of the pattern that hatches boxes in a colour. `sceneId` is unique in the page. */
export function patternId(sceneId: string, color = ''): string {
  return `${sceneId}-${color.replaceAll(/\W/g, '')}`
}

const booleanAttribute = (isSet: boolean | undefined): string | null => (isSet ? '' : null)

function isButton({ ariaLabel, target }: Box): boolean {
  return ariaLabel !== undefined && target !== undefined
}

const opensMenu = ({ target }: Box): boolean => target?.kind === 'place'
const expands = ({ target }: Box): boolean => target?.kind === 'agent' || target?.kind === 'group'

/** Speech input needs the visible label in a button's name, even if that label is abbreviated. */
function accessibleName({ ariaLabel, label = '' }: Box): string | null {
  if (ariaLabel === undefined) return null
  return ariaLabel.includes(label) ? ariaLabel : `${ariaLabel}, ${label}`
}

function ariaRoleOf(box: Box): string | null {
  if (isButton(box)) return 'button'
  return box.ariaLabel === undefined ? null : 'img'
}

function drawBoxes(layer: Layer, boxes: readonly Box[], sceneId: string, durationMs: number): void {
  const existing = layer.selectChildren<SVGGElement, Box>()
  const previousBoxes = new Map(existing.data().map((box) => [box.key, box]))
  const all = existing
    .data(boxes, ({ key }) => key)
    .join((enter) => {
      const added = enter.append('g')
      added.append('rect')
      added.append('text').attr('aria-hidden', true)
      return added.each((box, i, nodes) => {
        // A new box may start at a box of the previous scene. A hatched box (an offer) grows from zero width.
        const initialRect = box.variant === 'hatched' ? { ...box, width: 0 } : box
        moveBox(nodes[i] as SVGGElement, previousBoxes.get(box.animatesFromKey ?? '') ?? initialRect, 0)
      })
    })
  const changed = all
    .filter(recordIfChanged)
    .attr('data-variant', ({ variant }) => variant)
    .attr('data-kind', ({ target }) => target?.kind ?? null)
    .attr('data-agent', ({ target }) => (target?.kind === 'agent' ? target.agent : null))
    // A task has a box in the bar of each resource. Only those that a screen reader names get this attribute.
    .attr('data-task', ({ target, ariaLabel }) => (target?.kind === 'task' && ariaLabel ? target.task : null))
    .attr('data-selected', ({ isSelected }) => booleanAttribute(isSelected))
    .attr('data-dimmed', ({ isDimmed }) => booleanAttribute(isDimmed))
    .attr('data-trouble', ({ isTrouble }) => booleanAttribute(isTrouble))
    .attr('data-overlay', ({ isOverlay, label }) => (isOverlay && label ? 'label' : booleanAttribute(isOverlay)))
    .attr('data-tip', ({ tip }) => tip ?? null)
    .attr('role', ariaRoleOf)
    .attr('aria-label', accessibleName)
    .attr('aria-pressed', (box) => (isButton(box) && !opensMenu(box) && !expands(box) ? box.isSelected === true : null))
    .attr('aria-expanded', (box) => (isButton(box) && expands(box) ? box.isSelected === true : null))
    .attr('aria-haspopup', (box) => (opensMenu(box) ? 'menu' : null))
    .style('--color', ({ color }) => color ?? null)
    .style('--color-fill', ({ color }) => (color ? fillOf(color) : null))
    .style('--color-label', ({ color, label }) => (color && label ? labelColorOn(color) : null))
  changed
    .select('rect')
    .attr('rx', ({ variant, height }) => Math.min(variant === 'card' || variant === 'area' ? 8 : 4, height / 4))
    .style('fill', ({ variant, color }) => (variant === 'hatched' ? `url(#${patternId(sceneId, color)})` : null))
  changed
    .selectAll('line')
    .data(({ variant }) => (variant === 'dead' ? ['rising', 'falling'] : []))
    .join((enter) => enter.insert('line', 'text'))
  changed.select('text').text(({ label }) => label ?? '')
  changed.each((box, i, nodes) => moveBox(nodes[i] as SVGGElement, box, durationMs))
  setTabStop(all)
}

/** Makes the picture one tab stop; the arrow keys move within it. */
function setTabStop(all: Selection<SVGGElement, Box, SVGGElement, unknown>): void {
  const buttons = all.filter(isButton).nodes()
  const tabStop = buttons.find((node) => node.tabIndex === 0) ?? buttons[0]
  const tabIndexOf = (button: SVGGElement | undefined): number => (button === tabStop ? 0 : -1)
  all.attr('tabindex', (box, i, nodes) => (isButton(box) ? tabIndexOf(nodes[i]) : null))
}

function drawLabels(layer: Layer, labels: readonly Label[], durationMs: number): void {
  layer
    .selectChildren<SVGTextElement, Label>()
    .data(labels, ({ key }) => key)
    .join('text')
    .filter(recordIfChanged)
    .text(({ text }) => text)
    .attr('x', ({ x }) => x)
    .attr('text-anchor', ({ anchor }) => anchor ?? null)
    .attr('data-tone', ({ tone }) => tone ?? null)
    .attr('data-small', ({ isSmall }) => booleanAttribute(isSmall))
    .style('fill', ({ color }) => color ?? null)
    .each(({ y }, i, nodes) => move(nodes[i] as Element, { y }, durationMs))
}

/** The badge of `widgets/RoleBadge.tsx`, in SVG. */
function drawAgentIcons(layer: Layer, labels: readonly Label[]): void {
  const { size, gap } = ICON_PX
  layer
    .selectChildren<SVGGElement, Label>()
    .data(
      labels.filter(({ icon }) => icon !== undefined),
      ({ key }) => key,
    )
    .join((enter) => {
      const added = enter.append('g')
      added.append('rect').attr('width', size).attr('height', size).attr('rx', 4)
      added
        .append('path')
        .attr('d', ROLE_ICONS.agent)
        .attr('transform', `translate(1.5 1.5) scale(${(size - 3) / 20})`)
      return added
    })
    .filter(recordIfChanged)
    .attr('data-icon', ({ icon }) => icon ?? null)
    .attr('transform', ({ x, y }) => `translate(${x - size - gap} ${y - size / 2})`)
}
