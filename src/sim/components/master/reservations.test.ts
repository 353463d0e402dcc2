import { describe, expect, it } from 'vitest'
import type { VolumeOperation } from '../operations.ts'
import { toResources } from '../resourceText.ts'
import { isValidConversion } from './reservations.ts'

const RESERVED = 'disk(prod):200;disk(prod)[data:path]:100;disk(dev):300'

function isValid(type: VolumeOperation['type'], volumes: string, remaining = RESERVED): boolean {
  const site = { agent: { name: 'a1', reserved: toResources(RESERVED) }, remaining: toResources(remaining) }
  return isValidConversion(site as unknown as Parameters<typeof isValidConversion>[0], { type, volumes })
}

describe('a persistent volume', () => {
  it('is created from reserved and offered disk', () => {
    expect(isValid('CREATE', 'disk(prod)[more:path]:200')).toBe(true)
    expect(isValid('CREATE', 'disk(prod)[more:path]:201')).toBe(false)
    expect(isValid('CREATE', 'disk[more:path]:10', 'disk:10')).toBe(false)
    expect(isValid('CREATE', 'disk(prod):10')).toBe(false)
    expect(isValid('CREATE', '')).toBe(false)
  })

  it('has a unique id for its role and agent, offered or not', () => {
    expect(isValid('CREATE', 'disk(prod)[data:other]:10')).toBe(false)
    expect(isValid('CREATE', 'disk(prod)[data:path]:10', 'disk(prod):200')).toBe(false)
    expect(isValid('CREATE', 'disk(dev)[data:path]:10')).toBe(true)
  })

  it('must not share its id with another one of the same CREATE', () => {
    expect(isValid('CREATE', 'disk(dev)[x:one]:10;disk(dev)[x:two]:10')).toBe(false)
    expect(isValid('CREATE', 'disk(dev)[x:one]:10;disk(dev)[y:one]:10')).toBe(true)
  })

  it('in use is not offered and cannot be destroyed', () => {
    expect(isValid('DESTROY', 'disk(prod)[data:path]:100')).toBe(true)
    expect(isValid('DESTROY', 'disk(prod)[data:path]:100', 'disk(prod):200')).toBe(false)
  })
})
