import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { errorText } from './errors/text.ts'
import {
  addResources,
  containsRanges,
  containsResources,
  mergeRanges,
  type Range,
  formatResources,
  findLabel,
  labelsText,
  parseResources,
  quantities,
  resourcesOf,
  subtractRanges,
  subtractResources,
  withLabels,
  withoutVolumes,
  withRole,
} from './resources.ts'

const LABELS = labelsText({ task: 'db.1', framework: 'F-0000' })
const KEPT = `cpus(prod){${LABELS}}:1;disk(prod){${LABELS}}:5;disk(prod){${LABELS}}[db#data#1:data]:100;ports(prod){${LABELS}}:[1-3]`

describe('labels of a reservation', () => {
  it('are sorted by key, and each is found by its key', () => {
    expect(LABELS).toBe('framework:F-0000,task:db.1')
    expect([findLabel(LABELS, 'task'), findLabel(LABELS, 'framework'), findLabel(LABELS, 'tas')]).toEqual([
      'db.1',
      'F-0000',
      null,
    ])
  })

  it('are added by a reservation and removed by its end', () => {
    const plain = resourcesOf('cpus:1;ports:[1-3]')
    const reserved = withLabels(plain, 'prod', LABELS)
    expect(formatResources(reserved)).toBe(`cpus(prod){${LABELS}}:1;ports(prod){${LABELS}}:[1-3]`)
    expect(withRole(reserved, '*')).toEqual(plain)
  })
})

describe('resources with labels and volumes', () => {
  it('are printed as they were parsed', () => {
    expect(formatResources(resourcesOf(KEPT))).toBe(KEPT)
    expect(resourcesOf(KEPT).map(({ volume }) => volume)).toEqual([undefined, undefined, 'db#data#1:data', undefined])
  })

  it('are added only to resources with the same labels and volume', () => {
    const more = addResources(resourcesOf(KEPT), resourcesOf(`cpus:1;cpus(prod):1;cpus(prod){${LABELS}}:2`))
    expect(formatResources(more.filter(({ name }) => name === 'cpus'))).toBe(
      `cpus:1;cpus(prod):1;cpus(prod){${LABELS}}:3`,
    )
    expect(subtractResources(resourcesOf(KEPT), resourcesOf('cpus(prod):1;disk(prod):105'))).toEqual(resourcesOf(KEPT))
    expect(containsResources(resourcesOf(KEPT), resourcesOf(`disk(prod){${LABELS}}:100`))).toBe(false)
    expect(containsResources(resourcesOf(KEPT), resourcesOf(`disk(prod){${LABELS}}[db#data#1:data]:100`))).toBe(true)
    expect(containsResources(resourcesOf(KEPT), resourcesOf(`disk(prod){${LABELS}}[db#data#2:data]:1`))).toBe(false)
  })

  it('are summed by name', () => {
    expect(Object.fromEntries(quantities(resourcesOf(KEPT)))).toEqual({ cpus: 1000, disk: 105_000, ports: 3000 })
  })

  it('become the plain disk below them without their volumes', () => {
    expect(formatResources(withoutVolumes(resourcesOf(KEPT)))).toBe(
      `cpus(prod){${LABELS}}:1;disk(prod){${LABELS}}:105;ports(prod){${LABELS}}:[1-3]`,
    )
  })

  it.each([`cpus(prod){${LABELS}}:1`, 'disk(prod)[id:data]:10', 'cpus:1;disk(prod){a:b}[id:data]:10'])(
    'cannot be written into a document: %s',
    (text) => {
      const parsed = parseResources(text)
      expect(parsed.ok ? null : errorText(parsed.error)).toMatch(/is not of the form name:value$/)
    },
  )

  it('keep revocable resources unchanged', () => {
    expect(formatResources(resourcesOf('cpus{REV}:2;mem:5'))).toBe('cpus{REV}:2;mem:5')
  })
})

describe('ranges', () => {
  const ranges = fc.array(
    fc.tuple(fc.nat(40), fc.nat(4)).map(([low, more]): Range => [low, low + more]),
    { maxLength: 8 },
  )
  const numbers = (of: readonly Range[]): Set<number> =>
    new Set(of.flatMap(([low, high]) => Array.from({ length: high - low + 1 }, (_, i) => low + i)))

  it('are subtracted as sets of numbers, in any order', async () => {
    await fc.assert(
      fc.property(ranges, ranges, (from, taken) => {
        const holes = numbers(taken)
        const rest = new Set([...numbers(from)].filter((each) => !holes.has(each)))
        expect(numbers(subtractRanges(from, taken))).toEqual(rest)
      }),
    )
  })

  it('contain other ranges if every number is within', async () => {
    await fc.assert(
      fc.property(ranges, ranges, (whole, part) => {
        const all = numbers(whole)
        const isWithin = [...numbers(part)].every((each) => all.has(each))
        expect(containsRanges(mergeRanges(whole), part)).toBe(isWithin)
      }),
    )
  })

  it('are subtracted in one pass: 100,000 of 100,000', () => {
    const every = (step: number, from: number): Range[] =>
      Array.from({ length: 100_000 }, (_, i): Range => [i * step + from, i * step + from + 1])
    expect(subtractRanges(every(4, 0), every(4, 1))).toHaveLength(100_000)
  })
})
