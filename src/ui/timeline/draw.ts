/**
 * Turns the rows of the timeline, a Gantt chart of the run, into SVG. `derive/timeline/scene.ts` has laid out each row
 * as a `RowScene`: `boxes` place its bars (periods), `glyphs` its marks (instants), and `curves` are DRF shares.
 *
 *     ▾ name     note │ ▒▒████ label ████ ✕
 *          x < 0      0      the plot
 *
 * An element's `variant` selects its style in `picture.module.css`. The variant `plate` is an opaque background.
 */
import { clamp } from '#base/clamp.ts'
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
/** In a bar that is partly filled, both parts keep a visible height. */
const MIN_PART_PX = { filled: 2, empty: 3 }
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
/** These need a plate, or the grid would show through them. */
const TRANSLUCENT: ReadonlySet<BarVariant> = new Set(['starting', 'unnoticed'])
/** These have the full colour of their app, shaded by the task's version. */
const SHADED: ReadonlySet<BarVariant> = new Set(['serving', 'unconfirmed'])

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

interface StyledText extends Pick<Label, 'x' | 'y' | 'text'> {
  readonly variant: string
  readonly color?: string
}

interface StyledPath {
  readonly path: string
  readonly variant: string
  readonly at?: readonly [number, number]
  readonly color?: string
}

/** True for a row that sums up others, such as an app above its instances. */
export const isExpandable = (row: TrackRow): boolean => row.isOpen !== undefined

export const layer = (name: string, children: readonly SvgNode[]) => svgNode('g', { 'data-layer': name }, children)

/** Draws all rows, and a frame around each of `targetAreas`, which the current lesson points to (its subject). */
export function drawRows(group: Element, drawing: Drawing, targetAreas: readonly Area[]): void {
  const rowNodes = drawing.scenes.map((scene) => rowNode(scene, drawing))
  const frames = targetAreas.map((area) =>
    svgNode('rect', { ...area, rx: 2, 'data-subject': '', 'data-variant': 'subject', 'data-timeline-subject': '' }),
  )
  renderSvgNodes(group, [layer('tracks', rowNodes), layer('subject', frames)])
}

function rowNode(scene: RowScene, drawing: Drawing): SvgNode {
  const { row, top, curves, labels } = scene
  const { color, namesWidth, axis } = drawing
  // When two runs are compared, the rows of each begin with a `side` row, which gets a dividing line above it.
  const lines = [
    ...(row.kind === 'side' ? [{ path: `M${-namesWidth},${top + 0.5}H${axis.width}`, variant: 'grid' }] : []),
    ...curves.map(({ path, owner }) => ({ path, variant: 'share', color: color(owner) })),
  ]
  // A label has the colour of its owner (an app or framework), or else one that is legible on its background.
  const texts = labels.map(({ owner, ...label }) =>
    owner ? { ...label, variant: 'owned', color: color(owner) } : { ...label, variant: label.background },
  )
  const rowAttributes = {
    key: `${row.branchId} ${row.key}`,
    'data-kind': row.kind,
    ...(row.track && { 'data-track': row.track }),
  }
  return svgNode('g', { ...rowAttributes, color: color(row.owner) }, [
    layer('lines', lines.map(pathNode)),
    layer('bars', rowRectangles(scene, drawing).map(rectNode)),
    layer('marks', symbolPaths(scene, drawing).map(pathNode)),
    layer('texts', [...nameColumnTexts(scene, drawing), ...texts].map(textNode)),
  ])
}

export function rectNode({ variant, x, y, width, height, radius = 2, fill }: StyledRect): SvgNode {
  return svgNode('rect', { 'data-variant': variant, x, y, width, height, rx: radius, ...(fill && { fill }) })
}

export function textNode({ variant, x, y, color, text }: StyledText): SvgNode {
  return svgNode('text', { 'data-variant': variant, x, y, ...(color && { color }) }, text)
}

export function pathNode({ variant, path, at, color }: StyledPath): SvgNode {
  const transform = at && { transform: `translate(${at.join(',')})` }
  return svgNode('path', { 'data-variant': variant, d: path, ...transform, ...(color && { color }) })
}

