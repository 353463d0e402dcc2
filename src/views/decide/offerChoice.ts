/**
 * Data for the exercise "Now you decide", in which the user answers an offer in place of Marathon: the offered
 * resources, the waiting apps, and the answer that the simulated Marathon gave. An `ordinal` is the index of a
 * record in the run's trace.
 */
import type { Decision } from '#model/offerExplanations.ts'
import { parseTaskId } from '#model/marathon/ids.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { type CpusAndMemory, parseCpusAndMemory } from '#narration/launchSteps/amount.ts'

/** A waiting app, with the resources of one instance. */
export interface WaitingApp extends CpusAndMemory {
  readonly id: string
}

export interface OfferChoice {
  readonly framework: string
  readonly agent: string
  /** Last part of the offer's id, such as `O13`. */
  readonly offer: string
  readonly offered: CpusAndMemory
  readonly waiting: readonly WaitingApp[]
}

/** The apps that an answer launches, one id per instance; empty if the offer is declined. */
export type LaunchedApps = readonly string[]

/** Maximum number of waiting apps that the exercise shows. */
const MAX_WAITING = 12

/** The framework's apps that have instances in Marathon's launch queue. */
function waitingApps(trace: TraceStore, ordinal: number, framework: string): readonly WaitingApp[] {
  return appsAt(trace, ordinal).flatMap(({ framework: owner, point: snapshot }) => {
    const { id, queued, app: definition } = snapshot
    const { cpus, mem } = (definition ?? {}) as { readonly cpus?: number; readonly mem?: number }
    const isWaiting = owner === framework && queued > 0 && cpus !== undefined && mem !== undefined
    return isWaiting ? [{ id, cpus, memMb: mem }] : []
  })
}

/** Sets up the exercise for the offer that arrives at `ordinal`. `decision` names that offer and its resources. */
export function offerChoice(trace: TraceStore, ordinal: number, decision: Decision): OfferChoice {
  const { framework, agent, offer = '', resources = '' } = decision
  const waiting = waitingApps(trace, ordinal, framework).slice(0, MAX_WAITING)
  return { framework, agent, offer, offered: parseCpusAndMemory(resources), waiting }
}

/** Resources of an offer that remain after these launches. */
export function leftoverResources({ offered, waiting }: OfferChoice, launched: LaunchedApps): CpusAndMemory {
  return launched.reduce((leftover, id) => {
    const { cpus = 0, memMb = 0 } = waiting.find((app) => app.id === id) ?? {}
    // Round to thousandths, as Mesos does.
    return { cpus: Math.round((leftover.cpus - cpus) * 1000) / 1000, memMb: leftover.memMb - memMb }
  }, offered)
}

/** The resource that is missing for an app, or null if it fits. */
export function lackingResource({ cpus, memMb }: WaitingApp, leftover: CpusAndMemory): 'cpus' | 'memory' | null {
  if (cpus > leftover.cpus) return 'cpus'
  return memMb > leftover.memMb ? 'memory' : null
}

/** Marathon tries its apps in random order, so it can give any answer after which no other app fits. */
export function couldMarathonChoose(choice: OfferChoice, launched: LaunchedApps): boolean {
  const leftover = leftoverResources(choice, launched)
  return choice.waiting.every((app) => launched.includes(app.id) || lackingResource(app, leftover) !== null)
}

/** Number of records after an offer's arrival in which the answer is searched. */
const MAX_SEARCHED_RECORDS = 4000

interface AcceptOrDeclineBody {
  readonly offerIds?: readonly string[]
  readonly operations?: readonly { readonly taskInfos?: readonly { readonly taskId: string }[] }[]
}

/** What the simulated Marathon launched on the offer that arrived at `ordinal`; null if it has not answered yet. */
export function findSchedulerAnswer(trace: TraceStore, ordinal: number, choice: OfferChoice): LaunchedApps | null {
  for (let i = ordinal; i < Math.min(trace.count, ordinal + MAX_SEARCHED_RECORDS); i += 1) {
    if (trace.typeOf(i) !== 'sent' || !/^(ACCEPT|DECLINE)$/.test(trace.nameAt(i))) continue
    const { offerIds, operations } = trace.body(i) as AcceptOrDeclineBody
    if (!offerIds?.some((id) => id.endsWith(`-${choice.offer}`) || id === choice.offer)) continue
    const tasks = (operations ?? []).flatMap(({ taskInfos }) => taskInfos ?? [])
    return tasks.map(({ taskId }) => parseTaskId(taskId)?.app ?? taskId)
  }
  return null
}

/** Ids of the apps with a running task, and of those with a waiting instance. */
export type AppStates = Readonly<Record<'running' | 'waiting', readonly string[]>>

export function appStatesAt(trace: TraceStore, ordinal: number, framework: string): AppStates {
  const snapshots = appsAt(trace, ordinal).flatMap((app) => (app.framework === framework ? [app.point] : []))
  const idsOf = (test: (snapshot: (typeof snapshots)[number]) => boolean) => snapshots.filter(test).map(({ id }) => id)
  return { running: idsOf(({ running }) => running > 0), waiting: idsOf(({ queued }) => queued > 0) }
}
