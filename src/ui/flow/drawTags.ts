/** Draws the tags of a row: on each host an opaque card with its offer, the scheduler's verdict, or a download. */
import { clamp } from '#base/clamp.ts'
import { hasTags } from '#derive/flow/sheet.ts'
import { tasksOfRow, verdictText } from '#derive/flow/texts.ts'
import type { FlowRow, Verdict } from '#derive/flow/types.ts'
import { parseAmounts, sumAmounts } from '#derive/cluster/amounts.ts'
import { spanOfDownload } from '#derive/history/downloads.ts'
import { historyOf } from '#derive/history/history.ts'
import { Phrases } from '#derive/text/phrases.ts'
import { group, select } from 'd3'
import { wrap } from '../diagram/wrap.ts'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import type { Lane } from './lanes.ts'
import { arrowY, leftOf, type Scene } from './scene.ts'

interface Tag {
  readonly host: string
  readonly look: 'offer' | 'accepted' | 'refused' | 'unneeded' | 'download'
  /** The first of several lines is the heading. A minor offer has no text. */
  readonly lines: readonly string[]
  /** Of a download, from 0 to 1. */
  readonly progress?: number
}

/** A narrower host gets a short reason, on two lines. */
const MIN_FULL_PX = 82
const LINE_PX = 14
const PADDING_PX = 3
const SIDE_PADDING_PX = 2
/** Three lines move closer together, so that they fit their row. */
const TIGHT = { linePx: 13, paddingPx: 1 }
const MAX_HATCHED_PX = 28
const MINOR_OFFER = { width: 22, height: 8 }

function offerTags({ offers, isMinor }: FlowRow, { words }: Scene, width: number): readonly Tag[] {
  const phrases = new Phrases(words)
  return [...group(offers, ({ agent }) => agent)].map(([host, own]) => {
    const { cpus, mem } = sumAmounts(own.map(({ resources }) => parseAmounts(resources)))
    const full = words.series([phrases.amount('cpus', cpus), phrases.amount('mem', mem)])
    const text = textWidth(full) <= width ? full : words.with('flow').t('tag.cpus', { count: cpus })
    return { host, look: 'offer', lines: isMinor ? [] : [text] }
  })
}

function verdictTag(row: FlowRow, verdict: Verdict, { sheet, words }: Scene, width: number): Tag {
  const isShort = width < MIN_FULL_PX
  const { subject, reason } = verdictText(sheet.run, words, row, verdict, isShort)
  const look = verdict.isAccepted ? 'accepted' : subject ? 'refused' : 'unneeded'
  const fitting = textWidth(reason) <= width ? reason : verdictText(sheet.run, words, row, verdict, true).reason
  if (!subject) return { host: verdict.agent, look, lines: [fitting] }
  const [first = '', ...rest] = isShort ? wrap(reason, width, textWidth) : [fitting]
  const heading = `${verdict.isAccepted ? '✓' : '✕'} ${subject}`
  return { host: verdict.agent, look, lines: [heading, first.trim(), rest.join('').trim()].filter(Boolean) }
}

function downloadTags(row: FlowRow, { sheet, words, known }: Scene, width: number): readonly Tag[] {
  const { t } = words.with('flow')
  const history = historyOf(sheet.run)
  const tasksByHost = group(tasksOfRow(sheet.run, row), ({ agent }) => agent)
  return [...tasksByHost].flatMap(([host, [task]]) => {
    const wait = task && history.downloadWaitsOf(task).find(({ start }) => row.records.includes(start.ordinal))
    if (!wait) return []
    const { kind, dueMs } = wait.download
    const { fromMs, toMs } = spanOfDownload(wait.download, known)
    const progress = clamp((toMs - fromMs) / Math.max(1, dueMs - fromMs), 0, 1)
    const percent = new Phrases(words).percent(progress)
    const full = t('tag.progress', { doing: t(`tag.${kind}`), percent })
    const doing = textWidth(full) <= width ? full : percent
    return {
      host,
      look: 'download',
      lines: [(kind === 'pull' && task.image) || task.app || task.id, doing],
      progress,
    } as const
  })
}

function tagsOf(row: FlowRow, scene: Scene, width: number): readonly Tag[] {
  if (row.kind === 'offer') return offerTags(row, scene, width)
  if (!hasTags(row)) return []
  if (row.kind === 'pull' || row.kind === 'fetch') return downloadTags(row, scene, width)
  const newest = new Map(row.verdicts.map((verdict) => [verdict.agent, verdict]))
  return [...newest.values()].map((verdict) => verdictTag(row, verdict, scene, width))
}

/** Diagonal lines in a box whose left edge is at 0 and whose middle is at y = 0. */
function hatching(width: number, height: number): string {
  let path = ''
  for (let x = 1; x + height / 2 < width; x += 5) path += `M${x} ${height / 2}l${height / 2} ${-height}`
  return path
}

function drawTag(element: SVGGElement, { host, look, lines, progress }: Tag, row: FlowRow, scene: Scene): void {
  const lane = scene.lanes.byId.get(host) as Lane
  const hasText = lines.length > 0
  const width = hasText ? lane.width : MINOR_OFFER.width
  const { linePx, paddingPx } = lines.length > 2 ? TIGHT : { linePx: LINE_PX, paddingPx: PADDING_PX }
  const height = hasText ? lines.length * linePx + 2 * paddingPx : MINOR_OFFER.height
  const y = hasText ? row.height / 2 + 1 : arrowY(row) - row.top - 2
  const tag = select(element)
    .attr('data-tag', look)
    .attr('transform', `translate(${leftOf(scene, lane) + (lane.width - width) / 2} ${y})`)
  tag.selectChildren().remove()
  tag
    .append('rect')
    .attr('y', -height / 2)
    .attr('width', width)
    .attr('height', height)
    .attr('rx', hasText ? 6 : 2)
  const besideTextPx = scene.lanes.isNarrow ? 0 : clamp((width - textWidth(lines[0] ?? '')) / 2, 0, MAX_HATCHED_PX)
  const hatchedPx = hasText ? besideTextPx : width
  if (look === 'offer') tag.append('path').attr('d', hatching(hatchedPx, height - 2))
  if (progress)
    tag
      .append('line')
      .attr('x1', 5)
      .attr('x2', 5 + progress * (width - 10))
      .attr('transform', `translate(0 ${height / 2})`)
  for (const [index, line] of lines.entries())
    tag
      .append('text')
      .attr('x', width / 2 + (look === 'offer' ? hatchedPx / 4 : 0))
      .attr('y', (index - (lines.length - 1) / 2) * linePx + 4)
      .attr(
        'data-heading',
        (index === 0 && lines.length > 1 && lane.width >= MIN_FULL_PX + 2 * SIDE_PADDING_PX) || null,
      )
      .text(truncate(line, width - 2 * SIDE_PADDING_PX))
}

export function drawTags(element: SVGGElement, row: FlowRow, scene: Scene): void {
  const width = (scene.lanes.hosts[0]?.width ?? 0) - 2 * SIDE_PADDING_PX
  select(element)
    .selectAll<SVGGElement, Tag>('g')
    .data(tagsOf(row, scene, width).filter(({ host }) => scene.lanes.byId.has(host)))
    .join('g')
    .each((tag, index, elements) => drawTag(elements[index] as SVGGElement, tag, row, scene))
}
