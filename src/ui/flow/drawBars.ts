/** Draws what lies behind Flow's rows: the tasks as bars on their hosts' CPUs, and the times in which a component is down. */
import type { TaskBar } from '#views/flow/bars.ts'
import { lookAt, type TaskLook } from '#views/flow/blocks.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepsUntil, IN_FLIGHT_MS, isRealEnd, workloadOwner } from '#facts/history/steps.ts'
import { select } from 'd3'
import { fillOf, trackOpacityOf } from '../theme/fills.ts'
import { type Lane, placeCpus, scaleFor } from './lanes.ts'
import {
  aboveView,
  barTop,
  belowView,
  drawnChangeOf,
  hasChanged,
  leftOf,
  markY,
  rowDuring,
  type Scene,
} from './scene.ts'

/** A shorter part of a bar is left to the next one. */
const MIN_PART_PX = 4

/** Where a record lies, or beyond the view if it has not been reached. */
function yOrOpen(scene: Scene, ordinal: number): number {
  const { sheet, known, nowY } = scene
  const y = ordinal <= known.ordinal ? markY(sheet, ordinal) : Infinity
  return y <= nowY ? y : belowView(scene)
}

function partsOf(scene: Scene, bar: TaskBar) {
  const { task, from, to } = bar
  const { run } = scene.sheet
  const changes = [...task.launch.service, ...task.steps, ...task.processChanges].map(({ ordinal }) => ordinal)
  // A process ends a moment before the master hears of it. That moment gets no part of its own.
  const isLasting = (ordinal: number): boolean => to === Infinity || run.timeOf(to) - run.timeOf(ordinal) > IN_FLIGHT_MS
  const later = changes.filter((ordinal) => ordinal > from && ordinal < to && isLasting(ordinal))
  const records = [from, ...later.sort((a, b) => a - b)]
  const top = barTop(scene.sheet, bar)
  const bottom = Math.max(top + MIN_PART_PX, yOrOpen(scene, to))
  const parts: { look: TaskLook; top: number; bottom: number }[] = []
  for (const record of records) {
    const look = lookAt(run, task, record)
    const isHealthy = look === 'serving' && record <= scene.known.ordinal
    const drawn = isHealthy ? drawnChangeOf(scene.sheet, task.id, record) : record
    const y = record === from ? top : Math.max(top, yOrOpen(scene, drawn))
    const last = parts.at(-1)
    if (last && (last.look === look || bottom - y < MIN_PART_PX || y > scene.nowY)) continue
    if (last) last.bottom = y
    if (last && y - last.top < MIN_PART_PX) Object.assign(last, { look, bottom })
    else parts.push({ look, top: y, bottom })
  }
  return parts
}

/** The path of a cross where a task has died or failed; empty if it has not. */
function crossOf(scene: Scene, { task, to }: TaskBar, x: number): string {
  const steps = stepsUntil(task.steps, Math.min(to, scene.known.ordinal))
  const end = steps.find(
    (step) => lookAt(scene.sheet.run, task, step.ordinal) === 'dead' || (isRealEnd(step) && !step.end.planned),
  )
  // The note of an action would cover it.
  if (!end || rowDuring(scene.sheet, end.ordinal)?.kind === 'action') return ''
  const y = markY(scene.sheet, end.ordinal)
  return y <= scene.nowY ? `M${x - 4} ${y - 4}l8 8m0 -8l-8 8` : ''
}

function drawBar(element: SVGGElement, bar: TaskBar, scene: Scene): void {
  const host = scene.lanes.byId.get(bar.task.agent) as Lane
  const color = scene.colorOf(workloadOwner(bar.task.workload))
  // The bars from before a host was made smaller must still fit its lane.
  const scale = scaleFor(host, Math.max(host.cpus, bar.hostCpus))
  const places = bar.ranges.map((range) => placeCpus(scene.lanes, scale, range))
  const parts = partsOf(scene, bar).filter(({ look, bottom }) => look !== 'ended' && bottom > scene.topY)
  // A part that began hours ago would have thousands of dashes.
  const rects = places.flatMap((place) =>
    parts.map((part) => ({ ...place, ...part, top: Math.max(part.top, aboveView(scene)) })),
  )
  const [{ x, width } = { x: 0, width: 0 }] = places
  const cross = crossOf(scene, bar, x + width / 2)
  const left = leftOf(scene, host)
  if (!hasChanged(element, [rects, cross, left, color])) return
  const group = select(element)
    .attr('transform', `translate(${left} 0)`)
    .style('color', color)
    .style('--fill', fillOf(color))
    .style('--opacity', trackOpacityOf(color))
  group
    .selectAll('rect')
    .data(rects)
    .join('rect')
    .attr('data-look', ({ look }) => look)
    .attr('x', (rect) => rect.x)
    .attr('width', (rect) => rect.width)
    .attr('y', ({ top }) => top)
    .attr('height', ({ top, bottom }) => bottom - top)
    .attr('rx', 3)
  group.selectAll('path').data([cross].filter(Boolean)).join('path').attr('d', String)
}

export function drawBars(layer: SVGGElement, scene: Scene): void {
  select(layer)
    .selectAll<SVGGElement, TaskBar>('g')
    .data(scene.bars, ({ task, from }) => `${task.id} ${from}`)
    .join('g')
    .each((bar, index, elements) => drawBar(elements[index] as SVGGElement, bar, scene))
}

/** `areHosts` chooses between the hosts and the other components, because only the hosts are clipped. */
export function drawOutages(layer: SVGGElement, scene: Scene, areHosts: boolean): void {
  const { sheet, lanes, known, nowY, topY } = scene
  const outages = historyOf(sheet.run).components.flatMap(({ id, steps, kind }) => {
    const lane = lanes.byId.get(id)
    if (!lane || (kind === 'agent') !== areHosts) return []
    return stepsUntil(steps, known.ordinal)
      .map((step, index) => ({ step, lane, next: steps[index + 1]?.ordinal ?? Infinity }))
      .filter(({ step }) => step.states.includes('down') || step.states.includes('cutOff'))
      .map(({ step, next }) => ({ lane, top: markY(sheet, step.ordinal), bottom: yOrOpen(scene, next) }))
  })
  select(layer)
    .selectAll('rect')
    .data(outages.filter(({ top, bottom }) => top <= nowY && bottom > topY))
    .join('rect')
    .attr('x', ({ lane }) => leftOf(scene, lane))
    .attr('width', ({ lane }) => lane.width)
    .attr('y', ({ top }) => top)
    .attr('height', ({ top, bottom }) => bottom - top)
}
