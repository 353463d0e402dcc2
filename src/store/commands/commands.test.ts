import { describe, expect, it } from 'vitest'
import { commandById, sequencePrefixOf, runCommand } from './commands.ts'
import { nearApp, type NearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'

function opened(): NearApp {
  const near = nearApp()
  const document = {
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'red', kind: 'batch', refuseMs: 100 }],
    untilMs: 8000,
  }
  expect(near.app.intents.openDocument(document as never, { name: 'x', base: null })).toBe(true)
  near.work()
  near.app.intents.setView({ depth: 1 })
  return near
}

describe('the first key of a sequence', () => {
  it('is recognized, unless single keys are switched off', () => {
    const { app } = opened()
    expect(sequencePrefixOf(app, ['code:KeyG', 'g'])).toBe('g')
    expect(sequencePrefixOf(app, ['code:KeyJ', 'j'])).toBeNull()
    app.intents.setSettings({ shortcuts: false })
    expect(sequencePrefixOf(app, ['code:KeyG', 'g'])).toBeNull()
  })
})

describe('going to a lane', () => {
  it("selects the lane's last message before the cursor", () => {
    const { app } = opened()
    const { trace } = currentBranch(app.store.getState())
    const declines = Array.from({ length: trace.count }, (_, i) => i).filter(
      (i) => trace.type[i] === 0 && trace.nameAt(i) === 'DECLINE',
    )
    const at = declines[2] as number
    app.intents.seek({ ordinal: at, at: trace.at[at] as number })
    runCommand(app, 'goLane2')
    expect(app.store.getState().selection).toEqual({ kind: 'record', ordinal: at, showsDetails: true })
  })

  it('selects the lane itself if it has no message yet', () => {
    const { app } = opened()
    app.intents.seek({ ordinal: 0, at: 0 })
    runCommand(app, 'goLane3')
    expect(app.store.getState().selection).toMatchObject({ kind: 'component' })
    expect(commandById('goLane9').when?.(app)).toBe(false)
  })
})

describe('a branch created at the cursor', () => {
  it('has the same run, and edits of it leave the original unchanged', () => {
    const { app, work } = opened()
    const { trace, id } = currentBranch(app.store.getState())
    app.intents.seek({ ordinal: trace.count - 1, at: trace.at[trace.count - 1] as number })
    app.intents.seek({ ordinal: 40, at: trace.at[40] as number })
    const seconds = ((trace.at[40] as number) / 1000).toFixed(3)
    runCommand(app, 'branch')
    work()
    const copy = currentBranch(app.store.getState())
    expect(copy).toMatchObject({ parent: id, name: `@ ${seconds} s` })
    expect(copy.trace.count).toBe(trace.count)
    expect(app.store.getState().cursor.ordinal).toBe(40)
    app.intents.act({ do: 'crashAgent', agent: 'node' } as never, 'crash')
    work()
    const { branchIds: order, branches } = app.store.getState()
    expect(order).toHaveLength(2)
    expect(branches[id]?.document.actions ?? []).toEqual([])
    expect(currentBranch(app.store.getState()).document.actions).toHaveLength(1)
  })
})

describe('selecting along a lane', () => {
  it('never selects a message after the cursor, as it is not drawn yet', () => {
    const { app } = opened()
    const { trace } = currentBranch(app.store.getState())
    const sent = Array.from({ length: trace.count }, (_, i) => i).filter((i) => trace.type[i] === 0)
    const at = sent[Math.floor(sent.length / 2)] as number
    app.intents.seek({ ordinal: at, at: trace.at[at] as number })
    for (const id of ['selectNext', 'selectNext', 'selectNext', 'selectPrevious']) {
      runCommand(app, id)
      const { selection } = app.store.getState()
      expect(selection?.kind === 'record' && selection.ordinal <= at).toBe(true)
    }
  })

  it('moves the cursor to an effect that is after it', () => {
    const { app } = opened()
    const { trace } = currentBranch(app.store.getState())
    const offer = Array.from({ length: trace.count }, (_, i) => i).find(
      (i) => trace.type[i] === 0 && trace.nameAt(i) === 'ResourceOffersMessage',
    ) as number
    app.intents.seek({ ordinal: offer, at: trace.at[offer] as number })
    app.intents.select({ kind: 'record', ordinal: offer })
    runCommand(app, 'effect')
    const { selection, cursor } = app.store.getState()
    expect(selection).toEqual({ kind: 'record', ordinal: cursor.ordinal })
    expect(cursor.ordinal).toBeGreaterThan(offer)
  })
})
