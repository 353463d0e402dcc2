/** Chooses the messages of the map: each hop that the Overview shows for one instance of a launch. */
import type { Launch } from '#model/loss.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { instancesInMessage } from '#facts/records/instances.ts'
import { type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { unique } from '#base/collections.ts'
import { planRows } from '#narration/chapters/rows/plan.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import { isPartOfLaunch, launchOfChapter } from '#narration/chapters/launches.ts'
import { canBeLost } from '#facts/recovery/messages.ts'

/** A row of the Overview may stand for a thousand declines. Each costs a run, which takes seconds in a large cluster. */
const MAX_SHARED_PER_ROW = { usual: 50, large: 4 }

export interface LossMap {
  readonly launch: Launch
  /** The instances that the launch starts, or else those that it stops. */
  readonly instances: readonly string[]
  /** `sent` records, from top to bottom. */
  readonly messages: readonly number[]
  /** How many further shared messages get no row. */
  readonly omittedCount: number
}

/** Null if the chapter is no launch. `instance` is an index into `instances`. */
export function lossMapOf(scan: Scan, chapterId: string, instance = 0): LossMap | null {
  const root = scan.chaptersById.get(chapterId)?.root
  const launch = root && launchOfChapter(scan, root)
  if (!root || !launch) return null
  const run = runIndex(scan.trace, scan.scenario)
  const rows = messageRows(scan, root)
  const instancesOf = (names: RegExp) =>
    rows.flat().flatMap((sent) => (names.test(scan.trace.nameAt(sent)) ? instancesInMessage(run, sent) : []))
  // An upgrade replaces an instance, so its map has a new one and an old one.
  const groups = [instancesOf(/^ACCEPT$/), instancesOf(/^KILL$/)].map(unique)
  const chosen = groups.flatMap((ids) => ids[instance] ?? ids[0] ?? [])
  const hops = rows.map((row) =>
    row.filter((sent) => isHopOf(run, sent, chosen) && canBeLost(run, sent) && isPartOfLaunch(scan, root, sent)),
  )
  const maxShared = MAX_SHARED_PER_ROW[isLargeCluster(scan.scenario) ? 'large' : 'usual']
  const messages = unique(hops.flatMap((row) => limitShared(run, row, maxShared)))
  return {
    launch,
    instances: groups.find((ids) => ids.length > 0) ?? [],
    messages,
    omittedCount: new Set(hops.flat()).size - messages.length,
  }
}

function messageRows(scan: Scan, root: ChapterLog): readonly (readonly number[])[] {
  return scan.chapters
    .filter((chapter) => chapter.root === root)
    .flatMap((chapter) => planRows(scan, chapter, scan.trace.count - 1))
    .map(({ events }) => [...new Set(events.flatMap(({ messages }) => messages))])
    .filter((row) => row.length > 0)
    .sort((a, b) => (a[0] as number) - (b[0] as number))
}

/** A shared message names no instance. */
function isHopOf(run: RunIndex, sent: number, chosen: readonly string[]): boolean {
  const instances = instancesInMessage(run, sent)
  return instances.length === 0 || instances.some((id) => chosen.includes(id))
}

function limitShared(run: RunIndex, row: readonly number[], max: number): readonly number[] {
  const omitted = new Set(row.filter((sent) => instancesInMessage(run, sent).length === 0).slice(max))
  return row.filter((sent) => !omitted.has(sent))
}
