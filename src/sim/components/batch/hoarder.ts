/**
 * A framework that keeps every offer without launching or declining. The offered resources count in its share and are
 * not offered to others. Source: docs/reference/mesos.md#misconceptions.
 */
import type { SentBy } from '#model/messages/channels.ts'
import type { HoarderSpec } from '#model/scenario/types.ts'
import type { Api, Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../define.ts'
import { scheduleTeardown, EXIT_EFFECTS, EXIT_STATES, frameworkSpec, rolesOf, startDriver } from '../schedulerLife.ts'
import { plainFrameworkInfo } from './frameworkInfo.ts'

interface HoarderData {
  readonly spec: HoarderSpec
  /** Number of tasks that wait for an offer, which `kernel/launchStep.ts` reads from every scheduler. */
  readonly pending: 0
  /** Ids of the offers that it keeps. */
  readonly held: Set<string>
}

type HoarderApi = Api<HoarderData, SentBy['scheduler']>

export const hoarderMachine = setupMachine<typeof EFFECTS>().createMachine({
  id: 'hoarder',
  initial: 'hoarding',
  entry: 'start',
  states: {
    hoarding: {
      on: {
        resourceOffers: { actions: 'holdOffers' },
        offerRescinded: { actions: 'forgetOffer' },
        disconnected: { actions: 'forgetAllOffers' },
        suppress: { actions: 'suppress' },
        revive: { actions: 'revive' },
        stopAt: { target: 'leaving', actions: 'teardown' },
        error: { target: 'leaving' },
      },
    },
    leaving: EXIT_STATES.leaving,
  },
})

function driverOf(api: HoarderApi): string {
  return `driver:${api.id}`
}

const on = receiver<HoarderApi, 'scheduler'>()

const EFFECTS = {
  start: (api) => {
    const { spec } = api.data
    const { suppressedRoles } = spec
    startDriver(api, 'driver', {
      frameworkInfo: plainFrameworkInfo(spec),
      suppressedRoles,
      implicitAcknowledgements: true,
    })
    scheduleTeardown(api, spec.stopAtMs)
  },
  holdOffers: on('resourceOffers', ({ data }, { body }) => body.offers.forEach(({ id }) => data.held.add(id))),
  forgetOffer: on('offerRescinded', ({ data }, { body }) => data.held.delete(body.offerId)),
  forgetAllOffers: (api) => api.data.held.clear(),
  suppress: (api, event) => api.send(driverOf(api), 'suppressOffers', { roles: rolesOf(event) }),
  revive: (api, event) => api.send(driverOf(api), 'reviveOffers', { roles: rolesOf(event) }),
  teardown: (api) => api.send(driverOf(api), 'stop', { failover: false }),
  ...EXIT_EFFECTS,
} satisfies Effects<HoarderApi>

export const HOARDER = defineComponent<HoarderApi>({
  kind: 'hoarder',
  machine: hoarderMachine,
  data: (input, scenario) => ({ spec: frameworkSpec('hoarder', input, scenario), pending: 0, held: new Set() }),
  effects: EFFECTS,
})
