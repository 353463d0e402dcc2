/** Writes figures as Mermaid or PlantUML. It chooses no rows and no labels of its own. */
import type { Words } from '#content/locales/words.ts'
import { laneName, mergedLanes } from '../diagram/lanes.ts'
import type { DiagramRow, Lane } from '../diagram/types.ts'
import { LONG_PAUSE_MS } from '../incident/rowFacts.ts'
import type { MomentWords } from '../moment/moment.ts'
import type { Result } from '#narration/result/types.ts'
import type { Heading } from '../steps/heading.ts'
import {
  assembleDiagram,
  DIAGRAM_SYNTAX,
  type DiagramSyntax,
  type ExportFormat,
} from '#narration/text/diagramSyntax.ts'
import type { RunFigure, Section } from './figure.ts'
import { type CauseNote, causeNotes, resultNotes } from './figureNotes.ts'

export interface Annotations {
  /** The sender's note. */
  readonly note?: string | undefined
  /** One line, or one for each of two compared runs whose setups differ. */
  readonly setup?: readonly string[] | undefined
}

/** One run, or both of a comparison. */
export interface FigureSet extends Annotations {
  readonly title: string
  readonly notes?: readonly string[]
  readonly runs: readonly { readonly name?: string; readonly figure: RunFigure }[]
}

interface Writer {
  readonly syntax: DiagramSyntax
  readonly words: MomentWords
  /** The participants, by the ids of their lanes. */
  readonly ids: ReadonlyMap<string, string>
  readonly activated: Set<string>
}

/** Neither program wraps a note. A line has at most 80 letters, or 40 characters if it is in Chinese. */
const NOTE_LINE = { latin: /\S.{0,79}(?=\s|$)|\S.{0,79}/gsu, chinese: /\S.{0,39}[\w.-]{0,12}[，。；：）]?/gsu }

const joined = (...texts: readonly (string | false | undefined)[]): string => texts.filter(Boolean).join(' · ')
const frameOf = (row: DiagramRow | undefined) => (row?.hasRepeatInLabel ? null : row?.repeat)
export const timeText = (words: Words, ms: number): string => words.t('time.s', { s: words.number(ms / 1000, 1) })

function paragraph(syntax: DiagramSyntax, texts: readonly (string | undefined)[]): string {
  const lines = texts.flatMap(
    (text = '') => text.match(NOTE_LINE[/\p{sc=Han}/u.test(text) ? 'chinese' : 'latin']) ?? [],
  )
  return lines.map(syntax.escaped).join(syntax.lineBreak)
}

/** A row without a lane stands in the middle, so that only chapters span the diagram. */
const laneOf = ({ ids }: Writer, { fold, lane, hops }: DiagramRow): string =>
  ids.get(fold?.launch?.from ?? lane ?? hops[0]?.from ?? '') ?? `p${Math.floor(ids.size / 2)}`

/** PlantUML allows a lane one change after each arrow, so the bars of a lane merge. */
function activationLines({ ids, activated }: Writer, spans: DiagramRow['spans'] = []): readonly string[] {
  return [...ids].flatMap(([laneId, id]) => {
    const isBusy = spans.some(({ bar, lane, ends }) => bar && lane === laneId && !ends)
    if (isBusy === activated.has(id)) return []
    activated[isBusy ? 'add' : 'delete'](id)
    return `${isBusy ? 'activate' : 'deactivate'} ${id}`
  })
}

function rowLines(writer: Writer, row: DiagramRow, time: string): readonly string[] {
  const { syntax, words, ids } = writer
  const { shape, fold, remark, lane } = row
  const label = joined(row.drawnLabel ?? row.label, row.creates, row.reason)
  // The end of a bar is a call to itself, because an activation can end only at an arrow.
  const isWork = lane && row.workMs !== undefined && row.hops.length === 0
  const hops = isWork ? [{ from: lane, to: lane, step: null, fate: 'arrived' }] : fold?.launch ? [] : row.hops
  const arrows = hops.flatMap(({ from, to, step, fate }, index) => {
    const [sender, receiver] = [ids.get(from), ids.get(to)]
    const number = step === null || row.hidesSteps ? '' : `(${step}) `
    const inFlight = fate === 'sent' && words.with('overview').t('row.inFlight')
    const lost = fate === 'lost' && words.with('share').t('lost')
    const start = (index === 0 ? time : '') + number
    const text = syntax.escaped(joined(start + label, index === hops.length - 1 && remark, inFlight, lost))
    const style = { isDashed: shape === 'status' || shape === 'decline', isLost: fate === 'lost' }
    return sender && receiver ? syntax.arrow(sender, receiver, style, text) : []
  })
  if (arrows.length > 0) return [...arrows, ...activationLines(writer, row.spans)]
  const over = laneOf(writer, row)
  const text = syntax.escaped(joined(time + label, remark))
  if (row.isTrouble) return syntax.trouble([over], text)
  return [shape === 'pause' ? syntax.pause(over, text) : syntax.note(over, text)]
}

