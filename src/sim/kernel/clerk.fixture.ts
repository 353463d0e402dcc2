/** A cluster whose state changes without a record: a clerk counts jobs when its service time is over. */
import { refuseVerbatim } from '#model/errors/refusal.ts'
import { setup } from 'xstate'
import type { Api, ClusterDefinition, Definition } from './definition.ts'

const SERVICE_MS = 3
const JOB_EVERY_MS = 10

interface ClerkData {
  done: number
}

const CLERK: Definition<Api<ClerkData>> = {
  kind: 'clerk',
  machine: setup({ types: { events: {} as { type: string } }, actions: { count: () => {} } }).createMachine({
    id: 'clerk',
    initial: 'working',
    states: { working: { on: { job: { actions: 'count' } } } },
  }),
  data: () => ({ done: 0 }),
  effects: {
    count: (api) => {
      api.data.done += 1
    },
  },
}

const CLIENT: Definition<Api<object>> = {
  kind: 'client',
  machine: setup({ types: { events: {} as { type: string } }, actions: { order: () => {} } }).createMachine({
    id: 'client',
    initial: 'ordering',
    states: { ordering: { entry: 'order', on: { tick: { actions: 'order' } } } },
  }),
  data: () => ({}),
  effects: {
    order: (api) => {
      api.send('clerk', 'job', null)
      api.startTimer('tick', JOB_EVERY_MS, { type: 'tick' })
    },
  },
}

/** The cluster refuses every action; the reason names the number of jobs done. */
export const CLERKS: ClusterDefinition = {
  definitions: new Map([CLERK, CLIENT].map((definition) => [definition.kind, definition as unknown as Definition])),
  entry: () => undefined,
  boot: () => [
    {
      process: 'clerk',
      host: 'clerk',
      startAtMs: 0,
      members: [{ kind: 'clerk', id: 'clerk', input: null, serviceMs: SERVICE_MS }],
    },
    { process: 'client', host: 'client', startAtMs: 5, members: [{ kind: 'client', id: 'client', input: null }] },
  ],
  actions: {
    crashAgent: {
      whyNot: (api) => refuseVerbatim(`${(api.dataOf('clerk') as ClerkData).done} jobs are done`),
      perform: () => {},
    },
  },
  invariants: [],
}
