/**
 * The laws of the Overview at a result. They compare what is drawn with the trace, and know nothing of how it is planned.
 * A row that groups several messages may overlap its neighbours, so it may stand below an effect of its first.
 */
import { greatest, max, min, pairs, sum } from 'd3'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { diagramModelOf } from '../diagram/diagram.ts'
import { isAlive } from '#facts/history/instances.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Moment } from '../moment/moment.ts'
import { drawn, drawnText, LAPTOP, TALL } from './drawn.fixture.ts'
import { hasKind } from './rowFacts.ts'

const MAX_CAUSES = 40
const LONG_MS = 2000
const UNIT_MS = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 }

const DOWNLOAD_BY_PHASE = { pulling: 'pull', fetching: 'fetch' }

const partsOf = (row) => row.members ?? [row]
const isGroup = (row) => !hasKind(row, 'action') && (row.tasks?.length > 1 || row.agents?.length > 1)
const isPause = ({ row }) => row?.shape === 'pause'
const eventsOf = ({ items }) => items.filter((item) => item.row?.records.length > 0 && !isPause(item))
const allPartsOf = (items) => items.flatMap(({ row }) => (row ? partsOf(row) : []))
const overlapMs = (a, b) => Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs))
const inOrder = (list) => list.flatMap((above, k) => list.slice(k + 1).map((below) => [above, below]))

const timesIn = (text: string): number[] =>
  [...text.matchAll(/([\d.,]+)\s(ms|s|min|h)\b/g)].map(
    ([, figure, unit]) => Number(figure.replaceAll(',', '')) * UNIT_MS[unit],
  )

function timeGoesDown(drawing) {
  const { trace, scenario, ordinal } = drawing.moment.now
  const printed = drawing.items.filter(({ seconds }) => seconds !== undefined)
  const model = diagramModelOf(trace, scenario, drawing.moment.view, WORDS)
  const events = eventsOf(drawing).map(({ row, text }) => {
    const ordinals = partsOf(row).flatMap(({ completeOrdinal }) => (completeOrdinal <= ordinal ? completeOrdinal : []))
    const stops = ordinals.filter((one) => model.nextStop(one - 1)?.ordinal === one)
    return { text, stops, times: ordinals.map((one) => trace.at[one]) }
  })
  return [
    ...pairs(drawing.shown.chapters).map(
      ([a, b]) => a.fromMs - b.fromMs > 100 && `"${a.label}" is listed above "${b.label}"`,
    ),
    ...pairs(printed).map(([a, b]) => b.seconds < a.seconds && `${a.seconds} s is printed above ${b.seconds} s`),
    ...inOrder(events).flatMap(([a, b]) => [
      min(a.times) > max(b.times) && `"${a.text}" happens after "${b.text}"`,
      min(a.stops) > max(b.stops) && `Next visits "${a.text}" after "${b.text}"`,
    ]),
  ]
}

function causesStandAbove(drawing) {
  const { trace } = drawing.moment.now
  const events = eventsOf(drawing)
  return events.flatMap(({ row, text }, k) => {
    const shownAbove = new Set(events.slice(0, k).flatMap((item) => item.row.records))
    const causes = new Set()
    for (let at = trace.cause[min(row.records)]; at >= 0 && causes.size < MAX_CAUSES; at = trace.cause[at])
      causes.add(at)
    const isCause = (part) =>
      (part.hops.length > 0 || hasKind(part, 'action')) &&
      !isGroup(part) &&
      part.records.some((record) => causes.has(record) && !shownAbove.has(record))
    const isOriginal = (other) =>
      hasKind(row, 'resend') &&
      hasKind(other, 'status') &&
      other.taskState === row.taskState &&
      other.tasks.includes(row.tasks[0]) &&
      other.records[0] < row.records[0]
    return events
      .slice(k + 1)
      .filter((below) => partsOf(below.row).some(isCause) || isOriginal(below.row))
      .map((below) => `"${text}" stands above its cause "${below.text}"`)
  })
}

function rowsStayInTheirChapters({ items }) {
  return items.map(({ row, home, text }) => {
    const id = row?.id.replace(/^(?:fold|pause)-/, '')
    return row?.records.length > 0 && id.includes('/') && !id.startsWith(`${home.id}/`) && `"${text}" is in ${home.id}`
  })
}

