/**
 * Formats the Overview for the command line, as text and as JSON. The Overview lists a run as chapters, each with one
 * cause and its outcome, such as "Submit /api". `cursor` is the index of the last trace record that is considered.
 */
import type { OnProgress } from '#base/progress.ts'
import { max } from 'd3'
import type { OrderEntry } from '#facts/drf/order.ts'
import type { Chapter, Outcome, Overview, OverviewRow } from './chapter.ts'
import { repeatsTitle } from '../text/phrases.ts'

/** For a chapter that lasts at least this long, the summary prints the start and the end. */
export const MIN_PRINTED_PERIOD_MS = 2500

/** The JSON form of one row in a chapter's sequence diagram. */
export interface RowRecord {
  readonly label: string
  /** The indexes of the trace records that the row stands for, one for each message. */
  readonly records: readonly number[]
  readonly shape: OverviewRow['shape']
  readonly agents: readonly string[]
  readonly tasks: readonly string[]
  /** How often the row's messages were exchanged, if they were repeated. */
  readonly repeats?: number
  /** Only for an offer among competing frameworks: their DRF order, and the allocator's stage (1 serves quota). */
  readonly order?: readonly OrderEntry[]
  readonly stage?: 1 | 2
}

export interface ChapterRecord {
  readonly fromMs: number
  /** The moment that the texts, `outcome` and `why` describe. */
  readonly toMs: number
  /** The summary: `/api is running: 2 on agent-2, 1 on agent-3`. */
  readonly title: string
  /** Id of the app, framework or agent, or `master`. */
  readonly subject: string | null
  /** A code such as `running` or `waiting`; null while the chapter is under way, and where no outcome applies. */
  readonly outcome: Outcome | null
  /** The code of the cause of a wait, such as `InsufficientCpus`. */
  readonly why: string | null
  readonly kind: Chapter['kind']
  /** Follows the title in parentheses: `took 7.1 s`. */
  readonly remark: string
  /** The page's shorter summary says what was done, `Submit /api`, and its result, `running after 7.1 s`. */
  readonly label: string
  readonly result: string
  /** Sentences that explain the title. */
  readonly details: readonly string[]
  readonly rows: readonly RowRecord[]
  readonly order?: readonly OrderEntry[] // The DRF order, if frameworks compete for offers.
}

/** The chapters as plain data, for the output format `chapters`. */
export function chapterRecords(overview: Overview, cursor: number, onProgress?: OnProgress): readonly ChapterRecord[] {
  return overview.chaptersAt(cursor).map((chapter, index, all) => {
    onProgress?.(index, all.length)
    const { id, fromMs, toMs, title, subject, outcome, why, kind, remark, label, result, order } = chapter
    const copiedFields = { fromMs, toMs, title, subject, outcome, why, kind, remark, label, result }
    const rows = overview.bodyAt(id, cursor).rows.map(rowRecord)
    return { ...copiedFields, details: overview.detailsAt(id, cursor), rows, ...(order ? { order } : {}) }
  })
}

function rowRecord({ label, records, shape, agents, tasks, repeat, order, stage }: OverviewRow): RowRecord {
  const drfFields = order && stage ? { order, stage } : {}
  return { label, records, shape, agents, tasks, ...(repeat ? { repeats: repeat.count } : {}), ...drfFields }
}

/** A heading for each chapter, and a second line with its explanation. A general rule is printed only once. */
export function summaryLines(
  overview: Overview,
  cursor: number,
  sentenceSeparator: string,
  onProgress?: OnProgress,
): readonly string[] {
  const explained = overview.chaptersAt(cursor).map((chapter, index, all) => {
    onProgress?.(index, all.length)
    return { chapter, atMs: chapter.summaryMs ?? chapter.fromMs, sentences: overview.detailsAt(chapter.id, cursor) }
  })
  explained.sort((a, b) => a.atMs - b.atMs)
  const closing = overview.newerStatusesAt(cursor)
  const timeWidth = timeText(max([...explained, ...closing], ({ atMs }) => atMs) ?? 0).length
  const entry = (atMs: number, text: string, details: readonly string[]): readonly string[] => {
    const heading = `${timeText(atMs).padStart(timeWidth)}  ${text}`
    return details.length === 0 ? [heading] : [heading, ' '.repeat(timeWidth + 4) + details.join(sentenceSeparator)]
  }
  const printedSentences = new Set<string>()
  let previousDetail = ''
  const lines = explained.flatMap(({ chapter, atMs, sentences }, index) => {
    const details: string[] = []
    for (const sentence of sentences) {
      const isRepeatedRule = printedSentences.has(sentence) && isGeneralRule(chapter, sentence)
      if (!isRepeatedRule && !repeatsTitle(chapter.title, sentence)) details.push(sentence)
      printedSentences.add(sentence)
    }
    // The last line gives the final state, which must be clear by itself.
    const isJustSaid = details.join() === previousDetail && index < explained.length - 1
    previousDetail = isJustSaid ? '' : details.join()
    return entry(atMs, chapterHeading(chapter) + periodText(chapter), isJustSaid ? [] : details)
  })
  return [...lines, ...closing.flatMap(({ atMs, title, clauses }) => entry(atMs, title, clauses))]
}

/** Simulated time in seconds with one decimal. */
const timeText = (ms: number): string => `${secondsText(ms)} s`

function secondsText(ms: number, round = Math.floor): string {
  return (round(ms / 100) / 10).toFixed(1)
}

/**
 * Guesses whether a sentence states a general rule, such as "Tasks keep running while their agent is unreachable".
 * Those about a launch or a wait are facts of their own chapter. So are those with a number, except below a fault,
 * whose rule may quote a timeout, and whose facts have their own times.
 */
function isGeneralRule({ why, kind }: Chapter, sentence: string): boolean {
  return why === null && kind !== 'launch' && (kind === 'fault' || !/\d/.test(sentence))
}

/** A chapter's title with its remark in parentheses, which are full-width if the remark is Chinese. */
export function chapterHeading({ title, remark }: Chapter): string {
  if (remark === '') return title
  return /[\u3400-\u9fff]/.test(remark)
    ? `${title.replace(/。$/, '')}（${remark}）`
    : `${title.replace(/\.$/, '')} (${remark})`
}

/** ` [5.0–90.0 s]`; empty for a brief chapter, and if the title does not hold during it. */
function periodText({ fromMs, toMs, summaryMs, outcome }: Chapter): string {
  if (summaryMs !== undefined || toMs - fromMs < MIN_PRINTED_PERIOD_MS) return ''
  // The end of a launch is rounded, to match "took 7.1 s". Other ends are rounded down, so that an app that is said to
  // wait was really still waiting at the printed time.
  return ` [${secondsText(fromMs)}–${secondsText(toMs, outcome === 'running' ? Math.round : Math.floor)} s]`
}
