import { withIntro } from '#model/link/intro.ts'
import { describe, expect, it } from 'vitest'
import { markImported } from '../session/branches.ts'
import { closeIntroduction, isIntroducing, isReceivedRun } from './arrival.ts'
import { powerFailure, recipientOf } from './received.fixture.ts'
import { sharedLinkOf } from './sharedLink.ts'
import { tabTitle } from './tabTitle.ts'
import { linkOf } from './writeLink.ts'

type Page = Awaited<ReturnType<typeof recipientOf>>
const share = ({ app, session }: Page) => sharedLinkOf(session(), app.panels.getState())
const DOWN = /^\/web was down for \d+ s/

describe('the introduction', { tags: 'long' }, () => {
  it('comes with an old link too, and stays until the run is changed', async () => {
    const { app, session } = await recipientOf(await linkOf((await powerFailure()).session()))
    const { cursor } = session()
    app.playback.seekTime(15_000)
    app.intents.setView({ figure: 'sequence' })
    expect(isIntroducing(session())).toBe(true)
    expect(session().arrival?.place?.cursor).toEqual(cursor)
    app.intents.act({ do: 'crashMaster' }, 'crash')
    expect(session().arrival).toBeNull()
  })

  it('can be closed, and the run is still a received one', async () => {
    const { app, session } = await recipientOf(await share(await powerFailure()))
    closeIntroduction(app.opener.writer)
    expect([isIntroducing(session()), isReceivedRun(session())]).toEqual([false, true])
  })

  it('is not for your own work', async () => {
    const sender = await powerFailure()
    await sender.open(await share(sender))
    expect(sender.session().arrival).toBeFalsy()
  })

  it('needs a note for an unchanged built-in scenario', async () => {
    const link = '#/s/first-app?v=1&at=240'
    const { session, open } = await recipientOf(withIntro(link, { headline: 'Step 10' }))
    expect(isIntroducing(session())).toBe(false)
    await open(withIntro(link, { note: 'Look' }))
    expect(isIntroducing(session())).toBe(true)
  })

  it('reports a damaged note', async () => {
    const { session } = await recipientOf('#/s/first-app?v=1&say=%FF&at=240')
    expect(session()).toMatchObject({ cursor: { ordinal: 240 }, notices: [{ params: { about: 'note' } }] })
  })
})

it('titles the tab with the computed headline, unless the run is private', { tags: 'long' }, async () => {
  const link = (await linkOf((await powerFailure()).session())) ?? ''
  const { app } = await recipientOf(withIntro(link, { headline: 'Forged' }))
  expect(tabTitle(app)).toMatch(DOWN)
  markImported(app.opener.writer)
  expect(tabTitle(app)).toBe('Playground · Mesoscope')
})