function barsChangeAtTheirCause({ bars, items, placeOf }) {
  const placeOfRow = ({ id }, kind, before = Infinity) =>
    items.findIndex(({ row }) =>
      (row ? partsOf(row) : []).some((one) => hasKind(one, kind) && one.tasks.includes(id) && one.records[0] < before),
    )
  const isAtWrongTime = (position: number, { atMs, isAlive: starts }): boolean =>
    position > 0 &&
    position < bars.anchors.length &&
    items.some(({ seconds, row }, k) => {
      // A process ends in its own chapter, even if other closed chapters have begun since.
      const isLaterLine = !starts && !row && k > placeOf(position)
      return !isLaterLine && Math.sign(k - placeOf(position)) * (atMs / 1000 - seconds) > 1
    })
  return (bars?.bars ?? []).flatMap(({ tasks: [task], from, to, end, name }) => {
    const [start, exit] = [task.processChanges[0], task.processChanges.at(-1)]
    return [
      placeOf(from) < placeOfRow(task, 'launch') && `${name} starts above its launch`,
      end && placeOf(to) < placeOfRow(task, 'kill', exit.ordinal) && `${name} ends above its kill`,
      isAtWrongTime(from, start) && `${name} starts at a row of another time than ${start.atMs} ms`,
      end && isAtWrongTime(to, exit) && `${name} ends at a row of another time than ${exit.atMs} ms`,
    ]
  })
}

function outageIsShown({ moment, plan, bars, items }) {
  const { trace, ordinal } = moment.now
  const { subject, measure, headline } = plan.situation.result ?? {}
  if (!subject) return []
  const { wanted, instances, expected } = stepAt(subject.service, ordinal)
  const alive = subject.tasks.filter((task) => isAlive(task, ordinal)).length
  const last = measure?.periods.at(-1)
  const isOver = last && !last.open && measure.kind !== 'surplus'
  const accept = isOver && stepAt(subject.service, Math.min(ordinal, trace.ordinalAt(last.toMs)))?.task?.acceptOrdinal
  const lacksRecovery =
    accept && trace.at[accept] >= last.fromMs && !items.some(({ row }) => row?.records.includes(accept))
  return [
    alive > 0 && Math.max(alive, wanted) <= 12 && !bars?.bars.length && 'there are no bars',
    measure?.periods.some(({ fromMs, toMs }) => toMs > fromMs) && !bars?.bracket && 'there is no bracket',
    instances === 0 && expected > 0 && !measure && `"${headline}" hides an outage`,
    lacksRecovery && plan.ids.length > 1 && 'the launch that ends the outage is not shown',
  ]
}

function waitsAreThoseOfTheResult({ plan, items }) {
  const { phases = [], measure } = plan.situation.result ?? {}
  const isLoop = items.some(({ row }) => hasKind(row, 'failedAgain'))
  const rowsOf = ({ kind, label, spans }) =>
    items.filter(({ row, text }) => {
      const own = row?.waited ?? (row?.shape === 'pause' ? row.span : undefined)
      const sharedMs = own && sum(spans, (one) => overlapMs(one, own))
      if (own) return sharedMs > (own.toMs - own.fromMs) / 2 && /\d\s(?:ms|s|min|h)\b/.test(text)
      return row?.fold && text.includes(label) && !partsOf(row).some((one) => hasKind(one, DOWNLOAD_BY_PHASE[kind]))
    })
  // A download is drawn whole, but the result counts only its part within the outage.
  const downloadMs = ({ kind, spans }) => {
    const downloads = allPartsOf(items).flatMap((row) => (hasKind(row, DOWNLOAD_BY_PHASE[kind]) ? row.downloads : []))
    return sum(spans, (span) => max(downloads, (one) => overlapMs(one, span)))
  }
  // The last instance of an upgrade waits while the rows show the waves before it.
  const isFilledByWaves = ({ spans }) => {
    const [fromMs, toMs] = [min(spans, (one) => one.fromMs), max(spans, (one) => one.toMs)]
    const inside = allPartsOf(items).filter(({ atMs }) => atMs > fromMs && atMs < toMs)
    return measure?.kind === 'waiting' && ['kill', 'launch'].every((kind) => inside.some((row) => hasKind(row, kind)))
  }
  const longest = greatest(phases, ({ ms }) => ms)
  const hasCard = plan.pastWait && plan.pastWait.atMs - plan.pastWait.fromMs > 0.8 * longest?.ms
  // In a large launch, the last instance waits for its offer while the rows show the batches before it.
  const hasBatches =
    !measure &&
    longest?.kind === 'offer' &&
    items.filter(({ row }) => row && partsOf(row).some((one) => hasKind(one, 'launch'))).length > 1
  const isShownOtherwise =
    isLoop || (longest && isFilledByWaves(longest)) || hasBatches || hasCard || measure?.periods.at(-1).open
  return [
    ...(measure && !isLoop ? phases : []).map((phase) => {
      const ms = sum(rowsOf(phase), ({ text }) => timesIn(text)[0]) + downloadMs(phase)
      const isOff = ms >= LONG_MS && Math.abs(ms - phase.ms) > Math.max(1000, phase.ms / 20)
      return isOff && !isFilledByWaves(phase) && `the rows give ${ms} ms for "${phase.time} ${phase.label}"`
    }),
    longest?.spans.some(({ fromMs, toMs }) => toMs - fromMs >= LONG_MS) &&
      !isShownOtherwise &&
      rowsOf(longest).length === 0 &&
      downloadMs(longest) < LONG_MS &&
      `no row shows "${longest.time} ${longest.label}"`,
  ]
}

