/** Descriptions of the actions on links and messages. */
import type { ActionName } from './actions.ts'
import type { ActionDescription } from './description.ts'
import { aWay, found } from './draws.ts'

export const NETWORK_DESCRIPTIONS = {
  cutLink: {
    about: 'All messages between the two components are lost.',
    group: 'network',
    menu: ['link', 1],
    undoneBy: 'healLink',
    draw: (c) => ({ between: c.ends() }),
  },
  cutOneWay: {
    about: 'Messages in one direction are lost; the other direction works. healLink ends it.',
    group: 'network',
    menu: ['link', 3],
    undoneBy: 'healLink',
    draw: (c) => {
      const [from, to] = c.ends()
      return { from, to }
    },
  },
  healLink: {
    about: 'The link works again.',
    group: 'network',
    menu: ['link', 2],
    draw: (c) => found('between', c.cutEnds()),
  },
  closeConnection: {
    about: 'A half-open connection: `of` notices that its connection to `peer` is closed, and `peer` does not.',
    group: 'network',
    draw: (c) => {
      const [of, peer] = c.ends()
      return { of, peer }
    },
  },
  setLatency: {
    about: 'Sets the latency of one link or of all links.',
    group: 'network',
    draw: (c) => ({ latencyMs: c.chance(50) ? [0, 1] : [1, 50] }),
  },
  loseNext: {
    about: 'The next messages from one component to the other are lost.',
    group: 'network',
    menu: ['nextMessage', 1],
    draw: (c) => aWay(c, { count: c.whole(1, 2) }),
  },
  duplicateNext: {
    about: 'The next messages from one component to the other arrive twice.',
    group: 'network',
    menu: ['nextMessage', 2],
    draw: (c) => c.way(),
  },
  delayNext: {
    about: 'The next message from one component to the other is delayed.',
    group: 'network',
    menu: ['nextMessage', 3],
    draw: (c) => aWay(c, { byMs: c.whole(10, 3000) }),
  },
  deliverAt: {
    about: 'Sets the arrival time of one message.',
    group: 'network',
    draw: (c) => {
      const message = c.message()
      return message === null ? null : { message, deliverMs: c.at + c.whole(1, 500) }
    },
  },
} satisfies { readonly [A in ActionName]?: ActionDescription }

export type NetworkAction = keyof typeof NETWORK_DESCRIPTIONS
