import { expect, it } from 'vitest'
import { loseSilentTaskgroups } from './apps.ts'

it('a finished task stays finished when its silent taskgroup is lost', () => {
  const tasks = new Map(Object.entries({ a: 'finish', b: 'running' }))
  const groups = new Map([['g', { id: 'g', status: 'running', lastUpdateAt: 0, tasks }]])
  const api = {
    id: 'bcs',
    now: 1_200_000,
    data: { store: { groups } },
    sendEvent: () => true,
    startTimer: () => undefined,
  }
  loseSilentTaskgroups(api as never) // -- a stub of what the effect reads
  expect([...tasks.values()]).toEqual(['finish', 'lost'])
})
