/**
 * Pairs the chapters of two compared runs, so that the same chapter can be open in both diagrams. A chapter is one
 * episode of a run, such as the launch of an app or an agent's outage.
 */
import { group } from 'd3'
import type { Chapter } from '#narration/chapters/chapter.ts'

/** `left` is the current branch (A), `right` the compared one (B). */
export type SideName = 'left' | 'right'
export type Both<T> = Readonly<Record<SideName, T>>

export const SIDES: readonly SideName[] = ['left', 'right']

export function forBothSides<T>(make: (side: SideName) => T): Both<T> {
  return { left: make('left'), right: make('right') }
}

/** A side is null if its run has no such chapter. */
export type ChapterPair = Both<Chapter | null>

export function eitherChapter({ left, right }: ChapterPair): Chapter {
  return (left ?? right) as Chapter
}

export function isSameOutcome({ left, right }: ChapterPair): boolean {
  return left?.title === right?.title && left?.remark === right?.remark && left?.outcome === right?.outcome
}

/**
 * Chapters are a pair if they have the same kind and subject: first those that begin at the same time, then the others
 * in their order. The result is sorted by time.
 */
export function pairChapters({ left, right }: Both<readonly Chapter[]>): readonly ChapterPair[] {
  const partners = new Map<Chapter, Chapter>()
  const unpaired = new Set(right)
  const subjectKey = ({ kind, subject }: Chapter): string => `${kind} ${subject}`
  const subjectAndTimeKey = (chapter: Chapter): string => `${subjectKey(chapter)} ${chapter.fromMs}`
  for (const keyOf of [subjectAndTimeKey, subjectKey]) {
    const candidates = group(unpaired, keyOf)
    for (const chapter of left) {
      const partner = partners.has(chapter) ? undefined : candidates.get(keyOf(chapter))?.shift()
      if (!partner) continue
      partners.set(chapter, partner)
      unpaired.delete(partner)
    }
  }
  const pairs: ChapterPair[] = [
    ...left.map((chapter) => ({ left: chapter, right: partners.get(chapter) ?? null })),
    ...[...unpaired].map((chapter) => ({ left: null, right: chapter })),
  ]
  return pairs.sort((a, b) => eitherChapter(a).fromMs - eitherChapter(b).fromMs)
}
