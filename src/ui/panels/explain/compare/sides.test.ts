import { LOSE_UPDATE, marathonRun } from '#views/compare/compare.fixture.ts'
import type { App } from '#store/app.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { currentBranch, type Selection, type Session } from '#store/session/session.ts'
import { describe, expect, it } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { appForComparedBranch, swapComparedBranches } from './sides.ts'

const [MAIN, LOST] = [marathonRun(), marathonRun([LOSE_UPDATE])]

/** A page with two runs, of which B lost a message. */
function page() {
  const first = { branches: { b0: MAIN, b1: LOST }, current: 'b0', cursor: { ordinal: 9, at: 20_000 }, selection: null }
  const store = createStore<Session>(() => first as unknown as Session)
  const log: string[] = []
  const intents = {
    select: (selection: Selection | null) => store.setState({ selection }),
    seek: (cursor: Session['cursor']) => store.setState({ cursor }),
    switchBranch: (current: string) => store.setState({ current, selection: null, cursor: { ordinal: -1, at: 0 } }),
    compareWith: (comparedWith: string) => store.setState({ comparedWith }),
    undo: () => log.push(`undo in ${store.getState().current}`),
  }
  const app = { store, intents, panels: createStore(() => ({ dialog: null, menu: null })) } as unknown as App
  comparisonStore.setState(comparisonStore.getInitialState())
  return { app, store, log, other: appForComparedBranch(app, 'b1') }
}

const record = (ordinal: number): Selection => ({ kind: 'record', ordinal })

describe('the compared run, presented as the current one', () => {
  it('has its own branch, and the cursor at the same time', () => {
    const { other } = page()
    const side = other.store.getState()
    expect(currentBranch(side).trace).toBe(LOST.trace)
    expect(side.cursor).toEqual({ ordinal: LOST.trace.ordinalAt(20_000), at: 20_000 })
    expect(other.store.getState()).toBe(side)
  })

  it('has the cursor at the same record before the runs differ', () => {
    const { other, store } = page()
    store.setState({ cursor: { ordinal: 1, at: 0 } })
    expect(other.store.getState().cursor.ordinal).toBe(1)
  })

  it('takes over the selection, and notifies subscribers only of changes', () => {
    const { other, store } = page()
    store.setState({ selection: record(3) })
    const heard: (Selection | null)[] = []
    other.store.subscribe((side) => heard.push(side.selection))
    other.intents.select(record(5))
    expect([store.getState().selection, heard.at(-1)]).toEqual([null, record(5)])
    const { length } = heard
    comparisonStore.setState({ side: 'left' })
    expect(heard).toHaveLength(length)
  })

  it('becomes the current run with the same time and selection', () => {
    const { app, other, store } = page()
    other.intents.select(record(20))
    swapComparedBranches(app, 'b1')
    const { current, cursor, selection } = store.getState()
    expect([current, cursor.at, selection, store.getState().comparedWith]).toEqual(['b1', 20_000, record(20), 'b0'])
  })

  it('becomes the current run before an edit, and before a dialog about it opens', () => {
    const { other, log, store } = page()
    other.intents.undo()
    expect(log).toEqual(['undo in b1'])
    store.setState({ current: 'b0' })
    other.panels.setState({ opened: ['capacity'] })
    expect(store.getState().current).toBe('b0')
    other.panels.setState({ dialog: { name: 'deliver', about: '7' } })
    expect(store.getState().current).toBe('b1')
  })
})
