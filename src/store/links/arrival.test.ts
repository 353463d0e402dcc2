import { LOST_REPORT } from '#features/lessons/content/lessons/lost-report.ts'
import { withIntro } from '#model/link/intro.ts'
import { describe, expect, it } from 'vitest'
import { markImported } from '../session/branches.ts'
import { closeIntroduction, isIntroducing, isReceivedRun } from './arrival.ts'
import { decodeFragment } from './link.ts'
import { powerFailure, recipientOf } from './received.fixture.ts'
import { introOf, plainLinkOf, setNote, sharedLinkOf } from './sharedLink.ts'
import { tabTitle } from './tabTitle.ts'
import { linkOf } from './writeLink.ts'

type Page = Awaited<ReturnType<typeof recipientOf>>
const share = ({ app, session }: Page) => sharedLinkOf(session(), app.panels.getState())
const LESSON = { ...LOST_REPORT, id: 'lost-report' }
const DOWN = /^\/web was down for \d+ s/

describe('a link from Share', { tags: 'long' }, () => {
  it('has the headline in at most 100 characters, and the note', async () => {
    const sender = await powerFailure()
    const link = (await share(sender)) ?? ''
    expect(link.length - ((await linkOf(sender.session())) ?? '').length).toBeLessThanOrEqual(100)
    expect((await decodeFragment(link)).intro?.headline).toMatch(DOWN)
    setNote(sender.app.intents, sender.session(), 'Look')
    expect((await recipientOf(await share(sender))).session().arrival?.note).toBe('Look')
  })

  it('has a note only at the moment for which it was written', async () => {
    const sender = await powerFailure()
    const note = async () => (await decodeFragment(await share(sender))).intro?.note ?? ''
    const { cursor } = sender.session()
    setNote(sender.app.intents, sender.session(), 'Look')
    sender.app.playback.seekTime(15_000)
    expect(await note()).toBe('')
    sender.app.intents.seek(cursor)
    expect(await note()).toBe('Look')
  })

  it('has no headline if a value is redacted', async () => {
    const sender = await powerFailure({ env: { PASSWORD: 'swordfish' } })
    expect(await share(sender)).not.toContain('&h=')
    expect(introOf(sender.session(), sender.app.panels.getState(), true).headline).toMatch(DOWN)
  })

  it('has neither headline nor note in a lesson', async () => {
    const sender = await powerFailure()
    setNote(sender.app.intents, sender.session(), 'Look')
    sender.app.panels.setState({ lesson: LESSON })
    expect(await share(sender)).toMatch(/^(?!.*&(h|say)=).*&lesson=lost-report/)
  })

  it('is short for a built-in lesson until the learner goes on', async () => {
    const { app, session } = await recipientOf('')
    app.intents.openDocument(LOST_REPORT.scenario, { name: '', base: null })
    const panels = { ...app.panels.getState(), lesson: LESSON }
    expect(await plainLinkOf(session(), panels)).toBe('?lesson=lost-report')
    expect(await plainLinkOf(session(), { ...panels, part: 1 })).toMatch(/^#.*&p=2/)
  })
})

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
