/**
 * Has one worker run the trials of a plan, one after another: the chosen value, then the fixed rows. A newly chosen
 * value aborts the trial under way. In a small run the slider's other stops follow, so that a drag finds them ready.
 */
import { MAX_WAIT_MS, type Plan, questionOf } from '#features/whatIf/narration/plan.ts'
import type { Outcome, TrialAnswer } from '#features/whatIf/model/trial.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import type { SettingValue } from '#model/settings/types.ts'
import { sort } from 'd3'
import { useMemo } from 'react'
import { useApp, useBranch } from '#ui/widgets/context.ts'
import { useKeyedState } from '#ui/widgets/useKeyedState.ts'
import { useWorkerAnswer } from '#ui/widgets/useWorkerAnswer.ts'

/** A run with fewer records takes a fraction of a second. */
const SMALL_RUN_RECORDS = 20_000

export type RowState =
  | TrialAnswer
  | { readonly state: 'failed'; readonly reason: string }
  | { readonly state: 'queued' }

export interface Trials {
  /** With the period that all rows count over. */
  readonly plan: Plan
  readonly stateOf: (value: SettingValue) => RowState
  readonly isBusy: boolean
  /** In a large cluster, missing rows wait for the user's request. */
  readonly request: { readonly isMade: boolean; readonly set: (isMade: boolean) => void } | null
}

export const outcomeOf = (row: RowState): Outcome | undefined => (row.state === 'done' ? row.outcome : undefined)

export function useTrials(planned: Plan, chosen: SettingValue): Trials {
  const { workers } = useApp()
  const isLarge = useBranch(({ scenario }) => isLargeCluster(scenario))
  const [isRequested = false, setRequested] = useKeyedState<boolean>(planned)
  const [failures, setFailures] = useKeyedState<ReadonlyMap<SettingValue, RowState>>(planned)
  const [leastEndMs = planned.toMs, setLeastEndMs] = useKeyedState<number>(planned)
  const toMs = Math.max(leastEndMs, planned.endFor(chosen))
  const plan = useMemo(() => ({ ...planned, toMs }), [planned, toMs])

  const known = (value: SettingValue): RowState | undefined => {
    const reply = workers.knownReply(questionOf(plan, value))
    return reply?.ok ? reply.answer : failures?.get(value)
  }
  const fixed = plan.values.map(known)
  const missing = [chosen, plan.place.value, ...plan.values].filter((value) => !known(value))
  const isSmall =
    !isLarge &&
    fixed.every((row) => row?.state === 'refused' || (row?.state === 'done' && row.records < SMALL_RUN_RECORDS))
  const distance = (stop: SettingValue): number => Math.abs(plan.stops.indexOf(stop) - plan.stops.indexOf(chosen))
  const ahead = isSmall ? sort(plan.stops, distance).filter((stop) => !known(stop)) : []
  const [next] = isLarge && !isRequested ? [] : [...missing, ...ahead]
  const asked = useWorkerAnswer(next === undefined ? null : questionOf(plan, next))

  if (next !== undefined && asked.state === 'failed')
    setFailures(new Map(failures).set(next, { state: 'failed', reason: asked.why }))
  const lengthMs = toMs - plan.fromMs
  if (2 * lengthMs <= MAX_WAIT_MS && fixed.some((row) => row && outcomeOf(row)?.isUnderWay))
    setLeastEndMs(toMs + lengthMs)
  else if (isRequested && missing.length === 0) setRequested(false)

  const running = (asked.state === 'asking' && asked.part) || ({ state: 'running', progress: 0 } as const)
  return {
    plan,
    stateOf: (value) => known(value) ?? (value === next ? running : { state: 'queued' }),
    isBusy: missing.length > 0,
    request: isLarge ? { isMade: isRequested, set: setRequested } : null,
  }
}
