import { describe, expect, it } from 'vitest'
import type { VolumeOperation } from '../operations.ts'
import { toResources } from '../resourceText.ts'
import { conversionError } from './reservations.ts'

const RESERVED = 'disk(prod):200;disk(prod)[data:path]:100;disk(dev):300'

function faultOf(type: VolumeOperation['type'], volumes: string, remaining = RESERVED): string | null {
  const site = { agent: { name: 'a1', reserved: toResources(RESERVED) }, remaining: toResources(remaining) }
  return conversionError(site as unknown as Parameters<typeof conversionError>[0], { type, volumes })
}

describe('a persistent volume', () => {
  it('is created from reserved and offered disk', () => {
    expect(faultOf('CREATE', 'disk(prod)[more:path]:200')).toBe(null)
    expect(faultOf('CREATE', 'disk(prod)[more:path]:201')).toBe('The offer does not contain the resources')
    expect(faultOf('CREATE', 'disk[more:path]:10')).toBe(
      'Persistent volumes cannot be created from unreserved resources',
    )
    expect(faultOf('CREATE', 'disk(prod):10')).toBe('A volume must be a disk with a persistence id')
    expect(faultOf('CREATE', '')).toBe('No volumes are named')
  })

  it('has a unique id for its role and agent, offered or not', () => {
    const error = 'A persistence id is not unique'
    expect(faultOf('CREATE', 'disk(prod)[data:other]:10')).toBe(error)
    expect(faultOf('CREATE', 'disk(prod)[data:path]:10', 'disk(prod):200')).toBe(error)
    expect(faultOf('CREATE', 'disk(dev)[data:path]:10')).toBe(null)
  })

  it('must not share its id with another one of the same CREATE', () => {
    expect(faultOf('CREATE', 'disk(dev)[x:one]:10;disk(dev)[x:two]:10')).toBe('A persistence id is not unique')
    expect(faultOf('CREATE', 'disk(dev)[x:one]:10;disk(dev)[y:one]:10')).toBe(null)
  })

  it('in use is not offered and cannot be destroyed', () => {
    expect(faultOf('DESTROY', 'disk(prod)[data:path]:100')).toBe(null)
    expect(faultOf('DESTROY', 'disk(prod)[data:path]:100', 'disk(prod):200')).toBe(
      'The offer does not contain the resources',
    )
  })
})
