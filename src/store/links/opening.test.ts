import { describe, expect, it, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { openBuiltIn } from './opening.ts'
import { openLink } from './openLink.ts'

async function opened(fragment: string) {
  const { app, work } = nearApp()
  await openLink(app.opener, fragment, { restore: false })
  return { app, work, session: () => app.store.getState() }
}

describe('opening a link', () => {
  it.each([
    ['truncated', '#/d/Fc47Do?v=1', 'notice.link.letters'],
    ['damaged', '#/d/AAAAAAAA?v=1', 'notice.link.damaged'],
  ])('reports a %s scenario and opens the first built-in one', async (_, fragment, key) => {
    const { session } = await opened(fragment)
    expect(session().notices).toMatchObject([{ key, params: { about: 'scenario' }, tone: 'error' }])
    expect(session().base).toBe('first-app')
  })

  it('forgets the problems of a link when another run opens', async () => {
    const { app, session } = await opened('#/s/playground?v=1&x=Fc47Do')
    expect(session().notices).toHaveLength(1)
    openBuiltIn(app.opener, 'docker-app')
    expect(session().notices).toEqual([])
  })

  it('goes to the nearest moment if the run has changed, and reports that', async () => {
    const { work, session } = await opened('#/s/first-app?v=1&at=101&t=630&n=ResourceOffersMessage&k=00000000')
    work()
    await vi.waitFor(() => expect(session().notices).toMatchObject([{ params: { event: 102 }, tone: 'warning' }]))
    expect(session().cursor.at).toBe(630)
  })

  it('replays the run until it reaches the linked record', async () => {
    const { work, session } = await opened('#/s/first-app?v=1&at=240')
    await vi.waitFor(() => expect(session().awaitedLinkOrdinal).toBe(240))
    work()
    await vi.waitFor(() => expect(session().awaitedLinkOrdinal).toBe(null))
    expect(session().cursor.ordinal).toBe(240)
    expect(session().notices).toEqual([])
  })
})

it.each([
  ['first-app?v=1&at=240&view=overview', false, 'overview'],
  ['first-app?v=1&at=240', false, 'sequence'],
  ['first-app?v=1&depth=2', false, 'sequence'],
  ['two-frameworks?v=1', false, 'overview'],
  ['first-app?v=1', true, 'sequence'],
  ['first-app?v=1&view=overview', true, 'overview'],
])('the link to %s (embedded: %s) opens the view %s', async (link, embed, view) => {
  const { app } = nearApp()
  app.store.setState({ embed })
  await openLink(app.opener, `#/s/${link}`, { restore: false })
  expect(app.page.getState().view).toBe(view)
})

describe('a link that may play', () => {
  it.each([
    ['a scenario', '#/s/first-app?v=1', true],
    ['the plain address', '', true],
    ['a moment', '#/s/first-app?v=1&at=240', false],
    ['the playground, whose cluster has started', '#/s/playground?v=1', false],
  ])('to %s', async (_, fragment, playing) => {
    const { app } = nearApp()
    await openLink(app.opener, fragment, { restore: false, autoplay: true })
    expect(app.store.getState().playing).toBe(playing)
  })

  it('is paused by `goto`, and `load` does not play', async () => {
    const { app, work } = nearApp()
    await openLink(app.opener, '#/s/first-app?v=1', { restore: false, autoplay: true })
    work()
    await app.page.goto(5)
    expect(app.page.getState()).toMatchObject({ record: 5, playing: false })
    app.page.play()
    await app.page.load('#/s/first-app?v=1')
    expect(app.page.getState()).toMatchObject({ record: -1, playing: false })
  })
})
