import { expect, it } from 'vitest'
import { resourcesOf } from '../../resources.ts'
import { allocateOnAgent } from './freeResources.ts'
import { parseMasterResponse } from './read.ts'

it('reads an attribute that is a set', () => {
  const attributes = [{ name: 'disks', type: 'SET', set: { item: ['ssd', 'hdd'] } }]
  const { agents } = parseMasterResponse({ get_agents: { agents: [{ agent_info: { attributes } }] } })
  expect(agents[0].attributes).toEqual({ disks: '{ssd, hdd}' })
})

it('takes a reservation only once for a task that also has unreserved resources', () => {
  const both = resourcesOf('cpus:1;cpus(web):1')
  expect(allocateOnAgent({ free: both }, both, 'web')).toEqual(both)
})
