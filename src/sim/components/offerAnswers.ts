/** The action `answerOffer`: the user, in place of the scheduler, accepts or declines the next offer of an agent. */
import { refuse } from '#model/errors/refusal.ts'
import type { Filters } from '#model/messages/objects.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionDefinition, SimEvent } from '../kernel/definition.ts'
import { currentScheduler, passToScheduler } from './schedulerInstances.ts'
import { refuseNotRunning } from './parts/notRunning.ts'

export interface OfferAnswer {
  /** Ids of apps or tasks, one for each launch; empty: the offer is declined. */
  readonly launch: readonly string[]
  /** Duration of a decline's filter; null: the framework's default. */
  readonly refuseMs: number | null
}

/** Answers by agent. */
export type OfferAnswers = Map<string, OfferAnswer>

export function storeManualAnswer(answers: OfferAnswers, event: SimEvent): void {
  const { agent, launch, refuseMs } = event as unknown as ActionOf<'answerOffer'>
  answers.set(agent, { launch: launch ?? [], refuseMs: refuseMs ?? null })
}

/** Returns and removes the answer for an offer of an agent: it is used only once. */
export function takeManualAnswer(answers: OfferAnswers, agent: string): OfferAnswer | null {
  const answer = answers.get(agent) ?? null
  answers.delete(agent)
  return answer
}

export function declineFilters(answer: OfferAnswer | null, defaults: Filters): Filters {
  return answer === null || answer.refuseMs === null ? defaults : { refuseSeconds: answer.refuseMs / 1000 }
}

export const ANSWER_OFFER: ActionDefinition<ActionOf<'answerOffer'>> = {
  whyNot: (api, { framework }) => {
    const spec = api.scenario.frameworks.find(({ id }) => id === framework)
    if (spec?.kind !== 'marathon' && spec?.kind !== 'batch') return refuse('answersOffersItself', { framework })
    return api.stateOf(currentScheduler(api, framework)) === null ? refuseNotRunning(api, framework) : null
  },
  perform: passToScheduler,
}
