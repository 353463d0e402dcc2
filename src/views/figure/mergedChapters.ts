/** Below the Overview the page opens one chapter at a time. A figure has the rows of several, in the order of arrival. */
import { sort, sum } from 'd3'
import { unique } from '#base/collections.ts'
import { diagramModelOf } from '../diagram/diagram.ts'
import { mergedLanes, overviewLanes } from '../diagram/lanes.ts'
import type { DiagramBody, DiagramRow, Lane } from '../diagram/types.ts'
import type { Moment, MomentWords } from '../moment/moment.ts'

/** A longer chapter keeps its last rows. */
const MAX_CHAPTER_ROWS = 200

/** The rows, each with the record that decides its place. A chapter's rows keep their order. */
function placedRows(body: DiagramBody) {
  const first = Math.max(0, body.count - MAX_CHAPTER_ROWS)
  const rows = body.slice(first, body.count)
  let ordinal = Infinity
  const placed = rows.toReversed().map((row) => {
    ordinal = Math.min(ordinal, row.completeOrdinal)
    const index = row.hops[0]?.sentAfter
    return { row, ordinal, sentAfter: index === undefined ? undefined : rows[index - first] }
  })
  return placed.reverse()
}

export function mergedChapters({ now, view }: Moment, ids: readonly (string | undefined)[], sharedWords: MomentWords) {
  const words = sharedWords.with('overview')
  const model = diagramModelOf(now.trace, now.scenario, view, sharedWords)
  const lines = model.chaptersAt(now.ordinal).filter(({ id }) => ids.includes(id))
  const bodies = lines.map(({ id }) => model.bodyAt(id, now.ordinal))
  const all = sort(bodies.flatMap(placedRows), ({ ordinal }) => ordinal)
  // Two launches may share an offer, which both their chapters show.
  const drawn = new Set<number>()
  const isNew = ({ records }: DiagramRow): boolean => {
    const count = drawn.size
    for (const record of records) drawn.add(record)
    return records.length === 0 || drawn.size > count
  }
  const placed = all.filter(({ row }) => isNew(row))
  const sections = lines.map((line, index) => {
    const [from, to] = [index === 0 ? -1 : line.firstOrdinal, lines[index + 1]?.firstOrdinal]
    const below = placed.filter(({ ordinal }) => ordinal >= from && (to === undefined || ordinal < to))
    const rows = below.map(({ row, sentAfter }) => {
      const [hop] = row.hops
      if (hop?.sentAfter === undefined) return row
      return { ...row, hops: row.hops.with(0, { ...hop, sentAfter: below.findIndex((one) => one.row === sentAfter) }) }
    })
    return { line, rows }
  })
  const lanes = bodies.reduce<readonly Lane[]>((merged, body) => mergedLanes(merged, body.lanes), [])
  const rows = placed.map(({ row }) => row)
  const count = sum(bodies, (body) => body.count + body.hidden) - all.length
  const followed = bodies.flatMap(({ follow, hidden }) => (follow && hidden > 0 ? follow.current.label : []))
  return {
    lanes: lanes.length > 0 ? lanes : overviewLanes(words, now.scenario.frameworks, rows),
    sections,
    footnotes: [
      ...unique(followed).map((what) => words.t('follow', { what })),
      ...(count > 0 ? [words.t('follow.hidden', { count })] : []),
    ],
  }
}
