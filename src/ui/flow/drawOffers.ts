/**
 * Draws an offer above the free CPUs that it contains, and a request that is too large over the offer:
 *
 *     [///]            an offer of 1 CPU
 *     [///    ]        a request for 2 CPUs
 */
import { clamp } from '#base/clamp.ts'
import { parseAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { freeCpusAt } from '#views/flow/bars.ts'
import { firstRecordOf } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import { gigabytesText } from '#narration/text/amounts.ts'
import { greatest, type Selection } from 'd3'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import { hatchPath } from './Hatched.tsx'
import { type Lane, type Place, placeCpus } from './lanes.ts'
import { arrowY, type Scene } from './scene.ts'
import { type CpuRequest, headingWidth } from './tag.ts'

/** Its origin is at the left edge of the host's lane, and at the top of the row. */
export type TagGroup = Selection<SVGGElement, unknown, null, undefined>

const HEIGHT_PX = { offer: 20, minor: 7, request: 13, narrowRequest: 6 }
const TEXT_MARGIN_PX = 3
const LINE_PX = 13

/** Where so many of a host's free CPUs lie when a row begins. */
export function freePlaces({ sheet, lanes }: Scene, row: FlowRow, host: Lane, cpus: number): readonly Place[] {
  return freeCpusAt(sheet.run, host, firstRecordOf(row), cpus).map((range) => placeCpus(lanes, host, range))
}

export function drawHatched(parent: TagGroup, { x, width }: Place, y: number, height: number): void {
  drawBox(parent, { x, width }, y, height)
  parent.append('path').attr('d', hatchPath({ x, y, width, height }))
}

function drawBox(parent: TagGroup, { x, width }: Place, y: number, height: number) {
  return parent.append('rect').attr('x', x).attr('y', y).attr('width', width).attr('height', height).attr('rx', 3)
}

/** Centres a text on a place, as far as it then stays in the lane. It hides the hatching or the bar behind it. */
function drawText(parent: TagGroup, host: Lane, { x, width }: Place, y: number, text: string) {
  const textPx = textWidth(text) + TEXT_MARGIN_PX
  const half = Math.min(host.width, textPx) / 2
  const middle = clamp(x + width / 2, half, host.width - half)
  drawBox(parent, { x: middle - textPx / 2, width: textPx }, y - 10, LINE_PX - 1).attr('class', 'backing')
  return parent.append('text').attr('x', middle).attr('y', y).text(text)
}

export function drawOffer(tag: TagGroup, host: Lane, row: FlowRow, scene: Scene): void {
  const { words } = scene
  const own = row.offers.filter(({ agent }) => agent === host.id)
  const { cpus, mem } = sumAmounts(own.map(({ resources }) => parseAmounts(resources)))
  const places = freePlaces(scene, row, host, cpus)
  const height = HEIGHT_PX[row.isMinor ? 'minor' : 'offer']
  const top = arrowY(row) - row.top - height + (row.isMinor ? 2 : 4)
  for (const place of places) drawHatched(tag, place, top, height)
  if (row.isMinor) return
  const short = words.with('flow').t('tag.cpus', { count: cpus })
  const widest = greatest(places, ({ width }) => width) ?? { x: 0, width: host.width }
  const fits = (text: string): boolean => textWidth(text) + TEXT_MARGIN_PX + 1 <= widest.width
  const width = textWidth(short) + 2 * TEXT_MARGIN_PX
  const fitsBeside = Math.max(widest.x, host.width - widest.x - widest.width) + TEXT_MARGIN_PX >= width
  const texts = [words.series([short, gigabytesText(words, mem)]), short, ...(fitsBeside ? [] : [words.number(cpus)])]
  const inside = texts.find(fits)
  const hasRoomOnRight = host.width - widest.x - widest.width > widest.x
  const beside = { x: hasRoomOnRight ? widest.x + widest.width : widest.x - width, width }
  drawText(tag, host, inside ? widest : beside, top + height / 2 + 4, inside ?? short)
}

/** A request begins where its offer does, unless it would then reach the next lane. It is cut to the width of its own. */
function placeRequest({ lanes }: Scene, host: Lane, offer: Place | undefined, cpus: number): Place {
  const { x, width } = placeCpus(lanes, host, { from: 0, to: cpus })
  const maxRight = host.width + (lanes.isNarrow ? 1 : 6)
  const shownPx = Math.min(width, maxRight - x)
  const left = offer?.x ?? x
  const fitsOnRight = left + shownPx <= maxRight
  return { x: fitsOnRight ? left : Math.max(x, left + (offer?.width ?? 0) - shownPx), width: shownPx }
}

export function drawRequest(
  tag: TagGroup,
  host: Lane,
  row: FlowRow,
  scene: Scene,
  { neededCpus, offeredCpus, lines }: CpuRequest & { readonly lines: readonly string[] },
): void {
  const last = freePlaces(scene, row, host, offeredCpus).at(-1)
  // The parts of a fragmented offer are put together, so that the two widths can be compared.
  const { x, width } = placeCpus(scene.lanes, host, { from: 0, to: offeredCpus })
  const offer = last && { x: Math.max(x, last.x + last.width - width), width }
  const request = placeRequest(scene, host, offer, neededCpus)
  const height = HEIGHT_PX[lines.length > 2 ? 'narrowRequest' : 'request']
  const linePx = lines.length > 2 ? LINE_PX - 1 : LINE_PX
  const top = 2
  drawBox(tag, request, top, height).attr('data-needed', neededCpus)
  const offerColor = scene.colorOf({ framework: row.framework ?? '', app: null })
  if (offer) drawHatched(tag.append('g').attr('class', 'offered').style('color', offerColor), offer, top, height)
  for (const [index, line] of lines.entries()) {
    const shown = truncate(line, host.width - 2, index === 0 ? headingWidth : textWidth)
    const text = drawText(tag, host, request, top + height + linePx * (index + 1), shown)
    text.attr('data-heading', index === 0 || null)
  }
}
