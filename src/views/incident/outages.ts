/** Trouble that is over: past outages of the master and the schedulers, and chapters that are no longer bad news. */
import { faultsRepairedBy } from '#facts/history/faults.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { outagesOf, stepAt, stepsUntil, troubledComponentsUntil } from '#facts/history/steps.ts'
import type { Chapter, LaneId } from '#narration/chapters/chapter.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { isStuck, workloadOfChapter } from '#narration/result/subject.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export interface PastOutage {
  readonly component: string
  readonly lane: LaneId
  readonly fromMs: number
  readonly toMs: number
}

export function pastOutages({ history }: Scan, now: TraceMoment): readonly PastOutage[] {
  return troubledComponentsUntil(history, now.ordinal).flatMap((component) => {
    if (component.kind === 'agent') return []
    const lane: LaneId = component.kind === 'master' ? 'master' : `framework:${component.id}`
    return outagesOf(component, now)
      .filter(({ state, open }) => state === 'down' && !open)
      .map(({ fromMs, toMs }) => ({ component: component.id, lane, fromMs, toMs }))
  })
}

export function isTroubleOver({ trace, scenario, ordinal }: TraceMoment, chapter: Chapter): boolean {
  const scan = scanOf(trace, scenario)
  const workload = workloadOfChapter(scan, chapter)
  if (workload && chapter.outcome !== 'refused') {
    const isSuperseded = Boolean(scan.chaptersById.get(chapter.id)?.nextChapterAt(ordinal))
    return isSuperseded || (!isStuck(chapter) && !lacksInstances(workload, ordinal))
  }
  const actions = stepsUntil(scan.history.actions, ordinal)
  const { subject, firstOrdinal } = chapter
  const joined = scan.chaptersById.get(chapter.id)?.joinedActions ?? []
  return [{ agent: subject ?? '', ordinal: firstOrdinal }, ...joined].every((fault) => {
    const isLater = (step: { readonly ordinal: number }): boolean => step.ordinal > fault.ordinal
    const steps = scan.history.component(fault.agent)?.steps ?? []
    if (!stepAt(steps, ordinal)?.states.length) return steps.some(isLater) || actions.some(isLater)
    return (
      stepsUntil(steps, ordinal).some((step) => isLater(step) && step.states.length === 0) ||
      actions.some((action) => faultsRepairedBy(scan, action).some((one) => one.ordinal === fault.ordinal))
    )
  })
}
