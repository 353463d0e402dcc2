/**
 * Draws the rows of the timeline, a Gantt chart of the run, at the positions from `derive/timeline/scene.ts`. An
 * element's `variant` selects its style in `picture.module.css`; a plate is an opaque background. x is 0 at the left
 * edge of the plot, so the column of row names has negative positions.
 */
import type { Task } from '#derive/history/types.ts'
import { type Area, type RowScene, type SceneContext } from '#derive/timeline/scene.ts'
import type { Label } from '#derive/timeline/sceneLabels.ts'
import type { BarVariant, MarkVariant, TrackRow } from '#derive/timeline/types.ts'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import { renderSvgNodes, type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { OwnerColor } from '../widgets/useOwnerColor.ts'

const CHEVRON_PX = { width: 14, centreToName: 10 }
const PLATE_PX = { height: 15, padding: 3 }
const NOTE_GAP_PX = 8
/** Successive versions of an app cycle through this many shades. */
const VERSION_SHADES = 3
/** Bold text is this much wider than `textWidth` measures. */
const BOLD_SCALE = 1.1

/** SVG paths, centred on the origin. */
export const SYMBOLS: Readonly<Record<MarkVariant | 'open' | 'closed', string>> = {
  finished: 'M-3.5,0a3.5,3.5 0 1 0 7,0a3.5,3.5 0 1 0-7,0z',
  stopped: 'M-3.5,-3.5h7v7h-7z',
  failed: 'M-5,-3.2l1.8,-1.8l3.2,3.2l3.2,-3.2l1.8,1.8l-3.2,3.2l3.2,3.2l-1.8,1.8l-3.2,-3.2l-3.2,3.2l-1.8,-1.8l3.2,-3.2z',
  action: 'M0,-5.5l5.5,5.5l-5.5,5.5l-5.5,-5.5z',
  marker: 'M-1,7v-14h9l-2.5,3.5l2.5,3.5h-7.5v7z',
  open: 'M-4,-2h8l-4,5z',
  closed: 'M-2,-4v8l5,-4z',
}

/** Bar variants that have a pattern over their colour (`Patterns` in `Picture.tsx`). */
const PATTERNED: ReadonlySet<BarVariant> = new Set(['missing', 'unhealthy', 'unconfirmed'])

/** A rectangle, and how it is painted. */
export interface StyledRect extends Area {
  readonly variant: string
  readonly fill?: string
  readonly radius?: number
}

export interface Drawing extends SceneContext {
  readonly scenes: readonly RowScene[]
  /** Width of the column of row names. */
  readonly namesWidth: number
  readonly patternIdPrefix: string
  readonly color: OwnerColor
  readonly selectedTask: string | null
}

interface Text extends Pick<Label, 'x' | 'y' | 'text'> {
  readonly variant: string
  readonly color?: string
}

interface Shape {
  readonly path: string
  readonly variant: string
  readonly at?: readonly [number, number]
  readonly color?: string
}

export const isExpandable = (row: TrackRow): boolean => row.isOpen !== undefined

export const layer = (name: string, children: readonly SvgNode[]) => svgNode('g', { 'data-layer': name }, children)

/** `targetAreas`: what a lesson points at. */
export function drawRows(group: Element, drawing: Drawing, targetAreas: readonly Area[]): void {
  const tracks = drawing.scenes.map((scene) => rowNode(scene, drawing))
  const frames = targetAreas.map((area) =>
    svgNode('rect', { ...area, rx: 2, 'data-subject': '', 'data-variant': 'subject', 'data-timeline-subject': '' }),
  )
  renderSvgNodes(group, [layer('tracks', tracks), layer('subject', frames)])
}

function rowNode(scene: RowScene, drawing: Drawing): SvgNode {
  const { row, top, curves, labels } = scene
  const { color, namesWidth, axis } = drawing
  // A `side` row starts a run of a comparison, and gets a rule above it. Curves are DRF shares.
  const lines = [
    ...(row.kind === 'side' ? [{ path: `M${-namesWidth},${top + 0.5}H${axis.width}`, variant: 'grid' }] : []),
    ...curves.map(({ path, owner }) => ({ path, variant: 'share', color: color(owner) })),
  ]
  const texts = labels.map(({ owner, ...label }) =>
    owner ? { ...label, variant: 'owned', color: color(owner) } : { ...label, variant: label.background },
  )
  const ids = {
    key: `${row.branchId} ${row.key}`,
    'data-kind': row.kind,
    ...(row.track && { 'data-track': row.track }),
  }
  return svgNode('g', { ...ids, color: color(row.owner) }, [
    layer('lines', lines.map(pathNode)),
    layer('bars', rowRectangles(scene, drawing).map(rectNode)),
    layer('marks', symbolShapes(scene, drawing).map(pathNode)),
    layer('texts', [...nameTexts(scene, drawing), ...texts].map(textNode)),
  ])
}

export function rectNode({ variant, x, y, width, height, radius = 2, fill }: StyledRect): SvgNode {
  return svgNode('rect', { 'data-variant': variant, x, y, width, height, rx: radius, ...(fill && { fill }) })
}

export function textNode({ variant, x, y, color, text }: Text): SvgNode {
  return svgNode('text', { 'data-variant': variant, x, y, ...(color && { color }) }, text)
}

export function pathNode({ variant, path, at, color }: Shape): SvgNode {
  const transform = at && { transform: `translate(${at.join(',')})` }
  return svgNode('path', { 'data-variant': variant, d: path, ...transform, ...(color && { color }) })
}

/** A bar's layers: its colour, then its version's shade or its pattern, then the fraction that serves (`level`). */
export function barRectangles(
  area: Area,
  bar: { variant: BarVariant; level?: number; task?: Pick<Task, 'version'> },
  patternIdPrefix: string,
): StyledRect[] {
  const { variant, level = 0, task } = bar
  const shade = variant === 'serving' || variant === 'unconfirmed' ? ((task?.version ?? 1) - 1) % VERSION_SHADES : 0
  const servingPx = Math.max(2, Math.min(area.height - 3, level * area.height))
  const layers: StyledRect[] = [{ ...area, variant }]
  if (variant === 'starting' || variant === 'unnoticed') layers.unshift({ ...area, variant: 'plate' })
  if (shade > 0) layers.push({ ...area, variant: `shade${shade}` })
  if (PATTERNED.has(variant)) layers.push({ ...area, variant: 'pattern', fill: `url(#${patternIdPrefix}${variant})` })
  if (level > 0) layers.push({ ...area, variant: 'serving', y: area.y + area.height - servingPx, height: servingPx })
  return layers
}

function rowRectangles({ row, boxes, labels }: RowScene, { patternIdPrefix, selectedTask }: Drawing): StyledRect[] {
  // An app's bars touch where its number of instances changes. Round corners would look like a gap in its service.
  const radius = isExpandable(row) ? 0 : 2
  const bars = boxes.flatMap(({ bar, ...area }) => barRectangles(area, bar, patternIdPrefix))
  const labelsOnPatterns = labels.filter(({ background }) => background === 'pattern' || background === 'dots')
  const plates = labelsOnPatterns.map(({ x, y, width, background }) => {
    // On a dotted bar the plate has the bar's own colour and height: dots above and below a text would blur it.
    const [variant, height] = background === 'dots' ? ['serving', boxes[0]?.height ?? 0] : ['plate', PLATE_PX.height]
    return { x: x - PLATE_PX.padding, y: y - height / 2, width: width + 2 * PLATE_PX.padding, height, variant }
  })
  const outlines = boxes
    .filter(({ bar }) => bar.task?.id === selectedTask)
    .map((box) => ({ ...box, variant: 'selected' }))
  return [...bars.map((bar) => ({ ...bar, radius })), ...plates, ...outlines]
}

/** Margin at both sides of the column of names, which is narrow on a phone. */
function nameMargin({ namesWidth }: Drawing): number {
  return namesWidth < 100 ? 6 : 16
}

/** Where the row's name begins. */
function namePosition({ row, top, height }: RowScene, drawing: Drawing): readonly [number, number] {
  const indent = isExpandable(row) ? CHEVRON_PX.width : 0
  return [nameMargin(drawing) + indent - drawing.namesWidth, top + height / 2]
}

function nameTexts(scene: RowScene, drawing: Drawing): readonly Text[] {
  const { row } = scene
  const [x, y] = namePosition(scene, drawing)
  const right = -nameMargin(drawing)
  if (row.kind === 'instance') return [{ x: right, y, text: truncate(row.name, right - x), variant: 'note' }]
  if (row.kind === 'actions' || row.kind === 'shares')
    return [{ x, y, text: truncate(row.name, right - x), variant: 'heading' }]
  const name = truncate(row.name, (right - x) / BOLD_SCALE)
  const freePx = right - x - BOLD_SCALE * textWidth(name) - NOTE_GAP_PX
  const note = row.content().notes?.find((text) => textWidth(text) <= freePx)
  return [{ x, y, text: name, variant: 'name' }, ...(note ? [{ x: right, y, text: note, variant: 'note' }] : [])]
}

function symbolShapes(scene: RowScene, drawing: Drawing): readonly Shape[] {
  const { row, glyphs } = scene
  const [x, y] = namePosition(scene, drawing)
  const marks = glyphs.map(({ mark: { variant }, ...area }): Shape => {
    return { path: SYMBOLS[variant], variant, at: [area.x + area.width / 2, area.y + area.height / 2] }
  })
  if (!isExpandable(row)) return marks
  const path = SYMBOLS[row.isOpen ? 'open' : 'closed']
  return [{ path, variant: 'chevron', at: [x - CHEVRON_PX.centreToName, y] }, ...marks]
}
