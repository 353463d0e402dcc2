/** The v0 driver turns Mesos' messages into callbacks. Source: docs/reference/mesos.md#scheduler-callbacks. */
import { type Effects } from '../../kernel/definition.ts'
import { callBack, type DriverApi, on, statusForScheduler } from './data.ts'
import { forgetOffer, saveOffer } from './savedOffers.ts'

export const CALLBACK_EFFECTS = {
  resourceOffers: on('ResourceOffersMessage', (api, { body: { offers, pids } }) => {
    offers.forEach(({ id, slaveId }, index) => {
      const pid = pids[index] // `pids` has the agents' addresses, in the order of `offers`.
      if (pid !== undefined) saveOffer(api.data.savedOffers, { id, slaveId, pid })
    })
    callBack(api, 'resourceOffers', { offers })
  }),
  offerRescinded: on('RescindResourceOfferMessage', (api, { body: { offerId } }) => {
    forgetOffer(api.data.savedOffers, offerId)
    callBack(api, 'offerRescinded', { offerId })
  }),
  statusUpdate: on('StatusUpdateMessage', (api, { body: { update, pid } }) => {
    callBack(api, 'statusUpdate', { status: statusForScheduler(update, pid) })
  }),
  slaveLost: on('LostSlaveMessage', (api, { body: { slaveId } }) => {
    api.data.savedAgents.delete(slaveId)
    callBack(api, 'slaveLost', { slaveId })
  }),
  executorLost: on('ExitedExecutorMessage', (api, { body: { executorId, slaveId, status } }) => {
    callBack(api, 'executorLost', { executorId, slaveId, status })
  }),
  /** The message comes from the executor's agent or through the master, so the sender is not checked. */
  frameworkMessage: on('ExecutorToFrameworkMessage', (api, { body: { executorId, slaveId, data } }) => {
    callBack(api, 'frameworkMessage', { executorId, slaveId, data })
  }),
  /** Calls the scheduler's `error` callback. The driver has been aborted already. */
  error: on('FrameworkErrorMessage', (api, { body: { message } }) => callBack(api, 'error', { message })),
} satisfies Effects<DriverApi>
