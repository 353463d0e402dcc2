import { describe, expect, it } from 'vitest'
import { addAllocation, liveOrder, replaceAllocation, setWeight, sortedRows, subtractAllocation } from './sorter.ts'
import { activate, addClient, deactivate, makeTotals, removeClient, Sorter } from './sorterTree.ts'
import { sorterOrder } from './views.fixture.ts'

/** Creates a sorter over one column with a total of 100. The tag of a client is its index in the list. */
function aSorter(clients: readonly string[], flat = false): Sorter {
  const sorter = new Sorter({ ...makeTotals(), milli: [100_000], counted: [true] }, flat)
  clients.forEach((client, tag) => {
    addClient(sorter, client, tag)
    activate(sorter, client)
  })
  return sorter
}

const leaves = (sorter: Sorter) =>
  sorterOrder(sorter)
    .filter(({ leaf }) => leaf)
    .map(({ name }) => name)
const countOf = (sorter: Sorter, name: string) => sorterOrder(sorter).find((row) => row.name === name)?.count

describe('the sorter', () => {
  it('orders by share, then by number of allocations, then by name', () => {
    const sorter = aSorter(['d', 'c', 'b', 'a'])
    addAllocation(sorter, 'a', [3000])
    addAllocation(sorter, 'b', [2000])
    subtractAllocation(sorter, 'b', [2000])
    expect(sorterOrder(sorter).map(({ name, decidedBy }) => [name, decidedBy])).toEqual([
      ['c', null],
      ['d', 'name'],
      ['b', 'count'],
      ['a', 'share'],
    ])
  })

  it('divides the share by the weight, set before or after the client was added', () => {
    const sorter = aSorter(['a'])
    setWeight(sorter, 'b', 4)
    addClient(sorter, 'b', 1)
    activate(sorter, 'b')
    addAllocation(sorter, 'a', [2000])
    addAllocation(sorter, 'b', [4000])
    expect(leaves(sorter)).toEqual(['b', 'a'])
    setWeight(sorter, 'a', 8)
    expect(leaves(sorter)).toEqual(['a', 'b'])
  })

  it('applies the weight of a subtree to the whole subtree, and not to its virtual leaf', () => {
    const sorter = aSorter(['a', 'a/b', 'c'])
    setWeight(sorter, 'a', 4)
    addAllocation(sorter, 'a', [4000])
    addAllocation(sorter, 'a/b', [2000])
    addAllocation(sorter, 'c', [2000])
    expect(leaves(sorter)).toEqual(['a/b', 'a/.', 'c'])
    expect(sorterOrder(sorter).find(({ name }) => name === 'a/.')?.share).toBeCloseTo(0.04, 12)
  })

  it('keeps the first weight of a tree without a client of its own until the tree is removed', () => {
    const sorter = aSorter(['a/b', 'c'])
    const first = () => leaves(sorter)[0]
    addAllocation(sorter, 'a/b', [2000])
    addAllocation(sorter, 'c', [1000])
    expect(first()).toBe('c')
    setWeight(sorter, 'a', 4)
    expect(first()).toBe('c')
    removeClient(sorter, 'a/b')
    addClient(sorter, 'a/b', 0)
    activate(sorter, 'a/b')
    addAllocation(sorter, 'a/b', [2000])
    expect(first()).toBe('a/b')
  })

  it('takes the weight of a tree that is set before its first share is computed', () => {
    const sorter = aSorter(['a/b', 'c'])
    setWeight(sorter, 'a', 4)
    addAllocation(sorter, 'a/b', [2000])
    addAllocation(sorter, 'c', [1000])
    expect(leaves(sorter)).toEqual(['a/b', 'c'])
  })

  it('lets a client with children compete with them, and makes it a leaf again when they are removed', () => {
    const sorter = aSorter(['a'])
    addAllocation(sorter, 'a', [1000])
    addClient(sorter, 'a/b', 1)
    activate(sorter, 'a/b')
    addAllocation(sorter, 'a/b', [2000])
    expect(leaves(sorter)).toEqual(['a/.', 'a/b'])
    expect([countOf(sorter, 'a'), countOf(sorter, 'a/.'), countOf(sorter, 'a/b')]).toEqual([2, 1, 1])
    removeClient(sorter, 'a/b')
    expect(leaves(sorter)).toEqual(['a'])
    expect(countOf(sorter, 'a')).toBe(2)
    expect(sorter.root.held).toEqual([1000])
  })

  it('keeps an inactive client inactive when it gets children and when they are removed', () => {
    const sorter = aSorter(['a', 'z'])
    deactivate(sorter, 'a')
    addClient(sorter, 'a/b', 2)
    expect(leaves(sorter)).toEqual(['z'])
    activate(sorter, 'a/b')
    expect(leaves(sorter)).toEqual(['a/b', 'z'])
    removeClient(sorter, 'a/b')
    expect(leaves(sorter)).toEqual(['z'])
    activate(sorter, 'a')
    expect(leaves(sorter)).toEqual(['a', 'z'])
  })

  it('removes inner nodes without children, with their counts', () => {
    const sorter = aSorter(['a/b/c'])
    addAllocation(sorter, 'a/b/c', [1000])
    removeClient(sorter, 'a/b/c')
    addClient(sorter, 'a', 1)
    activate(sorter, 'a')
    expect(sorterOrder(sorter)).toMatchObject([{ name: 'a', leaf: true, count: 0, share: 0 }])
  })

  it('counts no allocation when a part of one is replaced', () => {
    const sorter = aSorter(['a'])
    addAllocation(sorter, 'a', [5000])
    replaceAllocation(sorter, 'a', [4000], [1000])
    expect(sorterOrder(sorter)).toMatchObject([{ count: 1, share: 0.02 }])
  })

  it('can list names with a slash as flat names', () => {
    expect(leaves(aSorter(['x/1', 'x'], true))).toEqual(['x', 'x/1'])
    expect(() => liveOrder(aSorter(['x']))).toThrow('flat')
  })

  it('keeps the list of tags during grants, and updates the live order', () => {
    const sorter = aSorter(['a', 'b', 'c'], true)
    const tags = sortedRows(sorter)
    const live = liveOrder(sorter)
    addAllocation(sorter, 'a', [1000], 0)
    expect(tags).toEqual([0, 1, 2])
    expect(live.map(({ path }) => path)).toEqual(['b', 'c', 'a'])
    expect(sortedRows(sorter)).toEqual([1, 2, 0])
  })
})
