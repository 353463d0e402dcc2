import { withIntro } from '#model/link/intro.ts'
import { describe, expect, it, vi } from 'vitest'
import { markImported } from '../session/branches.ts'
import { currentBranch } from '../session/session.ts'
import { isAtSharedMoment, isExperiment, isReading, isReceivedRun } from './arrival.ts'
import { openLab, returnToShared } from './reading.ts'
import { powerFailure, recipientOf } from './received.fixture.ts'
import { sharedLinkOf } from './sharedLink.ts'
import { tabTitle } from './tabTitle.ts'
import { linkOf } from './writeLink.ts'

type Page = Awaited<ReturnType<typeof recipientOf>>
const share = ({ app, session }: Page) => sharedLinkOf(session(), app.panels.getState())
const DOWN = /^\/web was down for \d+ s/

describe('the reader’s page', { tags: 'long' }, () => {
  it('does not open for a link without words, whose arrival ends when the run is changed', async () => {
    const { app, session } = await recipientOf(await linkOf((await powerFailure()).session()))
    expect([isReading(session()), isReceivedRun(session())]).toEqual([false, true])
    app.intents.act({ do: 'crashMaster' }, 'crash')
    expect(session().arrival).toBeNull()
  })

  it('keeps the shared run through an experiment, and returns to it', async () => {
    const { app, work, session } = await recipientOf(await share(await powerFailure()))
    const { cursor, view } = session()
    const { document } = currentBranch(session())
    app.intents.act({ do: 'crashMaster' }, 'crash')
    work()
    app.intents.setView({ figure: 'sequence' })
    expect([isReading(session()), isExperiment(session()), isAtSharedMoment(session())]).toEqual([true, true, false])
    returnToShared(app)
    expect(session()).toMatchObject({ cursor, view })
    expect(currentBranch(session()).document).toBe(document)
    expect([isExperiment(session()), isAtSharedMoment(session())]).toEqual([false, true])
  })

  it('gives way to the lab at the same moment, where an action edits the run in place', async () => {
    const { app, session } = await recipientOf(await share(await powerFailure()))
    const { cursor, current } = session()
    openLab(app)
    expect([isReading(session()), session().cursor]).toEqual([false, cursor])
    app.intents.act({ do: 'crashMaster' }, 'crash')
    expect(session()).toMatchObject({ current, arrival: null })
  })

  it('opens for your own work too, as a preview', async () => {
    const sender = await powerFailure()
    await sender.open(await share(sender))
    expect([isReading(sender.session()), isReceivedRun(sender.session())]).toEqual([true, false])
  })

  it('opens for a headline, a note or a title, and closes for a plain address', async () => {
    const link = '#/s/first-app?v=1&at=240'
    const { session, open } = await recipientOf(link)
    for (const words of [{ headline: 'Step 10' }, { note: 'Look' }, { title: 'Why?' }]) {
      await open(withIntro(link, words))
      expect(session().arrival).toMatchObject({ ...words, isReading: true })
      await open(link)
      expect(isReading(session())).toBe(false)
    }
  })

  it('shows the words of a link that a script loads, and the lab for a link without words', async () => {
    const [first, other] = ['#/s/first-app?v=1&at=240', '#/s/docker-app?v=1&at=40']
    const { app, work, session } = await recipientOf(withIntro(first, { note: 'Look' }))
    const noteAfter = async (link: string) => {
      const loading = vi.fn<() => void>()
      void app.page.load(link).then(loading)
      await vi.waitFor(() => {
        work()
        expect(loading).toHaveBeenCalled()
      }, 60_000)
      return isReading(session()) ? session().arrival?.note : null
    }
    expect(await noteAfter(withIntro(first, { note: 'Same run' }))).toBe('Same run')
    expect(await noteAfter(withIntro(other, { note: 'Other run' }))).toBe('Other run')
    expect(await noteAfter(other)).toBeNull()
    // A script that drives the lab stays in it.
    expect(await noteAfter(withIntro(first, { note: 'Look' }))).toBeNull()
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
