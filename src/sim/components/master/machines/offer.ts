/**
 * State machine of an offer: from OUTSTANDING to exactly one final state. Source: master.cpp, offer, accept, _accept,
 * decline, offerTimeout, rescindOffer, discardOffer.
 */
import { setupMachine } from '../../define.ts'
import type { OFFER_EFFECTS } from '../offers.ts'

export const offerMachine = setupMachine<typeof OFFER_EFFECTS>().createMachine({
  id: 'offer',
  initial: 'outstanding',
  states: {
    outstanding: {
      entry: 'armOfferTimeout', // Only if --offer_timeout is set.
      on: {
        accept: { target: 'accepted', actions: 'endAccepted' },
        decline: { target: 'declined', actions: 'endDeclined' },
        discard: { target: 'discarded', actions: 'endDiscarded' },
        rescind: { target: 'rescinded', actions: 'endRescinded' },
        offerTimeout: { target: 'rescinded', actions: 'endAtTimeout' },
      },
    },
    accepted: { type: 'final' },
    declined: { type: 'final' },
    discarded: { type: 'final' },
    rescinded: { type: 'final' },
  },
})
