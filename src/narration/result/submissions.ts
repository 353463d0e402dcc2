/** The shared result of apps that are submitted or rolled back together, or of a job's killed tasks. It does not depend on their order. */
import { greatest, max, sort } from 'd3'
import { IN_FLIGHT_MS, isProcessRunning, stepAt } from '#facts/history/steps.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { hasEnded, memberChapters } from '../chapters/facts.ts'
import { tasksNamedBy } from '../chapters/scan/actionTargets.ts'
import type { ChapterLog } from '../chapters/scan/types.ts'
import { submissionsOf } from './change.ts'
import type { Context, Lead } from './context.ts'
import { isStuck, workloadOfChapter } from './subject.ts'

const isRefused = ({ outcome }: Chapter): boolean => outcome === 'refused'

/** For a stopped job whose tasks have all ended for the master. A lost task's process may still be running. */
function stoppedJobLead({ now, scan, phrases }: Context, { action, firstOrdinal }: ChapterLog) {
  if (action?.do !== 'stopJob' || action.impossible !== undefined) return null
  const job = String(action['job'])
  const tasks = tasksNamedBy(scan, action, firstOrdinal)
  const ends = tasks.map((task) => stepAt(task.steps, now.ordinal))
  if (!ends.every((step) => step?.state === 'ended')) return null
  const killed = ends.filter(({ end }) => end.status === 'TASK_KILLED').length
  const lost = ends.filter(({ end }) => end.status !== 'TASK_KILLED' && end.cause === 'lost').length
  const running = tasks.filter((task) => isProcessRunning(task, now.ordinal)).length
  const counts = scan.history.workload(job, String(action['framework']))?.counts ?? []
  const withdrawn = (stepAt(counts, firstOrdinal - 1)?.wanted ?? 0) - tasks.length
  const sentences = [
    killed > 0 && phrases.t('stoppedJob.killed', { count: killed }),
    lost > 0 && phrases.t('stoppedJob.lost', { count: lost }),
    withdrawn > 0 && phrases.t('stoppedJob.withdrawn', { count: withdrawn }),
    phrases.t('stoppedJob.noMore'),
  ]
  return {
    headline: phrases.t(running > 0 ? 'stoppedJob.running' : 'stoppedJob.headline', { job, count: running }),
    detail: () => sentences.filter(Boolean).join(phrases.words.gap),
  }
}

/** A job was stopped, or several tasks were killed at once, each with an action of its own. */
export function killsLead(context: Context, leadOfChapter: (chapter: Chapter) => Lead): Lead | null {
  const { now, overview, phrases, change } = context
  const { actions } = change
  const isDoneKill = ({ action, events: [first] }: ChapterLog): boolean =>
    action?.do === 'killTask' && first?.task !== undefined && hasEnded(first.task, now.ordinal)
  const [first, second] = actions
  const kills = second &&
    actions.every(isDoneKill) && { headline: phrases.t('kills.headline', { count: actions.length }) }
  const texts = first && !second ? stoppedJobLead(context, first) : kills
  const last = texts && overview.chaptersAt(now.ordinal).findLast(({ id }) => id === actions.at(-1)?.id)
  return last ? { ...leadOfChapter(last), ...texts } : null
}

/** They are judged by one that is stuck or refused, or else by the slowest. */
export function submissionsLead(context: Context, leadOfChapter: (chapter: Chapter) => Lead): Lead | null {
  const { now, scan, overview, phrases, change } = context
  const rollback = change.actions.find(({ action }) => action?.do === 'cancelDeployment')
  const submissions = rollback
    ? [rollback, ...memberChapters(rollback, now.ordinal)]
    : submissionsOf(change, now.ordinal)
  if (submissions.length < 2) return null
  const chapters = overview.chaptersAt(now.ordinal)
  const byId = new Map(chapters.map((one) => [one.id, one]))
  const newest = new Map(chapters.filter((one) => !isRefused(one)).map((one) => [workloadOfChapter(scan, one), one]))
  const own = submissions.flatMap(({ id, workload, subject, action }) => {
    const first = byId.get(id)
    const chapter = (first && !isRefused(first) && workload?.history && newest.get(workload.history)) || first
    const owner = { framework: workload?.framework ?? String(action?.['framework']), app: workload?.id ?? subject }
    return chapter
      ? { name: owner.app ? phrases.nameOf({ ...owner, id: owner.app }) : phrases.t('anApp'), owner, chapter }
      : []
  })
  if (own.some(({ chapter }) => chapter.outcome === null)) return null
  const isRunning = ({ chapter }: (typeof own)[number]): boolean => chapter.outcome === 'running'
  const isBad = ({ chapter }: (typeof own)[number]): boolean => isStuck(chapter) || isRefused(chapter)
  const sorted = sort(
    own,
    ({ chapter }) => !isStuck(chapter),
    (one) => !isBad(one),
    isRunning,
    ({ name }) => name,
  )
  const running = sorted.filter(isRunning)
  // Of launches that end almost together, the one that ends last need not be the one whose stated time is longest.
  const lastMs = max(running, ({ chapter }) => chapter.toMs) ?? 0
  const slowest = () =>
    greatest(
      sort(running, ({ chapter }) => -chapter.toMs).filter(({ chapter }) => lastMs - chapter.toMs < IN_FLIGHT_MS),
      ({ chapter }) => leadOfChapter(chapter).launchMs ?? 0,
    )
  const worst = sorted.find(isBad) ?? slowest() ?? sorted[0]
  if (!worst) return null
  const peers = sorted.flatMap((one) => {
    const { name, owner, chapter } = one
    return one === worst ? [] : { name, owner, text: chapter.result, affected: null, isTrouble: isBad(one) }
  })
  const [lead, { name, chapter }] = [{ ...leadOfChapter(worst.chapter), peers }, worst]
  if (isRefused(chapter)) return { ...lead, headline: phrases.t('launches.refused', { name }) }
  if (rollback && own.every((one) => one.chapter.outcome === 'stopped')) {
    const detail = () => phrases.t('launches.removed', { names: phrases.truncatedList(sorted.map((one) => one.name)) })
    return { ...lead, headline: phrases.t('launches.gone', { count: own.length }), detail, peers: [] }
  }
  if (!isRunning(worst) || running.length < 2) return lead
  // If even the last one has launched nothing, its caption says that its definition is unchanged.
  if (!lead.launchMs && submissions.some(({ action }) => action?.do === 'updateApp')) return lead
  const detail = () => phrases.t('launches.last', { name, result: chapter.result })
  const outcome = phrases.t('launches.headline', { count: running.length })
  const ms = phrases.words.hidesCauses ? 0 : lead.launchMs
  const headline = ms ? phrases.t('launch.headline', { outcome, time: phrases.duration(ms) }) : outcome
  return { ...lead, headline, detail }
}
