import { describe, expect, it } from 'vitest'
import type { NoMatchReason, UnusedOffer } from '#model/trace/series.ts'
import type { LauncherEntry } from './data.ts'
import { funnelSteps, lastOffersFunnel, emptyFunnel, countUnusedOffer, countUsedOffer } from './funnel.ts'

function aLauncher(): LauncherEntry {
  return {
    app: '/a',
    scheduled: new Map(),
    versions: new Map(),
    launchable: new Set(),
    funnel: emptyFunnel(),
    lastUsedAt: null,
    lastUnusedAt: null,
    lastUnusedOffers: new Map(),
  }
}

function unused(agent: string, at: number, ...reasons: readonly NoMatchReason[]): UnusedOffer {
  return { offer: `O${at}`, agent, at, resources: '', reasons: reasons.map((reason) => ({ reason })) }
}

describe('the funnel of unused offers', () => {
  it('contains all ten reasons in order; an offer declined for one does not reach the next', () => {
    const entry = aLauncher()
    countUnusedOffer(entry, unused('a', 1, 'UnfulfilledRole', 'InsufficientCpus'))
    countUnusedOffer(entry, unused('b', 2, 'InsufficientCpus', 'InsufficientMemory'))
    countUnusedOffer(entry, unused('c', 3, 'InsufficientPorts'))
    countUsedOffer(entry, 4)
    const steps = funnelSteps(entry.funnel)
    expect(steps).toHaveLength(10)
    expect(steps.map(({ processed }) => processed)).toEqual([4, 3, 3, 3, 3, 2, 2, 2, 2, 1])
    expect(steps.flatMap(({ reason, declined }) => (declined > 0 ? [`${reason} ${declined}`] : []))).toEqual([
      'UnfulfilledRole 1',
      'InsufficientCpus 1',
      'InsufficientPorts 1',
    ])
  })

  it('of the last offers counts the newest offer of each agent', () => {
    const entry = aLauncher()
    countUnusedOffer(entry, unused('a', 1, 'InsufficientCpus'))
    countUnusedOffer(entry, unused('a', 2, 'InsufficientMemory'))
    countUnusedOffer(entry, unused('b', 3, 'InsufficientMemory'))
    expect(funnelSteps(lastOffersFunnel(entry)).filter(({ declined }) => declined > 0)).toEqual([
      { reason: 'InsufficientMemory', processed: 2, declined: 2 },
    ])
    expect(entry.funnel.processed).toBe(3)
  })

  it('counts an offer without a reason only as processed', () => {
    const entry = aLauncher()
    countUnusedOffer(entry, unused('a', 1))
    expect(funnelSteps(entry.funnel).map(({ processed }) => processed)).toEqual(Array(10).fill(1))
  })
})
