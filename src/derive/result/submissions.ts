/** The shared result of apps that are submitted together. It does not depend on their order. */
import { greatest, sort } from 'd3'
import type { Chapter } from '../overview/chapter.ts'
import { submissionsOf } from './change.ts'
import type { Context, Lead } from './context.ts'
import { isStuck, workloadOfChapter } from './subject.ts'

const isRefused = ({ outcome }: Chapter): boolean => outcome === 'refused'

/** They are judged by one that is stuck or refused, or else by the slowest. */
export function submissionsLead(context: Context, leadOfChapter: (chapter: Chapter) => Lead): Lead | null {
  const { now, scan, overview, phrases, change } = context
  const submissions = submissionsOf(change, now.ordinal)
  if (submissions.length < 2) return null
  const chapters = overview.chaptersAt(now.ordinal)
  const byId = new Map(chapters.map((one) => [one.id, one]))
  const newest = new Map(chapters.filter((one) => !isRefused(one)).map((one) => [workloadOfChapter(scan, one), one]))
  const own = submissions.flatMap(({ id, workload, subject, action }) => {
    const first = byId.get(id)
    const chapter = (first && !isRefused(first) && workload?.history && newest.get(workload.history)) || first
    const owner = { framework: workload?.framework ?? String(action?.['framework']), app: workload?.id ?? subject }
    return chapter ? { name: owner.app || phrases.t('anApp'), owner, chapter } : []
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
  const worst = sorted.find(isBad) ?? greatest(running, ({ chapter }) => chapter.toMs) ?? sorted[0]
  if (!worst) return null
  const peers = sorted.flatMap((one) => {
    const { name, owner, chapter } = one
    return one === worst ? [] : { name, owner, text: chapter.result, affected: null, isTrouble: isBad(one) }
  })
  const [lead, { name, chapter }] = [{ ...leadOfChapter(worst.chapter), peers }, worst]
  if (isRefused(chapter)) return { ...lead, headline: phrases.t('launches.refused', { name }) }
  if (!isRunning(worst) || running.length < 2) return lead
  const detail = () => phrases.t('launches.last', { name, result: chapter.result })
  const outcome = phrases.t('launches.headline', { count: running.length })
  const ms = phrases.words.hidesCauses ? 0 : lead.launchMs
  const headline = ms ? phrases.t('launch.headline', { outcome, time: phrases.duration(ms) }) : outcome
  return { ...lead, headline, detail }
}