/** A bar's rectangles, back to front. `level` fills it from below: 2/3 if two of three instances are serving. */
export function barRectangles(
  area: Area,
  bar: { variant: BarVariant; level?: number; task?: Pick<Task, 'version'> },
  patternIdPrefix: string,
): StyledRect[] {
  const { variant, level = 0, task } = bar
  const shade = SHADED.has(variant) ? ((task?.version ?? 1) - 1) % VERSION_SHADES : 0
  const servingPx = clamp(level * area.height, MIN_PART_PX.filled, area.height - MIN_PART_PX.empty)
  const rects: StyledRect[] = [{ ...area, variant }]
  if (TRANSLUCENT.has(variant)) rects.unshift({ ...area, variant: 'plate' })
  if (shade > 0) rects.push({ ...area, variant: `shade${shade}` })
  if (PATTERNED.has(variant)) rects.push({ ...area, variant: 'pattern', fill: `url(#${patternIdPrefix}${variant})` })
  if (level > 0) rects.push({ ...area, variant: 'serving', y: area.y + area.height - servingPx, height: servingPx })
  return rects
}

function rowRectangles({ row, boxes, labels }: RowScene, { patternIdPrefix, selectedTask }: Drawing): StyledRect[] {
  // An app's bars touch where its number of instances changes. Round corners would look like a gap in its service.
  const radius = isExpandable(row) ? 0 : 2
  const bars = boxes.flatMap(({ bar, ...area }) => barRectangles(area, bar, patternIdPrefix))
  const plates = labels.flatMap((label) => plateBehind(label, boxes[0]?.height ?? 0) ?? [])
  const outlines = boxes
    .filter(({ bar }) => bar.task?.id === selectedTask)
    .map((box) => ({ ...box, variant: 'selected' }))
  return [...bars.map((bar) => ({ ...bar, radius })), ...plates, ...outlines]
}

/** Covers the pattern behind a label, so that the label is legible. Null if there is no pattern. */
function plateBehind({ x, y, width, background }: Label, barHeight: number): StyledRect | null {
  const span = { x: x - PLATE_PX.padding, width: width + 2 * PLATE_PX.padding }
  const cover = (variant: string, height: number) => ({ ...span, y: y - height / 2, height, variant })
  // Dots above and below a text would blur it, so they are covered at full height, in the bar's own colour.
  if (background === 'dots') return cover('serving', barHeight)
  return background === 'pattern' ? cover('plate', PLATE_PX.height) : null
}

/** Margin at both sides of the column of names, which is narrow on a phone. */
function nameMargin({ namesWidth }: Drawing): number {
  const isNarrow = namesWidth < 100
  return isNarrow ? 6 : 16
}

/** Where the row's name begins. */
function namePosition({ row, top, height }: RowScene, drawing: Drawing): readonly [number, number] {
  const indent = isExpandable(row) ? CHEVRON_PX.width : 0
  return [nameMargin(drawing) + indent - drawing.namesWidth, top + height / 2]
}

/** The row's name. A bold name is followed by the longest note that fits, such as "6 killed: health check". */
function nameColumnTexts(scene: RowScene, drawing: Drawing): readonly StyledText[] {
  const { row } = scene
  const [x, y] = namePosition(scene, drawing)
  const right = -nameMargin(drawing)
  // An instance's name is styled like a note, which is right-aligned.
  if (row.kind === 'instance') return [{ x: right, y, text: truncate(row.name, right - x), variant: 'note' }]
  if (row.kind === 'actions' || row.kind === 'shares')
    return [{ x, y, text: truncate(row.name, right - x), variant: 'heading' }]
  const name = truncate(row.name, (right - x) / BOLD_SCALE)
  const freePx = right - x - BOLD_SCALE * textWidth(name) - NOTE_GAP_PX
  const note = row.content().notes?.find((text) => textWidth(text) <= freePx)
  return [{ x, y, text: name, variant: 'name' }, ...(note ? [{ x: right, y, text: note, variant: 'note' }] : [])]
}

function symbolPaths(scene: RowScene, drawing: Drawing): readonly StyledPath[] {
  const { row, glyphs } = scene
  const [x, y] = namePosition(scene, drawing)
  const marks = glyphs.map(({ mark: { variant }, ...area }): StyledPath => {
    return { path: SYMBOLS[variant], variant, at: [area.x + area.width / 2, area.y + area.height / 2] }
  })
  if (!isExpandable(row)) return marks
  const path = SYMBOLS[row.isOpen ? 'open' : 'closed']
  return [{ path, variant: 'chevron', at: [x - CHEVRON_PX.centreToName, y] }, ...marks]
}
