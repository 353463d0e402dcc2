/** The sentences of the narration, and how long each takes to read. */
import type { Words } from '#content/locales/words.ts'
import type { OverviewRow } from '#narration/chapters/chapter.ts'
import { Phrases } from '#narration/text/phrases.ts'

export interface Sentence {
  readonly text: string
  /** The numbers of the row's arrows, such as "6" or "9–12"; may be empty. */
  readonly step: string
  readonly row: OverviewRow
  readonly readMs: number
  /** For a launch's status on its way back: the hops, which are played one by one. Otherwise 0. */
  readonly hopCount: number
  /** Whether it would be false beside the rows that follow. */
  readonly endsWithRow: boolean
  /** Set if it stands for all further turns of a contest or rounds of an upgrade. */
  readonly isSummary?: true
}

/** The usual limits for subtitles: 200 words a minute, or 6 Chinese characters a second. */
const READ_MS = { word: 300, han: 167, least: 1500 }

function readingMs(text: string): number {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  const words = count(/[^\s\p{sc=Han}，。：；、（）]+/gu)
  return Math.max(READ_MS.least, words * READ_MS.word + count(/\p{sc=Han}/gu) * READ_MS.han)
}

/** The row's own headline, "3 instances are running", would be ahead of the update. Null for other rows. */
function travelText({ events, taskState, hops, owner, isTrouble }: OverviewRow, words: Words): string | null {
  const isRunning = events?.kind === 'status' && taskState === 'TASK_RUNNING' && !isTrouble
  if (!isRunning || !owner || hops[0]?.from !== 'executors' || hops.length < 3) return null
  const phrases = new Phrases(words)
  if (hops.at(-1)?.to === 'client') return phrases.t('head.travels.client')
  return phrases.t('head.travels.scheduler', { scheduler: phrases.framework(owner.framework) })
}

/** With `isWholeLaunch`, an accept speaks for the rest of its launch too. */
export function sentenceOf(row: OverviewRow, isWholeLaunch: boolean, words: Words): Sentence {
  // Marathon's health events also travel as step 12, which the list has had by then.
  const isHealthEvent = row.events?.kind.includes('healthy')
  const steps = isWholeLaunch || isHealthEvent || row.turnHeadline ? [] : row.hops.flatMap(({ step }) => step ?? [])
  const travel = travelText(row, words)
  const text =
    (isWholeLaunch ? row.launchHeadline : travel) ??
    (row.isTrouble ? undefined : row.turnHeadline) ??
    row.caption.headline
  const step = [...new Set([steps[0], steps.at(-1)])].join('–')
  return {
    text,
    step,
    row,
    readMs: readingMs(text),
    hopCount: travel ? row.hops.length : 0,
    endsWithRow: travel !== null,
  }
}

/** Takes the place of a sentence, and says that those like it are left out from here on. */
export function summaryOf({ row }: Sentence, words: Words): Sentence {
  const text = new Phrases(words).t(row.events?.kind === 'kill' ? 'wave.more' : 'turn.more')
  return { text, step: '', row, readMs: readingMs(text), hopCount: 0, endsWithRow: false, isSummary: true }
}
