/**
 * Asks the worker for the definition (chart) of the state machine with the id `of`. The trace does not record its
 * kind, so the question describes the machine: by its owner, and by the states and events that it has shown.
 */
import { stateIndex } from '#derive/trace/stateIndex.ts'
import type { Chart, ChartQuestion } from '#model/chart.ts'
import { ownerOf, roleOf } from '#model/roles.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import { useWorkerAnswer } from '../../../widgets/useWorkerAnswer.ts'

/** Number of transitions sent with the question: the newest suffice to identify the kind of machine. */
const MAX_SEEN = 60

function questionOf(session: Session, of: string): ChartQuestion {
  const { trace, scenario } = currentBranch(session)
  const owner = ownerOf(of) ?? of // The component of a child machine: `master` for `master/offer:O7`.
  const role = roleOf(owner, (id) => scenario.agents.some((agent) => agent.id === id))
  const [frameworkId] = owner.split('~') // A scheduler's second instance is `FRAMEWORK~2`.
  const framework = scenario.frameworks.find(({ id }) => id === frameworkId)?.kind ?? null
  const seen = stateIndex(trace).history(of, trace.count, MAX_SEEN)
  const states = [...new Set(seen.map(({ state }) => state))].sort()
  const events = [...new Set(seen.map(({ event }) => event))].sort()
  return { kind: 'chart', of, role, framework, states, events }
}

/** The chart of a component; undefined while it is loading, null if there is none. */
export function useChart(of: string): Chart | null | undefined {
  const request = useWorkerAnswer(questionOf(useApp().store.getState(), of))
  const chart = request.state === 'answered' ? request.answer : request.state === 'failed' ? null : undefined
  const [last, setLast] = useKeyedState<Chart | null>(of) // Undefined again when `of` changes.
  useEffect(() => {
    if (chart !== undefined) setLast(chart)
  }, [chart, setLast])
  // A machine's question changes as its run grows; its chart stays in view until the new answer is there.
  return chart === undefined ? last : chart
}
