import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

/** The request's chapter and its sequels. */
export function chaptersOfLaunch({ root }: Pick<ChapterLog, 'root'>): readonly ChapterLog[] {
  const chapters = [root]
  for (let { next } = root; next?.root === root; next = next.next) chapters.push(next)
  return chapters
}

export const hasLostAccept = (scan: Scan, launch: Pick<ChapterLog, 'root'>, cursor: number): boolean =>
  chaptersOfLaunch(launch).some(({ events }) =>
    events.some(({ kind, ordinal }) => kind === 'accept' && scan.deliveryAt(ordinal, cursor) === 'lost'),
  )
