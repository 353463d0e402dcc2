import { expect, it, onTestFinished, vi } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { markImported } from '../session/branches.ts'
import { AddressBar } from './addressBar.ts'

const scenario = (title: string): ScenarioDocument => ({
  version: 1,
  title,
  agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  untilMs: 5000,
})

/** A fake window whose history entries are recorded as a list of workspace ids. */
function windowOf(entries: string[]): Window {
  const note = ({ workspace }: { workspace: string }, at: number): void => void (entries[at] = workspace)
  return {
    history: {
      pushState: (state: never) => note(state, entries.length),
      replaceState: (state: never) => note(state, Math.max(0, entries.length - 1)),
    },
    location: { hash: '' },
    document: {},
    performance,
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  } as unknown as Window
}

it('adds a history entry for another scenario, even if a notice appears before its first records', async () => {
  const { app, work } = nearApp()
  const entries: string[] = []
  app.intents.openDocument(scenario('First'), { name: '', base: null })
  work()
  const first = app.store.getState().workspace
  const bar = new AddressBar(app, windowOf(entries), () => undefined)
  await bar.openEntry(async () => 'opened')
  app.intents.openDocument(scenario('Second'), { name: '', base: null })
  app.intents.notify({ key: 'notice.restarting', params: {}, tone: 'info' })
  work()
  await vi.waitFor(() => expect(entries).toEqual([first, app.store.getState().workspace]), { timeout: 30_000 })
  bar.stop()
})

it('writes an entry for each of several runs that open at once', async () => {
  const { app, work } = nearApp()
  const entries: string[] = []
  const page = windowOf(entries)
  const bar = new AddressBar(app, page, () => undefined)
  onTestFinished(() => bar.stop())
  const workspaces: string[] = []
  const open = async (title: string) => {
    app.intents.openDocument(scenario(title), { name: '', base: null })
    work()
    workspaces.push(app.store.getState().workspace)
    return 'opened'
  }
  await bar.openEntry(() => open('First'))
  await open('Second')
  await open('Third')
  app.intents.setView({ depth: 3 })
  const pushState = vi.spyOn(page.history, 'pushState')
  await vi.waitFor(() => expect(entries).toEqual(workspaces), { timeout: 30_000 })
  expect(pushState.mock.lastCall[2]).toContain('depth=3')
})

/** An address bar on a fake window, with the addresses of its history entries. */
async function watched() {
  const { app, work } = nearApp()
  const entries = ['']
  const history = {
    pushState: (_state, _title, address) => entries.push(address),
    replaceState: (_state, _title, address) => entries.push(address ?? entries.at(-1)) && entries.splice(-2, 1),
  }
  app.intents.openDocument(scenario('Mine'), { name: '', base: null })
  work()
  const bar = new AddressBar(app, { ...windowOf([]), history }, () => undefined)
  onTestFinished(() => bar.stop())
  const shows = (address: RegExp) => vi.waitFor(() => expect(entries.at(-1)).toMatch(address), { timeout: 30_000 })
  bar.scheduleUrlWrite()
  await shows(/^#\/d\//)
  return { app, entries, shows }
}

it('adds no history entry for a selection', { tags: 'long' }, async () => {
  const { app, entries, shows } = await watched()
  app.intents.select({ kind: 'record', ordinal: 7 })
  await shows(/sel=ev:7/)
  expect(entries).toHaveLength(1)
})

it('keeps a typed app in the address, and refers to the original of a replaced value', { tags: 'long' }, async () => {
  const { app, entries, shows } = await watched()
  const submit = (id, env) =>
    app.intents.act({ do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 60', env } }, id)
  submit('/a', {})
  await vi.waitFor(() => expect(entries).toHaveLength(2), { timeout: 30_000 })
  expect(entries[1]).toMatch(/^#\/d\//)
  submit('/b', { A: 'swordfish' })
  await shows(/^#\/d\/.*&kept=/)
  expect(entries).toHaveLength(3)
})

it('has no name of an imported scenario in the address', { tags: 'long' }, async () => {
  const { app, entries, shows } = await watched()
  markImported(app.opener.writer)
  app.intents.select({ kind: 'component', id: 'node' })
  app.intents.setView({ hidden: ['node'] })
  await shows(/^#\/kept\//)
  expect(entries.at(-1)).not.toContain('node')
})
