/** Prepares the Overview's rows for a lesson that points at one hop of a row, or at a row of an earlier chapter. */
import { labelledPause } from '#views/diagram/rows.ts'
import type { DiagramBody, DiagramRow } from '#views/diagram/types.ts'
import type { SubjectHop } from '#views/subjects/lessonSubject.ts'
import { withHorizontalArrows } from './gatheredRows.ts'

/** Mutes the other hops in the rows of these hops, and leaves out the state changes that those have caused. */
export function withMutedHops(body: DiagramBody, subjects: readonly SubjectHop[] = []): DiagramBody {
  if (subjects.length === 0) return body
  const rowIndexes = subjects.map(({ record }) => body.indexOf(record))
  const all = body.slice(0, body.count)
  const isStatusMarked = rowIndexes.some((index) => all[index]?.shape === 'status')
  const rows = all.map((row, index): DiagramRow => {
    const own = subjects.filter((_, n) => rowIndexes[n] === index)
    // The marked update has the step numbers, so the next one does not repeat them.
    if (own.length === 0) return isStatusMarked && row.shape === 'status' ? { ...row, hidesSteps: true } : row
    const kept = row.hops.filter((hop) => own.some(({ from, to }) => hop.from === from && hop.to === to))
    if (kept.length === 0 || kept.length === row.hops.length) return row
    return {
      ...row,
      hops: row.hops.map((hop) => (kept.includes(hop) ? hop : { ...hop, isMuted: true })),
      marks: (row.marks ?? []).filter(({ lane }) => kept.some(({ to }) => to === lane)),
    }
  })
  return { ...body, slice: (from, to) => rows.slice(Math.max(0, from), to) }
}

/** A chapter cut down to the rows of some records, and the row that leads up to them. */
export function excerptOf(
  body: DiagramBody,
  records: readonly number[],
  gapLabel: (count: number) => string,
): DiagramBody {
  const all = body.slice(0, body.count).map(withHorizontalArrows)
  const indexes = records.map(body.indexOf)
  const [first, end] = [Math.max(0, Math.min(...indexes) - 1), Math.max(...indexes) + 1]
  const collapsed = (gap: readonly DiagramRow[]): readonly DiagramRow[] =>
    gap[0] && gap.length > 1 ? [labelledPause(`gap-${gap[0].id}`, gapLabel(gap.length), gap[0].completeOrdinal)] : gap
  const rows = [...collapsed(all.slice(0, first)), ...all.slice(first, end), ...collapsed(all.slice(end))]
  return {
    ...body,
    count: rows.length,
    newest: rows.length - 1,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => rows.indexOf(all[body.indexOf(record)] as DiagramRow),
  }
}
