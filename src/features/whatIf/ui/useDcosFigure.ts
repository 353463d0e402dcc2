/** Mesos waits for 5 missed pings and DC/OS for 20, so an outage's What if link also gives the figure for DC/OS. */
import type { Result } from '#narration/result/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { planAt, questionOf } from '#features/whatIf/narration/plan.ts'
import { DCOS_FLAGS } from '#model/import/dcos.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { useMemo } from 'react'
import { useBranch, useWords } from '#ui/widgets/context.ts'
import { useSteadyQuestion } from '#ui/widgets/useSteadyQuestion.ts'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'
import { timeText } from './wording.ts'

const LIMIT = DCOS_FLAGS.master.maxAgentPingTimeouts

/** The row of What if for that limit. Empty until it is simulated, and if the outage does not end in it. */
export function useDcosFigure(latest: TraceMoment, result: Result | null): string {
  const words = useWords('whatIf')
  const document = useBranch((branch) => branch.document)
  const { scenario } = latest
  const hasWaited = result?.waiting === null && result.phases.some(({ kind }) => kind === 'notice')
  const isWanted = hasWaited && scenario.master.maxAgentPingTimeouts !== LIMIT && !isLargeCluster(scenario)
  const asked = useSteadyQuestion({ now: latest, document }, String(isWanted))
  const question = useMemo(() => {
    const planned = isWanted && planAt(asked.now, asked.document, words, { setting: 'missedPings' })
    return planned && planned.ok ? questionOf(planned.value, LIMIT) : null
  }, [isWanted, asked.now, asked.document, words])
  const reply = useWorkerAnswer(question)
  if (reply.state !== 'answered' || reply.answer.state !== 'done') return ''
  const { isShort, downMs, shortMs } = reply.answer.outcome.service
  if (isShort || shortMs === 0) return ''
  const time = timeText(words, downMs || shortMs)
  return words.t(downMs > 0 ? 'dcos.down' : 'dcos.degraded', { limit: LIMIT, time })
}
