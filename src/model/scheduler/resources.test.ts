import { expect, it } from 'vitest'
import { readResources } from './resources.ts'

it('reports a resource of type SET', () => {
  const errors: string[] = []
  readResources(errors, [{ name: 'disks', type: 'SET', set: { item: ['ssd'] } }])
  expect(errors).toEqual(['Resources of type SET are not simulated'])
})
