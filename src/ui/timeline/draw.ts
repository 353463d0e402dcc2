/**
 * Turns the rows of the timeline, a Gantt chart of the run, into SVG. `views/timeline/scene.ts` has laid out each row
 * as a `RowScene`: `boxes` place its bars (periods), `glyphs` its marks (instants), and `curves` are DRF shares.
 *
 *     the row's head (HTML) │ ▒▒████ label ████ ✕
 *             x < 0         0      the plot
 *
 * An element's `variant` selects its style in `picture.module.css`. The variant `plate` is an opaque background.
 */
import { clamp } from '#base/clamp.ts'
import type { Task } from '#facts/history/types.ts'
import { type Area, type RowScene, type SceneContext } from '#views/timeline/scene.ts'
import { type Label, latestFaultOf } from '#views/timeline/sceneLabels.ts'
import type { BarVariant, MarkVariant } from '#views/timeline/types.ts'
import { renderSvgNodes, type SvgNode, svgNode } from '../diagram/nodes.ts'
import type { OwnerColor } from '../widgets/useOwnerColor.ts'
import { fillOf, trackOpacityOf } from '../theme/fills.ts'

const POLE_PX = { aboveMiddle: 6, height: 20 }
const PLATE_PX = { height: 15, padding: 3 }
/** In a bar that is partly filled, both parts keep a visible height. */
const MIN_PART_PX = { filled: 2, empty: 3 }
const MIN_DASHED_PX = 6
/** Successive versions of an app cycle through this many shades. */
const VERSION_SHADES = 3

/** SVG paths, centred on the origin. */
export const SYMBOLS: Readonly<Record<MarkVariant, string>> = {
  finished: 'M-3.5,0a3.5,3.5 0 1 0 7,0a3.5,3.5 0 1 0-7,0z',
  stopped: 'M-3.5,-3.5h7v7h-7z',
  failed: 'M-5,-3.2l1.8,-1.8l3.2,3.2l3.2,-3.2l1.8,1.8l-3.2,3.2l3.2,3.2l-1.8,1.8l-3.2,-3.2l-3.2,3.2l-1.8,-1.8l3.2,-3.2z',
  action: 'M0,-4.5l4.5,4.5l-4.5,4.5l-4.5,-4.5z',
  fault: 'M0,-5.5l5.5,5.5l-5.5,5.5l-5.5,-5.5z',
  marker: 'M-1,7v-14h9l-2.5,3.5l2.5,3.5h-7.5v7z',
}

/** These have an outline, which adjacent bars share. */
const OUTLINED: readonly BarVariant[] = ['starting', 'missing']
/** These have the colour of their app, shaded by the task's version. */
const SHADED: ReadonlySet<BarVariant> = new Set(['serving', 'unconfirmed'])

/** A rectangle, and how it is painted. */
export interface StyledRect extends Area {
  readonly variant: string
  readonly fill?: string
  readonly radius?: number
}

