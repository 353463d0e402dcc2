/** Finds when a state machine was created, and for what. */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { max } from 'd3'
import { offersUntil } from '#facts/trace/offers.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'

/** More than an offer, a kill or a deployment step ever has. */
const MAX_CHANGES = 12

/** The record at which a short-lived machine was last created, up to `ordinal`. */
export function creationOf(trace: TraceStore, id: string, ordinal: number): number | undefined {
  const changes = stateIndex(trace).history(id, ordinal, MAX_CHANGES)
  return changes.find(({ before }) => before === '')?.ordinal
}

/** The agent of the offer that has this machine at a record. */
export function agentOfOffer(trace: TraceStore, id: string, ordinal: number): string | undefined {
  const createdAt = creationOf(trace, id, ordinal)
  if (createdAt === undefined) return undefined
  for (const offer of offersUntil(trace, createdAt + 1))
    if (id === `master/offer:${offer.id.split('-').at(-1)}`) return offer.agent
  return undefined
}

/** The executor's own machine, for an agent's record of it. Null for any other machine, or if it never starts. */
export function executorOfRecord(trace: TraceStore, record: string): string | null {
  const [, agent, executor] = /^([^/]+)\/(executor:.+)$/.exec(record) ?? []
  return stateIndex(trace).at(`${executor}@${agent}`, trace.count)?.of ?? null
}

const deploymentsByStep = memoizePerTrace(() => new Map<number, string | null>())

/** A deployment begins, or announces its next step, just before it creates the step's machines. */
function deploymentOfStep(trace: TraceStore, scheduler: string, step: number): string | null {
  const prefix = `${scheduler}/deployment:`
  for (let i = step; trace.at[i] === trace.at[step]; i -= 1) {
    if (trace.typeOf(i) === 'state' && trace.machineAt(i).startsWith(prefix)) return trace.machineAt(i)
    if (trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'deployment_info')
      return prefix + String(fieldOf(fieldOf(trace.body(i), 'plan'), 'id'))
  }
  return null
}

/** The machine of the deployment that last changed a Marathon app, up to `ordinal`. */
export function deploymentOf(trace: TraceStore, scheduler: string, app: string, ordinal: number): string | null {
  const step = max(['scale', 'replace', 'stop'], (kind) => creationOf(trace, `${scheduler}/${kind}:${app}`, ordinal))
  if (step === undefined) return null
  return getOrAdd(deploymentsByStep(trace), step, () => deploymentOfStep(trace, scheduler, step))
}
