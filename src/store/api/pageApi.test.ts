import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'

const SCENARIO = {
  version: 1,
  title: 'http://wiki/#/s/first-app',
  agents: [{ id: 'a' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}

async function loaded(scenario: unknown): Promise<unknown> {
  const { app, work } = nearApp()
  const done = app.page.load(scenario)
  const works = setInterval(work, 1)
  await done.finally(() => clearInterval(works))
  return app.page.getState().scenario
}

describe('window.mesoscope', () => {
  it('loads a scenario’s JSON text even if a string in it contains a link', async () => {
    expect(await loaded(JSON.stringify(SCENARIO))).toMatchObject({ title: SCENARIO.title })
    expect(await loaded(JSON.stringify(SCENARIO, null, 2))).toMatchObject({ title: SCENARIO.title })
  })

  it.each([
    ['checkassumed', 'submitApp'],
    ['podcheck', 'request'],
    ['bcsfix', 'submitProcess'],
  ])('loads the workload in %s.json', async (name, action) => {
    const text = readFileSync(new URL(`../../cli/__files__/advice/${name}.json`, import.meta.url), 'utf8')
    expect((await loaded(text)).actions.map((one) => one.do)).toContain(action)
  })

  it('loads a link with or without the address of its page', async () => {
    expect(await loaded('https://example.org/m/#/s/first-app?v=1')).toBe('first-app')
    expect(await loaded('#/s/first-app?v=1')).toBe('first-app')
  })

  it('gives the lines of a whole run although the cursor moves while it is simulated', async () => {
    const { app, work } = nearApp()
    const works = setInterval(work, 1)
    await app.page.load('resident-agent-lost').finally(() => clearInterval(works))
    const lines = app.page.lines(0, Number.MAX_SAFE_INTEGER)
    app.playback.jumpToRecord(5)
    work()
    expect(currentBranch(app.store.getState()).halted).not.toBe(null)
    expect((await lines).trimEnd().split('\n')).toHaveLength(app.page.getState().records)
  })

  it('lists the accepted arguments when the text is none of them', async () => {
    await expect(loaded('first-ap')).rejects.toThrow('neither a link, nor the id of a built-in scenario, nor JSON')
  })

  it('cuts off the fractions of ordinals', async () => {
    const { app, work } = nearApp()
    const works = setInterval(work, 1)
    await app.page.load(SCENARIO)
    const [whole, cut] = [await app.page.lines(2, 3), await app.page.lines(2.7, 3.2)]
    clearInterval(works)
    expect(cut).toBe(whole)
    expect(whole.trimEnd().split('\n')).toHaveLength(2)
  })

  it('throws before `ready` has resolved, as no scenario is open', () => {
    expect(() => nearApp().app.page.getState()).toThrow('No scenario is open yet: await mesoscope.ready first.')
  })
})

it('keeps the open run if a link is cut off, and says why in the error only', async () => {
  const { app, work } = nearApp()
  const works = setInterval(work, 1)
  await app.page.load('docker-app').finally(() => clearInterval(works))
  await expect(app.page.load('#/s/playground?v=1&x=Fc47Do')).rejects.toThrow('The link is truncated or altered')
  expect(app.store.getState()).toMatchObject({ base: 'docker-app', notices: [] })
})

it('loads the link of a built-in lesson', { tags: 'long' }, async () => {
  const { app, work } = nearApp()
  const works = setInterval(work, 1)
  await app.page.load('https://example.org/m/?lesson=quota').finally(() => clearInterval(works))
  expect(app.panels.getState().lesson.id).toBe('quota')
  await expect(app.page.load('?lesson=nope')).rejects.toThrow('nope')
  expect(app.panels.getState().lesson.id).toBe('quota')
})
