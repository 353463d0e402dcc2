import { describe, expect, it } from 'vitest'
import { hashText } from '#base/rng.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { legacyStoryboardFrames } from './legacyStoryboards.ts'

const DOCUMENT = { version: 1, agents: [{ id: 'a' }], frameworks: [{ id: 'm', kind: 'marathon' }] } as const
const ACTED = { ...DOCUMENT, actions: [{ atMs: 9, do: 'crashMaster' }] } as const
const OTHER = { ...ACTED, agents: [{ id: 'b' }] } as const

function frame(caption: string) {
  return { caption, ordinal: 3, at: 7, width: 100, height: 50, z: 'AA' }
}

const hashOf = (document: ScenarioDocument): number => hashText(printScenario(document))

function storageWith(boards: unknown) {
  const text = typeof boards === 'string' ? boards : JSON.stringify({ version: 1, boards })
  return { getItem: () => text, setItem: () => undefined, removeItem: () => undefined }
}

describe('a storyboard stored by the released version', () => {
  const board = {
    hash: hashOf(DOCUMENT),
    start: hashOf(DOCUMENT),
    base: null,
    branch: 'b0',
    frames: [frame('near')],
  }

  it('belongs to the branch with its scenario, even after an action edited the scenario in place', () => {
    const storage = storageWith([board])
    const found = (id: string, document: ScenarioDocument) =>
      legacyStoryboardFrames(storage, { id, document, base: null })
    expect(found('b0', DOCUMENT)).toEqual([frame('near')])
    expect(found('b0', ACTED)).toEqual([frame('near')])
    expect(found('b2', ACTED)).toBeUndefined()
    expect(found('b0', OTHER)).toBeUndefined()
  })

  it('with an equal scenario takes precedence over a similar one', () => {
    const storage = storageWith([board, { ...board, hash: hashOf(ACTED), branch: 'b2', frames: [frame('exact')] }])
    expect(legacyStoryboardFrames(storage, { id: 'b0', document: ACTED, base: null })).toEqual([frame('exact')])
  })

  it('is read without its damaged frames, and ignored if the whole entry is damaged', () => {
    const { z: _, ...noPicture } = frame('x')
    const damaged = { ...board, frames: [3, noPicture, { ...frame('x'), width: -1 }, frame('good')] }
    const owner = { id: 'b0', document: DOCUMENT, base: null }
    expect(legacyStoryboardFrames(storageWith([7, damaged]), owner)).toEqual([frame('good')])
    expect(legacyStoryboardFrames(storageWith('{'), owner)).toBeUndefined()
    expect(legacyStoryboardFrames(storageWith('{"version":1,"boards":[3,{"hash":1}]}'), owner)).toBeUndefined()
  })
})
