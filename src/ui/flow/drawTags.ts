/** Draws the tags of a row: on each host an opaque card with its offer, the scheduler's verdict, or a download or a check. */
import { clamp } from '#base/clamp.ts'
import { hasTags, isCheckRow } from '#derive/flow/sheet.ts'
import { checkResultOf, tasksOfRow, tasksText, verdictText } from '#derive/flow/texts.ts'
import type { FlowRow, Verdict } from '#derive/flow/types.ts'
import { parseAmounts, sumAmounts } from '#derive/cluster/amounts.ts'
import { spanOfDownload } from '#derive/history/downloads.ts'
import { historyOf } from '#derive/history/history.ts'
import { workloadOwner } from '#derive/history/steps.ts'
import { Phrases } from '#derive/text/phrases.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { group, select } from 'd3'
import { wrap } from '../diagram/wrap.ts'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import type { Lane } from './lanes.ts'
import { arrowY, leftOf, type Scene } from './scene.ts'

interface Tag {
  readonly host: string
  readonly look: 'offer' | 'accepted' | 'refused' | 'unneeded' | 'download' | 'check'
  /** Set if it differs from the row's. */
  readonly color?: string | undefined
  /** The first of several lines is the heading. A minor offer has no text. */
  readonly lines: readonly string[]
  /** Set if the lines are about different apps, and so have no heading. */
  readonly isList?: boolean
  /** Of a download, from 0 to 1. */
  readonly progress?: number
}

/** A narrower host gets a short reason, on two lines. */
const MIN_FULL_PX = 82
const MAX_LINES = 3
const LINE_PX = 14
const PADDING_PX = 3
const SIDE_PADDING_PX = 2
/** Three lines move closer together, so that they fit their row. */
const TIGHT = { linePx: 13, paddingPx: 1 }
const MAX_HATCHED_PX = 28
const MINOR_OFFER = { width: 22, height: 8 }

function onTwoLines(text: string, width: number): readonly string[] {
  const [first = '', ...rest] = wrap(text, width, textWidth)
  return [first.trim(), rest.join('').trim()].filter(Boolean)
}

function offerTags({ offers, isMinor }: FlowRow, { words }: Scene, width: number): readonly Tag[] {
  const phrases = new Phrases(words)
  return [...group(offers, ({ agent }) => agent)].map(([host, own]) => {
    const { cpus, mem } = sumAmounts(own.map(({ resources }) => parseAmounts(resources)))
    const full = words.series([phrases.amount('cpus', cpus), phrases.amount('mem', mem)])
    const text = textWidth(full) <= width ? full : words.with('flow').t('tag.cpus', { count: cpus })
    return { host, look: 'offer', lines: isMinor ? [] : [text] }
  })
}

/** A host has several verdicts if its offer launches several apps. Each gets a line, unless all have one reason. */
function verdictTag(row: FlowRow, verdicts: readonly Verdict[], { sheet, words, colorOf }: Scene, width: number): Tag {
  const { agent: host, isAccepted } = verdicts[0] as Verdict
  const textsOf = (isShort: boolean) => verdicts.map((one) => verdictText(sheet.run, words, row, one, isShort))
  const isNarrow = width < MIN_FULL_PX
  const short = textsOf(true)
  const texts = isNarrow || textsOf(false).some(({ reason }) => textWidth(reason) > width) ? short : textsOf(false)
  const subject = words.series(texts.map((text) => text.subject))
  const look = isAccepted ? 'accepted' : subject ? 'refused' : 'unneeded'
  const reason = texts[0]?.reason ?? ''
  if (!subject) return { host, look, lines: [reason] }
  const fits = (lines: readonly string[]): boolean => lines.every((line) => textWidth(line) <= width)
  if (texts.some((text) => text.reason !== reason)) {
    const names = short.map((text) => text.subject)
    const choices = [short.map((text) => text.subject + words.colon + text.reason), names.map((name) => `✓ ${name}`)]
    const lines = choices.find(fits) ?? names
    return {
      host,
      look,
      lines: lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), '…'] : lines,
      isList: true,
    }
  }
  const [only, ...others] = verdicts
  const [task] = only?.isAccepted && others.length === 0 ? tasksOfRow(sheet.run, row, only.tasks) : []
  // The border tells the answer too, so the mark gives way to the name.
  const marked = `${isAccepted ? '✓' : '✕'} ${subject}`
  const reasonLines = isNarrow ? onTwoLines(reason, width) : [reason]
  const heading = fits([marked]) ? [marked] : onTwoLines(subject, width)
  const lines = [...(heading.length + reasonLines.length > MAX_LINES ? [subject] : heading), ...reasonLines]
  return { host, look, lines, color: task && colorOf(workloadOwner(task.workload)) }
}

/** A passed check takes one line, which leaves out the name if that does not fit. */
function checkTags(row: FlowRow, { sheet, words }: Scene, width: number): readonly Tag[] {
  const result = words.with('flow').t(`tag.${checkResultOf(sheet.run, row)}`)
  return [...group(tasksOfRow(sheet.run, row), ({ agent }) => agent)].map(([host, tasks]) => {
    const name = tasksText(new Phrases(words, sheet.run.scenario), row, tasks)
    const oneLine = textWidth(`${name} ${result}`) <= width ? `${name} ${result}` : result
    const lines = row.kind === 'healthy' ? [oneLine] : [name, ...onTwoLines(result, width)]
    return { host, look: 'check', lines }
  })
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
    const name = (kind === 'pull' && maskCredentials(task.image ?? '')) || task.app || task.id
    const shortName = textWidth(name) <= width ? name : name.replace(/^.+\/|[:@][^/]*$/g, '')
    return { host, look: 'download', lines: [shortName, doing], progress } as const
  })
}

function tagsOf(row: FlowRow, scene: Scene, width: number): readonly Tag[] {
  if (row.kind === 'offer') return offerTags(row, scene, width)
  if (!hasTags(row)) return []
  if (row.kind === 'pull' || row.kind === 'fetch') return downloadTags(row, scene, width)
  if (isCheckRow(row)) return checkTags(row, scene, width)
  // A host can be declined twice in a row, for the parts of its resources that two roles may use.
  const byHost = [...group(row.verdicts, ({ agent }) => agent).values()]
  return byHost.map((own) => verdictTag(row, row.kind === 'accept' ? own : own.slice(-1), scene, width))
}

/** Diagonal lines in a box whose left edge is at 0 and whose middle is at y = 0. */
function hatching(width: number, height: number): string {
  let path = ''
  for (let x = 1; x + height / 2 < width; x += 5) path += `M${x} ${height / 2}l${height / 2} ${-height}`
  return path
}

function drawTag(
  element: SVGGElement,
  { host, look, color, lines, isList, progress }: Tag,
  row: FlowRow,
  scene: Scene,
): void {
  const lane = scene.lanes.byId.get(host) as Lane
  const hasText = lines.length > 0
  const width = hasText ? lane.width : MINOR_OFFER.width
  const { linePx, paddingPx } = lines.length > 2 ? TIGHT : { linePx: LINE_PX, paddingPx: PADDING_PX }
  const height = hasText ? lines.length * linePx + 2 * paddingPx : MINOR_OFFER.height
  const y = hasText ? row.height / 2 + 1 : arrowY(row) - row.top - 2
  const tag = select(element)
    .attr('data-tag', look)
    .style('color', color ?? '')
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
        (index === 0 && lines.length > 1 && !isList && lane.width >= MIN_FULL_PX + 2 * SIDE_PADDING_PX) || null,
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
