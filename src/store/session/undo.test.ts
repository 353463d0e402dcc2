// @module-tag long
import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { restoreWorkspace } from '../persistence/restore.ts'
import { parseWorkspace, savedWork } from '../persistence/workspace.ts'
import { currentBranch } from './session.ts'
import { canUndoOrRedo } from './undo.ts'

const MARKERS = [{ ordinal: 20, at: 0, name: 'here' }]
const FRAMES = [{ caption: 'a moment', ordinal: 20, at: 0, width: 10, height: 10, z: 'AA' }]

/** A session in which an action has made the branch `b1`, with a marker and a storyboard. */
function branched() {
  const { app, work } = nearApp()
  const { intents, store } = app
  intents.openDocument(TWO_FRAMEWORKS, { name: 'two', base: null })
  work()
  for (const ordinal of [60, 20]) intents.seek({ ordinal, at: currentBranch(store.getState()).trace.at[ordinal] })
  intents.act({ do: 'crashMaster' }, 'crash')
  intents.setMarkers(MARKERS)
  app.opener.writer.setBranch(app.store.getState().current, { frames: FRAMES })
  work()
  const state = () => `${store.getState().branchIds.join(' ')} at ${store.getState().current}`
  return { app, work, intents, store, state, branch: () => currentBranch(store.getState()) }
}

describe('undo', () => {
  it('takes back an action that made a branch, and redo repeats it', () => {
    const { intents, store, state, branch, work } = branched()
    const { document, trace } = branch()
    intents.undo()
    expect([state(), branch().document]).toEqual(['b0 at b0', TWO_FRAMEWORKS])
    expect(canUndoOrRedo(store.getState(), 'undo')).toBe(false)
    intents.redo()
    work()
    expect(state()).toBe('b0 b1 at b1')
    expect(branch()).toMatchObject({ document, markers: MARKERS, frames: FRAMES })
    expect(branch().trace.count).toBe(trace.count)
  })

  it.each([
    ['in place', 60, 'b0 at b0'],
    ['in a new branch', 20, 'b0 b1 at b1'],
  ])('cannot redo an undone branch after a new action %s', (_, ordinal, expected) => {
    const { intents, store, state, branch } = branched()
    intents.undo()
    intents.seek({ ordinal, at: branch().trace.at[ordinal] })
    expect(intents.act({ do: 'crashAgent' }, 'invalid')).toBe(false)
    expect(canUndoOrRedo(store.getState(), 'redo')).toBe(true)
    intents.act({ do: 'crashAgent', agent: TWO_FRAMEWORKS.agents[0].id }, 'agent')
    expect([state(), canUndoOrRedo(store.getState(), 'redo')]).toEqual([expected, false])
  })

  it('brings back a closed branch with its work, and redo closes it again', () => {
    const { intents, state, branch } = branched()
    intents.closeBranch('b1')
    intents.undo()
    expect(state()).toBe('b0 b1 at b1')
    expect(branch()).toMatchObject({ name: 'crash', markers: MARKERS, frames: FRAMES, cursor: { ordinal: 20 } })
    intents.redo()
    expect(state()).toBe('b0 at b0')
  })

  it('takes back edits and closings in the reverse of their order', () => {
    const { intents, state, branch } = branched()
    intents.closeBranch('b1')
    intents.edit({ ...TWO_FRAMEWORKS, seed: 99 }, 'seed', 'b0')
    intents.undo()
    expect([state(), branch().document]).toEqual(['b0 at b0', TWO_FRAMEWORKS])
    intents.undo()
    expect(state()).toBe('b0 b1 at b1')
  })

  it('gives a closed branch a new id if its own was taken', () => {
    const { intents, store, branch } = branched()
    intents.closeBranch('b1')
    intents.branchHere('other')
    intents.switchBranch('b0')
    intents.undo()
    expect(branch().name).toBe('crash')
    expect(store.getState().branchIds.map((id) => store.getState().branches[id].name)).toEqual([
      'two',
      'crash',
      'other',
    ])
  })

  it('brings back a closed branch after a reload', () => {
    const { intents, store } = branched()
    intents.closeBranch('b1')
    const stored = JSON.parse(JSON.stringify({ version: 1, ...savedWork(store.getState()) }))
    const { app } = nearApp()
    restoreWorkspace(app.opener.writer, parseWorkspace(stored, 'w'))
    app.intents.undo()
    expect(currentBranch(app.store.getState())).toMatchObject({ name: 'crash', markers: MARKERS, frames: FRAMES })
  })
})
