/** Compares the outcome of the DRF paper's example scenario with the result in the paper. */
import { agentViews, sumUsage } from '#narration/cluster/agents.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { tasksOn } from '#narration/cluster/tasks.ts'
import { waitingAt } from '#narration/cluster/waiting.ts'
import type { ReactNode } from 'react'
import { useSession } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useDrfWords, type DrfWords, percent } from './drfText.ts'

/** The outcome of the DRF paper's example: the frameworks run 3 and 2 tasks, with equal dominant shares. */
const PAPER_RESULT = { taskCounts: [3, 2], share: 2 / 3 }

/** Each framework's tasks and dominant share; null until all tasks run and no more fit. */
function finalSharesText(words: DrfWords, moment: TraceMoment): string | null {
  const agents = agentViews(moment)
  const tasks = agents.flatMap((agent) => tasksOn(moment, agent))
  const { shown: allWaiting } = waitingAt(moment, Infinity)
  const anotherTaskFits = allWaiting.some(({ need }) =>
    agents.some(({ unused }) => need.cpus <= unused.cpus && need.mem <= unused.mem),
  )
  if (anotherTaskFits || tasks.length === 0 || tasks.some(({ state }) => state !== 'TASK_RUNNING')) return null
  const { usedBy, total } = sumUsage(agents)
  const parts = moment.scenario.frameworks.map(({ id }) => {
    const used = usedBy.find(([framework]) => framework === id)?.[1]
    const share = used ? Math.max(used.cpus / total.cpus, used.mem / total.mem) : 0
    return { name: frameworkName(id), count: tasks.filter(({ owner }) => owner.framework === id).length, share }
  })
  const texts = parts.map((part) => words.t('result.part', { ...part, share: percent(words, part.share) }))
  const isAsInPaper =
    parts.map(({ count }) => count).join() === PAPER_RESULT.taskCounts.join() &&
    parts.every(({ share }) => Math.abs(share - PAPER_RESULT.share) < 1e-9)
  return words.t(isAsInPaper ? 'result.paper' : 'result.other', { parts: words.list(texts) })
}

/** For `two-frameworks`, the DRF paper's example: cites the paper, and gives the shares once no more tasks fit. */
export function PaperNote({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const words = useDrfWords()
  if (useSession(({ base }) => base) !== 'two-frameworks') return null
  const result = finalSharesText(words, moment)
  return (
    <>
      {result === null ? null : <p data-lead>{result}</p>}
      <p>{words.t('paper')}</p>
    </>
  )
}
