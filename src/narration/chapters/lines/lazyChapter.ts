/**
 * Builds a `Chapter`, one entry in the Overview's list. Most of its fields come from its line, a summary such as
 * "Submit /api: running after 7.1 s". A line is costly to write, so these fields are getters that ask for it on demand.
 */
import type { Chapter } from '../chapter.ts'
import type { ChapterLine } from './line.ts'

/** How to read the fields of a `Chapter` that come from its line. The others are fixed when the chapter begins. */
const LINE_FIELDS = {
  toMs: (line, fromMs) => Math.max(fromMs, line.toMs ?? fromMs),
  summaryMs: (line) => line.summaryMs,
  label: (line) => line.label,
  result: (line) => line.result ?? '',
  shortResult: (line) => (line.result && line.shortResult) || '',
  isResultTrouble: (line) => line.isResultTrouble ?? false,
  title: (line) => line.title,
  remark: (line) => line.remark ?? '',
  outcome: (line) => line.outcome ?? null,
  why: (line) => line.why?.() ?? null,
  isTrouble: (line) => line.isTrouble ?? false,
} satisfies { [Field in keyof Chapter]?: (line: ChapterLine, fromMs: number) => Chapter[Field] }
const LINE_FIELD_NAMES = Object.keys(LINE_FIELDS) as (keyof typeof LINE_FIELDS)[]

/** `getLine` is called at every read of a field, so it should cache its result. */
export function lazyChapter(fixedFields: Omit<Chapter, keyof typeof LINE_FIELDS>, getLine: () => ChapterLine): Chapter {
  const chapter = { ...fixedFields }
  const defineGetter = (field: keyof Chapter, get: () => unknown) =>
    Object.defineProperty(chapter, field, { enumerable: true, get })
  for (const field of LINE_FIELD_NAMES) defineGetter(field, () => LINE_FIELDS[field](getLine(), chapter.fromMs))
  // Only a chapter about offers has the frameworks' DRF order. It is the order at the chapter's start.
  if (chapter.kind === 'offer') defineGetter('order', () => getLine().order)
  return chapter as Chapter
}

/** Compares two versions of one chapter. This reads the getters, so both lines get written. */
export function haveSameLine(a: Chapter, b: Chapter): boolean {
  return LINE_FIELD_NAMES.every((field) => a[field] === b[field])
}