export interface Drawing extends SceneContext {
  readonly scenes: readonly RowScene[]
  /** Width of the column of heads. */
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

export const layer = (name: string, children: readonly SvgNode[]) => svgNode('g', { 'data-layer': name }, children)

/** Draws all rows, and a frame around each of `targetAreas`, which the current lesson points to (its subject). */
export function drawRows(group: Element, drawing: Drawing, targetAreas: readonly Area[]): void {
  const rowNodes = drawing.scenes.map((scene) => rowNode(scene, drawing))
  const frames = targetAreas.map((area) =>
    svgNode('rect', { ...area, rx: 2, 'data-subject': '', 'data-variant': 'subject', 'data-timeline-subject': '' }),
  )
  renderSvgNodes(group, [layer('tracks', rowNodes), layer('subject', frames)])
}

/** Ties the label of an action to its mark. */
function polePath({ poleX, y, background }: Label): StyledPath[] {
  const variant = background === 'trouble' ? 'faultPole' : 'pole'
  return poleX === undefined ? [] : [{ path: `M${poleX},${y - POLE_PX.aboveMiddle}v${POLE_PX.height}`, variant }]
}

function rowNode(scene: RowScene, drawing: Drawing): SvgNode {
  const { row, top, height, curves, labels } = scene
  const { color, namesWidth, axis } = drawing
  // When two runs are compared, the rows of each begin with a `side` row, which gets a dividing line above it.
  const lines = [
    ...(row.kind === 'side' ? [{ path: `M${-namesWidth},${top + 0.5}H${axis.width}`, variant: 'grid' }] : []),
    ...labels.flatMap(polePath),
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
  const tone = color(row.owner)
  const paint = { color: tone, fill: fillOf(tone), style: `--row-opacity: ${trackOpacityOf(tone)}` }
  return svgNode('g', { ...rowAttributes, ...paint }, [
    // Gives the row its whole size, by which a position finds it.
    svgNode('rect', { y: top, width: axis.width, height, fill: 'none' }),
    layer('lines', lines.map(pathNode)),
    layer('bars', rowRectangles(scene, drawing).map(rectNode)),
    layer('marks', symbolPaths(scene).map(pathNode)),
    layer('texts', texts.map(textNode)),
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

/** Fills are translucent, so each covers what is behind it first. */
const onPlate = (area: Area, variant: string): StyledRect[] => [
  { ...area, variant: 'plate' },
  { ...area, variant },
]

/** One outline for each stretch of waiting or of trouble, however often its count changes. */
export function outlinesOf(
  boxes: readonly (Area & { readonly bar: { readonly variant: BarVariant } })[],
): StyledRect[] {
  return OUTLINED.flatMap((variant) => {
    const outlines: StyledRect[] = []
    for (const { x, y, width, height } of boxes
      .filter(({ bar }) => bar.variant === variant)
      .sort((a, b) => a.x - b.x)) {
      const last = outlines.at(-1)
      if (last && x <= last.x + last.width + 1)
        outlines[outlines.length - 1] = { ...last, width: Math.max(last.width, x + width - last.x) }
      else outlines.push({ x, y: y + 0.5, width, height: height - 1, variant: `${variant}Outline` })
    }
    // Every launch waits briefly, and dashes around so few pixels would only be noise.
    const isPastSliver = ({ x, width }: Area): boolean =>
      width < MIN_DASHED_PX && boxes.some((box) => box.x > x && box.bar.variant !== variant)
    return variant === 'starting' ? outlines.filter((outline) => !isPastSliver(outline)) : outlines
  })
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
  const rects = onPlate(area, variant)
  if (shade > 0) rects.push({ ...area, variant: `shade${shade}` })
  if (variant === 'unconfirmed') rects.push({ ...area, variant: 'pattern', fill: `url(#${patternIdPrefix}dots)` })
  if (level > 0) rects.push(...onPlate({ ...area, y: area.y + area.height - servingPx, height: servingPx }, 'serving'))
  return rects
}

function rowRectangles({ row, boxes, labels }: RowScene, { patternIdPrefix, selectedTask }: Drawing): StyledRect[] {
  // An app's bars touch where its number of instances changes. Round corners would look like a gap in its service.
  const radius = row.kind === 'workload' || row.kind === 'rest' ? 0 : 2
  const bars = boxes.flatMap(({ bar, ...area }) => barRectangles(area, bar, patternIdPrefix))
  const plates = labels.flatMap((label) => plateBehind(label, boxes[0]?.height ?? 0))
  const outlines = boxes
    .filter(({ bar }) => bar.task?.id === selectedTask)
    .map((box) => ({ ...box, variant: 'selected' }))
  return [...bars.map((bar) => ({ ...bar, radius })), ...plates, ...outlinesOf(boxes), ...outlines]
}

/** Covers the pattern behind a label, so that the label is legible. */
function plateBehind({ x, y, width, background }: Label, barHeight: number): StyledRect[] {
  const span = { x: x - PLATE_PX.padding, width: width + 2 * PLATE_PX.padding }
  const cover = (variant: string, height: number) => ({ ...span, y: y - height / 2, height, variant, radius: 0 })
  // Dots above and below a text would blur it, so they are covered at full height, in the bar's own colour.
  if (background === 'dots') return [cover('plate', barHeight), cover('serving', barHeight)]
  return background === 'busy' ? [cover('plate', PLATE_PX.height)] : []
}

function symbolPaths({ glyphs }: RowScene): readonly StyledPath[] {
  const latestFault = latestFaultOf(glyphs)
  return glyphs.map(({ mark: { variant }, x, y, width, height }) => ({
    path: SYMBOLS[variant],
    variant: variant === 'fault' && x !== latestFault?.x ? 'earlierFault' : variant,
    at: [x + width / 2, y + height / 2],
  }))
}
