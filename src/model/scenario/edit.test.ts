import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Action, ScenarioDocument } from './document.ts'
import { identicalUntilMs, withAction } from './edit.ts'
import { parseScenario } from './parse.ts'
import { aScenarioDocument, anAction } from './scenario.fixture.ts'

const crash = (atMs: number, agent = 'a1'): Action => ({ atMs, do: 'crashAgent', agent })
const DOCUMENT: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'a1' }, { id: 'a2' }],
  frameworks: [],
  actions: [crash(10), crash(30)],
}

describe('edits of a document', () => {
  it('add an action after the others of its millisecond', () => {
    const { actions } = withAction(DOCUMENT, crash(10, 'a2'))
    const parsed = parseScenario({ ...DOCUMENT, actions })
    expect(parsed.ok && parsed.value.actions.map(({ atMs, agent }) => [atMs, agent])).toEqual([
      [10, 'a1'],
      [10, 'a2'],
      [30, 'a1'],
    ])
    expect(DOCUMENT.actions).toHaveLength(2)
  })
})

describe('identicalUntilMs', () => {
  it('is the time of the first different action', () => {
    expect(identicalUntilMs(DOCUMENT, withAction(DOCUMENT, crash(20)))).toBe(20)
    expect(identicalUntilMs(DOCUMENT, { ...DOCUMENT, actions: DOCUMENT.actions?.slice(0, 1) })).toBe(30)
    expect(identicalUntilMs(DOCUMENT, { ...DOCUMENT, actions: [crash(10), crash(25)] })).toBe(25)
  })

  it('compares actions in the order of their times, not of the document', () => {
    expect(identicalUntilMs(DOCUMENT, { ...DOCUMENT, actions: [crash(30), crash(10)] })).toBe(Infinity)
  })

  it('is 0 if the clusters differ, and the earlier end if only the ends differ', () => {
    expect(identicalUntilMs(DOCUMENT, { ...DOCUMENT, seed: 5 })).toBe(0)
    expect(identicalUntilMs(DOCUMENT, { ...DOCUMENT, agents: [{ id: 'a1' }] })).toBe(0)
    expect(identicalUntilMs({ ...DOCUMENT, untilMs: 90 }, DOCUMENT)).toBe(90)
    expect(identicalUntilMs({ ...DOCUMENT, title: 'x' }, DOCUMENT)).toBe(Infinity)
  })

  it('is symmetric, and never later than the time of an added action', async () => {
    await fc.assert(
      fc.property(aScenarioDocument, anAction, (document, action) => {
        const edited = withAction(document, action)
        expect(identicalUntilMs(document, document)).toBe(Infinity)
        expect(identicalUntilMs(document, edited)).toBe(action.atMs)
        expect(identicalUntilMs(edited, document)).toBe(action.atMs)
      }),
      { numRuns: 50 },
    )
  })
})
