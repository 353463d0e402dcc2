import { expect, it } from 'vitest'
import { resourcesOf } from '#model/resources.ts'
import type { BcsApi } from './data.ts'
import { rankedOffers } from './pool.ts'

it('ranks the offer of an agent that was added to a live cluster by its free share', () => {
  const actions: object[] = []
  const scenario = { agents: [{ id: 'idle', resources: resourcesOf('cpus:4;mem:4096') }], actions }
  const pool = new Map([['idle', { offer: { hostname: 'idle', resources: 'cpus:4;mem:4096' }, since: 0 }]])
  const api = { scenario, now: 1000, data: { pool, lostAt: new Map() } } as unknown as BcsApi
  const ranking = () => rankedOffers(api).map(({ hostname }) => hostname)
  expect(ranking()).toEqual(['idle'])

  actions.push({ atMs: 1000, do: 'addAgent', agent: { id: 'busy', resources: 'cpus:4;mem:4096' } })
  pool.set('busy', { offer: { hostname: 'busy', resources: 'cpus:1;mem:1024' }, since: 1000 })
  expect(ranking()).toEqual(['idle', 'busy'])
})
