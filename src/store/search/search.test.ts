import { describe, expect, it } from 'vitest'
import type { MessageType } from '#facts/records/runIndex.ts'
import { DRIVER_PATH } from '#features/lessons/content/lessons/driver-path.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { Search } from './search.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** Searches the whole run at once. */
function searched(session: Session, text: string, label: (messageType: MessageType) => string): readonly number[] {
  const search = new Search(session, text, label)
  if (!search.isEmpty) search.scan(Infinity)
  return search.found.matches
}

/** A run in which two frameworks receive offers of three agents. */
function session(): Session {
  const { app, work } = nearApp()
  const document = {
    version: 1,
    agents: [{ id: 'node', count: 3, resources: 'cpus:4;mem:4096' }],
    frameworks: ['red', 'blue'].map((id) => ({ id, kind: 'batch', refuseMs: 100 })),
    actions: [],
    untilMs: 8000,
  }
  expect(app.intents.openDocument(document as never, { name: 'x', base: null })).toBe(true)
  work()
  app.intents.setView({ depth: 3 })
  return app.store.getState()
}

const label = (messageType: MessageType): string => messageType.figure

describe('searching the messages of a run', () => {
  it('finds a word in names and bodies, ignoring case', () => {
    const here = session()
    const { trace } = currentBranch(here)
    const sent = Array.from({ length: trace.count }, (_, i) => i).filter((i) => trace.type[i] === 0)
    const declines = searched(here, 'DeClInE', label)
    expect(declines.length).toBeGreaterThan(3)
    for (const i of declines) expect(`${trace.text(trace.name[i] as number)} ${trace.bodyText(i)}`).toMatch(/decline/i)
    const inBodies = searched(here, 'refuseseconds', label)
    const expected = sent.filter((i) => trace.bodyText(i).toLowerCase().includes('refuseseconds'))
    expect(inBodies.length).toBeGreaterThan(3)
    expect(inBodies).toEqual(expected)
  })

  it('finds the names of the source code in every dialect', () => {
    const { app, work } = nearApp()
    app.intents.openDocument({ ...DRIVER_PATH.scenario, untilMs: 3000 }, { name: 'x', base: null })
    work()
    const here = app.store.getState()
    const { trace } = currentBranch(here)
    const names = (text: string) => searched(here, text, label).map((i) => trace.text(trace.name[i] as number))
    expect(names('LaunchTasksMessage')).toEqual(['ACCEPT'])
    expect(names('SchedulerProcess')).toContain('ResourceOffersMessage')
    expect(names('ExecutorProcess')).toContain('RunTaskMessage')
  })

  it('finds deeper messages only if none of the current depth matches', () => {
    const here = session()
    const { trace } = currentBranch(here)
    const depths = (text: string) =>
      new Set(searched({ ...here, view: { ...here.view, depth: 1 } }, text, label).map((i) => trace.depthOf(i)))
    expect(depths('decline')).toEqual(new Set([1]))
    expect(depths('recoverResources')).toEqual(new Set([2]))
  })

  it('requires all words, each anywhere in the message', () => {
    const here = session()
    const both = searched(here, 'red refuseseconds', label)
    expect(both.length).toBeGreaterThan(0)
    expect(both.length).toBeLessThan(searched(here, 'refuseseconds', label).length)
    expect(searched(here, 'red nowhere-at-all', label)).toEqual([])
  })

  it('finds the same matches in small steps, reporting its progress', () => {
    const here = session()
    const search = new Search(here, 'refuseseconds kind:decline', label)
    const parts: number[] = []
    while (!search.scan(50)) parts.push(search.found.progress)
    expect(parts.length).toBeGreaterThan(3)
    expect(parts.toSorted((a, b) => a - b)).toEqual(parts)
    expect(search.found.progress).toBe(1)
    expect(search.found.matches).toEqual(searched(here, 'refuseseconds kind:decline', label))
    expect([...search.found.hits]).toEqual(search.found.matches)
  })

  it('continues when the run has grown, and recognizes an empty query', () => {
    const here = session()
    const search = new Search(here, 'decline', label)
    expect(search.scan(Infinity)).toBe(true)
    const { length } = search.found.matches
    expect(search.scan(Infinity)).toBe(true)
    expect(search.found.matches).toHaveLength(length)
    expect(new Search(here, '   ', label).isEmpty).toBe(true)
  })

  it('finds the matches of a preset in records that arrive later', () => {
    const { app, work } = nearApp()
    const { scenario } = DRIVER_PATH
    const lose = {
      atMs: 0,
      do: 'loseNext',
      from: 'master',
      to: scenario.agents[0].id,
      name: 'StatusUpdateAcknowledgementMessage',
    }
    const document = { ...scenario, actions: [lose, ...(scenario.actions ?? [])], untilMs: 8000 }
    expect(app.intents.openDocument(document, { name: '', base: null })).toBe(true)
    const search = new Search(app.store.getState(), 'is:lostAck', label)
    search.scan(Infinity)
    work()
    search.scan(Infinity)
    expect(search.found.matches).toHaveLength(1)
  })
})