/** A picture has the times in its margin. Here a label begins with its time if that is long after the last one. */
function sectionLines(
  writer: Writer,
  { line, rows }: Section,
  causes: ReadonlyMap<string, CauseNote>,
): readonly string[] {
  const { syntax, words, ids } = writer
  const all = [...ids.values()]
  const heading = syntax.escaped(joined(timeText(words, line.fromMs) + words.colon + line.label, line.result))
  const lines = [...syntax[line.kind === 'fault' && line.isTrouble ? 'trouble' : 'chapter'](all, heading)]
  let statedMs = line.fromMs
  for (const [index, row] of rows.entries()) {
    const { atMs = statedMs, shape, spans = [] } = row
    const frame = frameOf(row)
    const continuesLoop = frame && frameOf(rows[index - 1])?.id === frame.id
    const hasTime = shape !== 'pause' && !continuesLoop && atMs - statedMs >= LONG_PAUSE_MS
    if (hasTime) statedMs = atMs
    if (frame && !continuesLoop) lines.push(`loop ${syntax.escaped(frame.label)}`)
    const cause = causes.get(row.id)
    const note = cause ? [syntax.note(laneOf(writer, row), paragraph(syntax, [cause.text]))] : []
    const own = rowLines(writer, row, hasTime ? timeText(words, atMs) + words.colon : '')
    lines.push(...(cause?.isEndedByRow ? [...note, ...own] : [...own, ...note]))
    for (const { bar, lane, label } of spans)
      if (bar && label && ids.has(lane)) lines.push(syntax.note(ids.get(lane) as string, syntax.escaped(label)))
    if (frame && frameOf(rows[index + 1])?.id !== frame.id) lines.push('end')
  }
  return lines
}

/** All of a figure's heading that the title does not say. */
export function headingTexts(
  heading: Heading,
  result: Result | null,
  title: string,
  words: MomentWords,
): readonly string[] {
  // The text refers to the headline as "it", so the line above must not stand alone between them.
  const headline = heading.above ? heading.above + words.colon + heading.headline : heading.headline
  return [
    headline === title ? '' : headline,
    heading.text,
    ...(result && !words.hidesCauses ? resultNotes(result, words) : []),
  ]
}

function runLines(writer: Writer, { name, figure }: FigureSet['runs'][number]): readonly string[] {
  const { syntax, words, ids, activated } = writer
  const causes = causeNotes(figure, words)
  return [
    ...(name
      ? syntax.run(
          [...ids.values()],
          paragraph(syntax, [name, ...headingTexts(figure.heading, figure.moment.result, '', words)]),
        )
      : []),
    ...figure.sections.flatMap((section) => sectionLines(writer, section, causes)),
    // Mermaid draws only the activations that end.
    ...(activated.size > 0 && syntax === DIAGRAM_SYNTAX.mermaid ? activationLines(writer) : []),
  ]
}

/** All of a diagram but its rows. */
export interface DiagramFrame extends Annotations {
  readonly title: string
  readonly texts: readonly string[]
  readonly footnotes: readonly string[]
  /** The names of the lifelines, by id. */
  readonly lanes: ReadonlyMap<string, string>
}

export function diagramText(
  format: ExportFormat,
  { title, texts, footnotes, lanes, note, setup = [] }: DiagramFrame,
  words: MomentWords,
  writeRows: (writer: Writer) => readonly string[],
): string {
  const syntax = DIAGRAM_SYNTAX[format]
  const ids = new Map([...lanes.keys()].map((id, index) => [id, `p${index}`]))
  const introduction = paragraph(syntax, [
    ...texts,
    note && words.with('share').t('senderNote', { note }),
    ...new Set(footnotes),
    joined(...setup, words.with('share').t('share.credit')),
  ])
  const laneLines = [...lanes.values()].map((name, index) => syntax.lane(`p${index}`, syntax.escaped(name)))
  return assembleDiagram(syntax, [
    ...(title.trim() ? [`title ${syntax.escaped(title)}`] : []),
    ...syntax.introduced(laneLines, introduction),
    ...writeRows({ syntax, words, ids, activated: new Set() }),
  ])
}

export function figureText(format: ExportFormat, figures: FigureSet, words: MomentWords): string {
  const { title, notes = [], runs } = figures
  const lanes = runs.reduce<readonly Lane[]>((all, { figure }) => mergedLanes(all, figure.lanes), [])
  const unnamed = runs.filter(({ name }) => !name).map(({ figure }) => figure)
  const frame = {
    ...figures,
    texts: [...notes, ...unnamed.flatMap(({ heading, moment }) => headingTexts(heading, moment.result, title, words))],
    footnotes: runs.map(({ figure }) => joined(...figure.footnotes)),
    lanes: new Map(lanes.map(({ id }) => [id, laneName(lanes, id)])),
  }
  return diagramText(format, frame, words, (writer) => runs.flatMap((run) => runLines(writer, run)))
}

export const singleFigure = (figure: RunFigure): FigureSet => ({ title: figure.heading.headline, runs: [{ figure }] })
