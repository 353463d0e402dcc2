/** Draws the dominant shares over time: step lines on axes of time and percent, each named at its end. */
import type { ShareHistory } from '#derive/drf/history.ts'
import { axisBottom, axisLeft, curveStepAfter, line, max, min, scaleLinear, select } from 'd3'
import { frameworkName } from '../../../widgets/names.ts'
import type { OwnerColor } from '../../../widgets/useOwnerColor.ts'
import { textWidth, truncate } from '../cluster/text.ts'
import { type DrfWords, percent } from './drfText.ts'

export const CHART_HEIGHT = 140
const MARGIN = { top: 8, bottom: 22, left: 42 }
const MAX_NAME = 96
const LABEL_HEIGHT = 14

export interface ShareChartView {
  readonly lines: readonly ShareHistory[]
  readonly nowMs: number
  readonly width: number
  readonly words: DrfWords
  readonly color: OwnerColor
}

export function shareNow({ steps }: ShareHistory): number {
  return steps.at(-1)?.[1] ?? 0
}

/** Moves labels apart so that none overlaps, and none leaves the plot at its bottom. */
function spread(wanted: readonly number[], bottom: number): number[] {
  const order = [...wanted.keys()].sort((a, b) => (wanted[b] as number) - (wanted[a] as number))
  const placed = [...wanted]
  let limit = bottom
  for (const [n, index] of order.entries()) {
    const highest = MARGIN.top + (order.length - 1 - n) * LABEL_HEIGHT
    limit = Math.min(limit, Math.max(highest, wanted[index] as number))
    placed[index] = limit
    limit -= LABEL_HEIGHT
  }
  return placed
}

export function drawShares(svg: SVGSVGElement, { lines, nowMs, width, words, color }: ShareChartView): void {
  const names = lines.map(({ framework }) => truncate(frameworkName(framework), MAX_NAME))
  const right = width - (max(names, textWidth) ?? 0) - 8
  const bottom = CHART_HEIGHT - MARGIN.bottom
  const fromMs = min(lines, ({ steps }) => steps[0]?.[0]) ?? 0
  const x = scaleLinear([fromMs / 1000, Math.max(nowMs, fromMs + 2000) / 1000], [MARGIN.left, right]).nice(3)
  const highest = max(lines, ({ steps }) => max(steps, ([, share]) => share)) ?? 0
  const top = [0.02, 0.1, 0.2].find((end) => highest > 0 && highest <= end / 2) ?? 1
  const y = scaleLinear([0, top], [bottom, MARGIN.top])
  const chart = select(svg)
  const times = axisBottom<number>(x)
    .ticks(3)
    .tickSize(4)
    .tickFormat((s) => words.t('unit.s', { n: words.number(s, 1) }))
  const shares = axisLeft<number>(y)
    .tickValues([0, top / 2, top])
    .tickSize(MARGIN.left - right)
    .tickPadding(6)
  chart.select<SVGGElement>('[data-axis=time]').attr('transform', `translate(0,${bottom})`).call(times)
  chart
    .select<SVGGElement>('[data-axis=share]')
    .attr('transform', `translate(${MARGIN.left},0)`)
    .call(shares.tickFormat((share) => percent(words, share)))
  const path = line<readonly [number, number]>(
    ([at]) => x(at / 1000),
    ([, share]) => y(share),
  ).curve(curveStepAfter)
  const labelYs = spread(
    lines.map((one) => y(shareNow(one))),
    bottom - 4,
  )
  const drawn = chart
    .select('[data-lines]')
    .selectChildren<SVGGElement, ShareHistory>()
    .data(lines, ({ role, framework }) => `${role} ${framework}`)
    .join((enter) =>
      enter
        .append('g')
        .call((g) => g.append('path'))
        .call((g) => g.append('text')),
    )
    .style('color', ({ framework }) => color({ framework, app: null }))
  drawn.select('path').attr('d', (one) => path([...one.steps, [nowMs, shareNow(one)]]))
  drawn
    .select('text')
    .text((_, n) => names[n] ?? '')
    .attr('x', x(nowMs / 1000) + 6)
    .attr('y', (_, n) => labelYs[n] ?? 0)
}
