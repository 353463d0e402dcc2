/** Finds the chapters that the page lists as one line: those of many batch jobs that begin or end at about one time. */
import type { Chapter } from './chapter.ts'

const MIN_JOBS = 9
const MAX_GAP_MS = 1000

/** The group of each chapter that is in one. */
export function jobGroupsOf<C extends Chapter>(chapters: readonly C[]): ReadonlyMap<C, readonly C[]> {
  const groups: C[][] = []
  for (const chapter of chapters) {
    if (!chapter.jobPart) continue
    const group = groups.findLast(([first]) => first?.jobPart === chapter.jobPart)
    if (group && chapter.fromMs - (group.at(-1) as C).fromMs <= MAX_GAP_MS) group.push(chapter)
    else groups.push([chapter])
  }
  const large = groups.filter((group) => frameworkCount(group) >= MIN_JOBS)
  return new Map(large.flatMap((group) => group.map((chapter) => [chapter, group] as const)))
}

export const frameworkCount = (group: readonly Chapter[]): number =>
  new Set(group.map(({ owner }) => owner?.framework)).size
