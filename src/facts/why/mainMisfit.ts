/** An agent can fail several checks at once. Views that name only one choose it here, so that they match the caption. */
import type { Misfit } from '#model/explanation.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appsAt } from '../trace/seriesIndex.ts'
import { needOf } from './declineFacts.ts'
import { type Diagnosis, pendingWorkloadOf } from './explain.ts'
import { noRoomCause } from './roomCauses.ts'
import { makeFitSearch } from './search.ts'
import { taskHistoryStepAt } from './taskReality.ts'

const NO_CAUSE: Diagnosis = { why: null, facts: {} }

/** The misfit that the diagnosis of the wait blames, if this agent has it. Otherwise the agent's first misfit. */
export function mainMisfit<T extends Misfit>(misfits: readonly T[], { why, facts }: Diagnosis): T | undefined {
  // `together` lists the needs that no agent meets, as in `cpus:2;mount:500;ports`.
  const blamed = new Set((facts.together ?? facts.resource ?? '').split(';').map((need) => need.split(':')[0]))
  const isBlamed = (misfit: Misfit): boolean => blamed.has(needOf(misfit).split(':')[0])
  // In a role that the app does not accept, every resource counts as missing, however much of it is free.
  const wrongRole = misfits.find(({ reason }) => reason === 'UnfulfilledRole')
  return wrongRole ?? misfits.find(({ reason }) => reason === why) ?? misfits.find(isBlamed) ?? misfits[0]
}

/**
 * Why an app does not fit, at a moment when Marathon is answering offers. Leaves out the agents whose offers it has just
 * accepted, because the master still counts those resources as free.
 */
export function diagnoseAtDecline(moment: TraceMoment, app: string): Diagnosis {
  const pending = pendingWorkloadOf(moment, { app })
  if (!pending?.demand) return NO_CAUSE
  const inTransit = appsAt(moment.trace, moment.ordinal).flatMap(({ framework, point }) =>
    point.tasks.filter(({ id, condition }) => condition === 'Provisioned' && !taskHistoryStepAt(moment, framework, id)),
  )
  const accepted = new Set(inTransit.map(({ agent }) => agent))
  const search = makeFitSearch(moment, pending, pending.demand)
  const agentFits = search.agentFits.filter(({ snapshot }) => !accepted.has(snapshot.agent))
  return noRoomCause({ ...search, agentFits }) ?? NO_CAUSE
}
