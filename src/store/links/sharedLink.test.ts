import { LOST_REPORT } from '#features/lessons/content/lessons/lost-report.ts'
import { knownInstances } from '#facts/records/instances.ts'
import { describe, expect, it } from 'vitest'
import { markImported } from '../session/branches.ts'
import { setNote } from '../session/note.ts'
import { currentBranch } from '../session/session.ts'
import { markShared, typeTitle } from '../session/title.ts'
import { decodeFragment } from './link.ts'
import { powerFailure, recipientOf } from './received.fixture.ts'
import { introOf, plainLinkOf, sharedLinkOf } from './sharedLink.ts'
import { tabTitle } from './tabTitle.ts'
import { workspaceAddressOf } from './workspaceQuery.ts'
import { linkOf } from './writeLink.ts'

type Page = Awaited<ReturnType<typeof recipientOf>>
const share = ({ app, session }: Page) => sharedLinkOf(session(), app.panels.getState())
const introNow = ({ app, session }: Page) => introOf(session(), app.panels.getState())
const LESSON = { ...LOST_REPORT, id: 'lost-report' }
const DOWN = /^\/web was down for \d+ s/

describe('a link from Share', { tags: 'long' }, () => {
  it('has the title and the headline in at most 160 characters, and the note', async () => {
    const sender = await powerFailure()
    const link = (await share(sender)) ?? ''
    expect(link.length - ((await linkOf(sender.session())) ?? '').length).toBeLessThanOrEqual(160)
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
    expect(introNow(sender).title).toBe('Playground: /web')
  })

  it('has no title, headline or note in a lesson', async () => {
    const sender = await powerFailure()
    setNote(sender.app.intents, sender.session(), 'Look')
    sender.app.panels.setState({ lesson: LESSON })
    expect(await share(sender)).toMatch(/^(?!.*&(name|h|say)=).*&lesson=lost-report/)
  })

  it('is short for a built-in lesson until the learner goes on', async () => {
    const { app, session } = await recipientOf('')
    app.intents.openDocument(LOST_REPORT.scenario, { name: '', base: null })
    const panels = { ...app.panels.getState(), lesson: LESSON }
    expect(await plainLinkOf(session(), panels)).toBe('?lesson=lost-report')
    expect(await plainLinkOf(session(), { ...panels, part: 1 })).toMatch(/^#.*&p=2/)
  })
})

describe('the title', () => {
  it('is the headline until the user types one, and names the recipient’s run', async () => {
    const sender = await powerFailure()
    expect(introNow(sender).title).toMatch(DOWN)
    typeTitle(sender.app.opener.writer, ' <b>Tuesday</b> ')
    const { app, session } = await recipientOf(await share(sender))
    expect(session().title).toEqual({ text: '<b>Tuesday</b>', isProposed: false, isReceived: true })
    expect(tabTitle(app)).toBe('<b>Tuesday</b> · Mesoscope')
    typeTitle(sender.app.opener.writer, ' ')
    expect(introNow(sender).title).toMatch(DOWN)
  })

  it('is proposed anew for each link, and stays out of the tab of a private run', async () => {
    const sender = await powerFailure()
    markShared(sender.app.opener.writer, introNow(sender))
    sender.app.playback.seekTime(15_000)
    expect(tabTitle(sender.app)).toMatch(DOWN)
    expect(introNow(sender).title).not.toMatch(DOWN)
    markImported(sender.app.opener.writer)
    expect(tabTitle(sender.app)).toBe('Playground · Mesoscope')
  })
})

it('opens with the instance or app that the sender follows, which a private address does not name', async () => {
  const sender = await powerFailure()
  const [id] = knownInstances(currentBranch(sender.session()).trace).byId.keys()
  for (const follow of [
    { kind: 'instance', id },
    { kind: 'app', owner: { framework: 'marathon', app: '/web' } },
    { kind: 'app', owner: { framework: 'marathon', app: null } },
  ]) {
    sender.app.intents.setView({ figure: 'sequence', followsOne: true, follow })
    expect((await recipientOf(await share(sender))).session().view.follow).toEqual(follow)
    expect(workspaceAddressOf(sender.session())).not.toMatch(/web|marathon/)
  }
})
