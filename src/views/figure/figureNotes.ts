/** In words, what a figure draws as bars and cards. */
import type { Words } from '#content/locales/words.ts'
import { cardOf } from '../contents/cardOf.ts'
import { contentsOf, openWaitAfter } from '../contents/contents.ts'
import type { Contents } from '../contents/types.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { longestPastWait } from '../incident/pastWait.ts'
import { indexOfRow } from '../incident/rowFacts.ts'
import type { Result } from '#narration/result/types.ts'
import type { RunFigure } from './figure.ts'

/** The other cards only repeat what their arrow carries. */
const CAUSES: ReadonlySet<Contents['kind']> = new Set(['wait', 'check', 'decline', 'shares'])

/** The next offer, where the time went, the split of the tasks, and the other apps. */
export function resultNotes(result: Result, { colon, gap, series }: Words): readonly string[] {
  const { nextOffer, phases, splits, groups, rest } = result
  const labelled = (label: string, text: string): string => (label ? label + colon + text : text)
  return [
    nextOffer ? nextOffer.when + gap + nextOffer.why : '',
    phases.map(({ time, label }) => `${time} ${label}`).join(' · '),
    ...splits.map(({ label, parts }) => labelled(label, series(parts.map(({ name, tasks }) => `${tasks} ${name}`)))),
    ...groups.flatMap(({ heading, lines }) => lines.map(({ name, text }) => labelled(heading, `${name} ${text}`))),
    rest,
  ]
}

export interface CauseNote {
  readonly text: string
  /** Whether it is a timeout whose row is its consequence, such as a kill. */
  readonly isEndedByRow: boolean
}

/** The cards that give a cause, by the id of their row. */
export function causeNotes({ moment, incident, sections }: RunFigure, words: Words): ReadonlyMap<string, CauseNote> {
  if (!incident) return new Map()
  const { plan, stretches } = incident
  const { now, chapter, isSummary } = moment
  // A wait may end in the next chapter.
  const past = stretches.map((_, index) => longestPastWait(plan.context, stretches.slice(index, index + 2)))
  const current = stretches.find(({ isCurrent }) => isCurrent)
  const row: DiagramRow | undefined = current?.rows[current.body.newest]
  const contents = row && (isSummary ? openWaitAfter : contentsOf)({ ...now, owner: chapter?.owner ?? null }, row)
  const rows = sections.flatMap((section) => section.rows)
  const inOverview = stretches.flatMap((stretch) => stretch.rows)
  /** Below the Overview, a card hangs from the last of its row's messages. */
  const rowIdOf = (id: string): string | undefined => {
    const own = inOverview[indexOfRow(inOverview, id)]
    if (moment.view.figure === 'overview') return own?.id
    return rows.findLast(({ records }) => records.some((record) => own?.records.includes(record)))?.id
  }
  const cards = [...past, plan.pastWait, row && contents && { rowId: row.id, contents, atMs: now.at }]
  return new Map(
    cards.flatMap((card) => {
      const id = card && CAUSES.has(card.contents.kind) && rowIdOf(card.rowId)
      if (!id) return []
      const { contents: wait, rowId, atMs } = card
      const isEndedByRow = wait.kind === 'wait' && wait.dueMs <= (inOverview[indexOfRow(inOverview, rowId)]?.atMs ?? 0)
      return [[id, { text: cardOf(words, wait, atMs).text, isEndedByRow }] as const]
    }),
  )
}
