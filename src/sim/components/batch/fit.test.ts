import { describe, expect, it } from 'vitest'
import { formatResources, resourcesOf } from '#model/resources.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { Batch } from './data.ts'
import { firstFit, takeResources } from './fit.ts'

function aTask(keys: Partial<TaskSpec>): TaskSpec {
  return {
    id: 't',
    count: null,
    cpus: 1,
    mem: 128,
    disk: 0,
    gpus: 0,
    ports: 0,
    atMs: 0,
    runMs: null,
    exitCode: 0,
    ignoreSigterm: false,
    killGraceMs: null,
    perOffer: null,
    image: null,
    group: false,
    reserve: false,
    maxCompletionMs: null,
    ...keys,
  }
}

function batch(keys: Partial<TaskSpec>, next = 0): Batch {
  return { spec: aTask(keys), next }
}

function fitted(batches: readonly Batch[], offered: string, now = 0): readonly string[] {
  return firstFit(batches, offered, now).map(
    ({ batch: { spec }, first, resources }) => `${spec.id} ${first}+${resources.length}`,
  )
}

const OFFER = 'cpus:4;mem:1024;disk:100;ports:[31000-31003]'

describe('the first fit of tasks into an offer', () => {
  it('takes as many as fit', () => {
    expect(fitted([batch({ count: 9 })], OFFER)).toEqual(['t 0+4'])
    expect(fitted([batch({ count: 9, mem: 500 })], OFFER)).toEqual(['t 0+2'])
  })

  it('takes at most perOffer tasks of a kind', () => {
    expect(fitted([batch({ count: 9, perOffer: 1 }), batch({ id: 'u', count: 2 })], OFFER)).toEqual(['t 0+1', 'u 0+2'])
  })

  it('continues after the launched tasks', () => {
    expect(fitted([batch({ count: 5 }, 3)], OFFER)).toEqual(['t 3+2'])
    expect(fitted([batch({ count: 5 }, 5)], OFFER)).toEqual([])
  })

  it('omits tasks that are not due yet', () => {
    expect(fitted([batch({ atMs: 100 })], OFFER, 99)).toEqual([])
    expect(fitted([batch({ atMs: 100 })], OFFER, 100)).toEqual(['t 0+1'])
  })

  it('fits a later kind if an earlier one is too large', () => {
    expect(fitted([batch({ cpus: 5 }), batch({ id: 'u' })], OFFER)).toEqual(['u 0+1'])
  })

  it('takes a whole group with its executor, or none of it', () => {
    expect(fitted([batch({ count: 3, group: true })], OFFER)).toEqual(['t 0+3'])
    expect(fitted([batch({ count: 4, group: true })], OFFER)).toEqual([])
    expect(fitted([batch({ group: true })], 'cpus:4;mem:1024')).toEqual([])
  })

  it("takes a group's executor from reservations if the unreserved resources do not suffice", () => {
    const offer = 'cpus(prod):2;mem(prod):512;disk:100'
    expect(fitted([batch({ count: 2, group: true })], offer)).toEqual([])
    const [launch] = firstFit([batch({ group: true })], offer, 0)
    expect(launch?.executorResources).toBe('cpus(prod):0.1;mem(prod):32;disk:10')
  })
})

describe('the resources of a task', () => {
  const taken = (offered: string, keys: Partial<TaskSpec>): string | null => {
    const resources = takeResources(resourcesOf(offered), aTask(keys))
    return resources && formatResources(resources)
  }

  it('are taken from reservations first', () => {
    expect(taken('cpus:4;cpus(prod):1;mem:1024', { cpus: 1.5 })).toBe('cpus:0.5;cpus(prod):1;mem:128')
  })

  it('are never revocable', () => {
    expect(taken('cpus{REV}:4;mem:1024', {})).toBeNull()
  })

  it('include the lowest ports, from several ranges if one is too short', () => {
    expect(taken('cpus:1;mem:128;ports:[31000-31000,31005-31009]', { ports: 3 })).toBe(
      'cpus:1;mem:128;ports:[31000-31000,31005-31006]',
    )
    expect(taken('cpus:1;mem:128;ports:[31000-31001]', { ports: 3 })).toBeNull()
  })
})
