/** At a result, one line stands for the chapters of the other apps that have lost instances through one cause. */
import { causeKey } from '#facts/history/causes.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { eventsUntil, stepAt, tasksOf } from '#facts/history/steps.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { groupBy, unique } from '#base/collections.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import { causesOfChapter } from '#narration/result/subject.ts'
import type { IncidentPlan } from './incident.ts'

export const isOtherApps = (id: string): boolean => id.startsWith('others-')

/** The line of each such chapter. */
function linesByChapter({ context, situation, ids }: IncidentPlan): ReadonlyMap<Chapter, Chapter> {
  const { scan, ordinal, chapters, period, result } = situation
  const losses = chapters.flatMap((chapter) => {
    const root = scan.chaptersById.get(chapter.id)?.root
    if (root?.origin !== 'loss' || root.firstOrdinal < period.ordinal || root.losses.length === 0) return []
    const isOther = root.workload?.isAppOrBcsProcess && root.workload.history !== result?.subject
    return isOther && !ids.includes(chapter.id) ? { chapter, root } : []
  })
  const lines = new Map<Chapter, Chapter>()
  // No action may come between the chapters of one line.
  const keyOf = (root: ChapterLog): string =>
    [stepAt(scan.history.actions, root.firstOrdinal)?.ordinal, ...causesOfChapter(scan, root).map(causeKey)].join()
  for (const group of groupBy(losses, ({ root }) => keyOf(root)).values()) {
    const newest = [...new Map(group.map(({ root, chapter }) => [root.workload?.history, chapter]))]
    if (newest.length < 2) continue
    // A replacement may go to a host that is dead already. It is no further loss.
    const lost = unique(
      group.flatMap(({ root }) =>
        tasksOf(eventsUntil(root.losses, ordinal)).filter(({ acceptOrdinal }) => acceptOrdinal < root.firstOrdinal),
      ),
    )
    // An app may have recovered in a later chapter, such as that of its upgrade.
    const count = newest.filter(
      ([app, { outcome }]) => outcome !== 'running' && app && lacksInstances(app, ordinal),
    ).length
    const label = context.words.t('others.label', { apps: newest.length, count: instanceCount(lost) })
    const [agent, otherAgent] = unique(lost.map((task) => task.agent))
    const line = {
      ...group[0].chapter,
      id: `others-${group[0].chapter.id}`,
      owner: null,
      label: agent && !otherAgent ? context.words.t('others.on', { label, agent }) : label,
      result: context.words.t(count > 0 ? 'others.open' : 'others.done', { count }),
      shortResult: '',
      isResultTrouble: count > 0,
    }
    for (const { chapter } of group) lines.set(chapter, line)
  }
  return lines
}

/** The chapters to list. A shared line stands above the first of its chapters, which follow only if it is expanded. */
export function withOtherAppLines(
  plan: IncidentPlan,
  opened: readonly Chapter[],
  toggled: ReadonlyMap<string, boolean> | undefined,
): readonly Chapter[] {
  const { chapters, result } = plan.situation
  const lines = result && linesByChapter(plan)
  if (!lines?.size) return chapters
  return unique(
    chapters.flatMap((chapter) => {
      const line = lines.get(chapter)
      if (!line) return chapter
      return toggled?.get(line.id) || opened.includes(chapter) ? [line, chapter] : line
    }),
  )
}
