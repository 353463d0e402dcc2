// @module-tag long
import { expect, it } from 'vitest'
import { makeRng, nextInt } from '#base/rng.ts'
import { repetitions } from '#model/scenario/repeats.ts'
import { SessionDocument } from './sessionDocument.ts'

const START = { version: 1, agents: [], frameworks: [] }
const framework_id = { value: '0f198548-99ed-4d90-bcac-697641bcbbe8-0001' }
const offerId = (n: number, master = 'a') => ({ value: `${master}f198548-99ed-4d90-bcac-697641bcbbe8-O${n}` })
const decline = (...offer_ids: object[]) => ({ type: 'DECLINE', framework_id, decline: { offer_ids } })

/** Adds calls to a session's document. Returns how many fit. */
function fill(growth: SessionDocument, actions: readonly object[]): number {
  return actions.filter((action) => {
    const entry = growth.log.entryFor(action)
    if (!growth.fits([entry])) return false
    growth.add(entry)
    return true
  }).length
}

it('has room for the 68,000 declines of a day', () => {
  const day = Array.from({ length: 68_000 }, (_, n) => ({
    atMs: Math.floor(n / 5) * 6350 + (n % 5) * 12,
    do: 'call',
    framework: 'mine',
    call: decline(offerId(n)),
  }))
  expect(fill(new SessionDocument(START), day)).toBe(day.length)
})

it.each([1, 2, 3])('folds random calls so that they unfold to the same ones (seed %i)', (seed) => {
  const rng = makeRng(seed, 'calls')
  const some = () =>
    Array.from({ length: nextInt(rng, 0, 3) }, () => offerId(nextInt(rng, 0, 50), 'aab'[nextInt(rng, 0, 2)]))
  const calls = [
    () => decline(...some()),
    () => decline({ value: 'x-O007' }),
    () => ({ type: 'ACCEPT', accept: { offer_ids: some(), operations: [] }, framework_id }),
    () => ({ type: 'REVIVE', framework_id }),
  ]
  const actions = Array.from({ length: 1000 }, (_, n) => ({
    atMs: n * 10 + nextInt(rng, 0, 9),
    do: 'call',
    framework: 'ab'[nextInt(rng, 0, 1)],
    call: calls[nextInt(rng, 0, 3)](),
  }))
  const growth = new SessionDocument(START)
  fill(growth, actions)
  const expanded = growth.log.actions.flatMap(({ repeats = [], ...first }) => repetitions(first, repeats))
  expect(JSON.stringify(expanded.sort((a, b) => a.atMs - b.atMs))).toBe(JSON.stringify(actions))
  expect(growth.log.actions.length).toBeLessThan(800)
})
