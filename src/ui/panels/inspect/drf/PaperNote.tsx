/** Note for `two-frameworks`, the DRF paper's example: cites the paper, and gives the shares once no more tasks fit. */
import { agentViews, sumUsage } from '#derive/cluster/agents.ts'
import { tasksOn } from '#derive/cluster/tasks.ts'
import { waitingAt } from '#derive/cluster/waiting.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { ReactNode } from 'react'
import { useSession } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { type DrfWords, percent, useDrfWords } from './drfText.ts'

function resultOf(words: DrfWords, moment: TraceMoment): string | null {
  const agents = agentViews(moment)
  const tasks = agents.flatMap((agent) => tasksOn(moment, agent))
  const fits = waitingAt(moment, Infinity).shown.some(({ need }) =>
    agents.some(({ unused }) => need.cpus <= unused.cpus && need.mem <= unused.mem),
  )
  if (fits || tasks.length === 0 || tasks.some(({ state }) => state !== 'TASK_RUNNING')) return null
  const { usedBy, total } = sumUsage(agents)
  const parts = moment.scenario.frameworks.map(({ id }) => {
    const used = usedBy.find(([framework]) => framework === id)?.[1]
    const share = used ? Math.max(used.cpus / total.cpus, used.mem / total.mem) : 0
    return { name: frameworkName(id), count: tasks.filter(({ owner }) => owner.framework === id).length, share }
  })
  const partsText = words.list(
    parts.map((part) => words.t('result.part', { ...part, share: percent(words, part.share) })),
  )
  const isAsInPaper =
    parts.map(({ count }) => count).join() === '3,2' && parts.every(({ share }) => Math.abs(share - 2 / 3) < 1e-9)
  return words.t(isAsInPaper ? 'result.paper' : 'result.other', { parts: partsText })
}

export function PaperNote({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const words = useDrfWords()
  if (useSession(({ base }) => base) !== 'two-frameworks') return null
  const result = resultOf(words, moment)
  return (
    <>
      {result === null ? null : <p data-lead>{result}</p>}
      <p>{words.t('paper')}</p>
    </>
  )
}