function pullsAreDrawnOnce({ plan, items }) {
  const parts = allPartsOf(items)
  const pulls = parts.filter((row) => hasKind(row, 'pull'))
  // While one instance pulls, the result may report that another was waiting for something else.
  const otherWaits =
    plan.situation.result?.phases.filter(({ kind }) => kind !== 'pulling').flatMap(({ spans }) => spans) ?? []
  const isReported = ({ span }) => sum(otherWaits, (one) => overlapMs(one, span)) > (span.toMs - span.fromMs) / 2
  const pauses = items.filter((item) => isPause(item) && !isReported(item.row))
  return pulls.flatMap((pull, k) => {
    const { label, tasks, downloads } = pull
    const launch = parts.findIndex((one) => hasKind(one, 'launch') && one.tasks.includes(tasks[0]))
    const earlierIds = new Set(pulls.slice(0, k).flatMap((one) => one.downloads.map(({ id }) => id)))
    const longestMs = max(downloads, ({ fromMs, toMs }) => toMs - fromMs)
    const inside = pauses.find(
      ({ row, text, home }) =>
        (home.owner ?? pull.owner)?.app === pull.owner?.app &&
        downloads.some(
          (one) =>
            one.fromMs - 100 < row.span.fromMs &&
            overlapMs(one, row.span) > 0 &&
            row.span.toMs < one.toMs + (text.includes('pulling') ? LONG_MS : 0),
        ),
    )
    return [
      launch > parts.indexOf(pull) && `"${label}" stands above its launch`,
      downloads.every(({ id }) => earlierIds.has(id)) && `"${label}" is drawn twice`,
      inside && `the pause "${inside.text}" lies within "${label}"`,
      Math.abs(timesIn(label.replace(/\(waited .*/, '')).at(-1) - longestMs) > Math.max(100, longestMs / 20) &&
        `"${label}" took ${longestMs} ms`,
    ]
  })
}

function rowsSaySomething({ items }) {
  const rows = items.filter(({ row }) => row)
  return [
    ...rows.map((item) => isPause(item) && /^[\d.,]+\s\w+$/.test(item.text) && `the pause "${item.text}" has no name`),
    ...rows.map(({ text, line }) => text === line.label && `"${text}" repeats its chapter's line`),
    rows.length > 0 && isPause(rows.at(-1)) && `the diagram ends on the pause "${rows.at(-1).text}"`,
  ]
}

const LAWS = [
  timeGoesDown,
  causesStandAbove,
  rowsStayInTheirChapters,
  barsChangeAtTheirCause,
  outageIsShown,
  waitsAreThoseOfTheResult,
  pullsAreDrawnOnce,
  rowsSaySomething,
]

export const brokenLawsIn = (drawing): readonly string[] => LAWS.flatMap((law) => law(drawing)).filter(Boolean)

/** Checks a result on a laptop and in a tall window. Each entry includes the diagram. */
export function brokenLaws(moment: Moment): readonly string[] {
  return [LAPTOP, TALL].flatMap((area) => {
    const drawing = drawn(moment, area)
    const broken = brokenLawsIn(drawing)
    return broken.length > 0 ? `${broken.join('\n')}\n${drawnText(drawing)}` : []
  })
}
