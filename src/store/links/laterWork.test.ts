import { expect, it, vi } from 'vitest'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { currentBranch } from '../session/session.ts'
import { compressInThisThread, openTab } from '../tab.fixture.ts'
import { workspaceAddressOf } from './workspaceQuery.ts'
import { linkOf, linkOfLesson } from './writeLink.ts'

async function startTab(address = '#/s/playground?v=1', entryStorage = memoryStorage()) {
  compressInThisThread()
  const tab = openTab(address, entryStorage, { reducedMotion: true })
  const session = () => tab.app.store.getState()
  const until = (check) =>
    vi.waitFor(
      () => {
        tab.work()
        return check()
      },
      { timeout: 30_000, interval: 5 },
    )
  await until(() => expect(session().opening).toBe(false))
  await tab.app.page.ready
  const submit = (id) =>
    tab.app.intents.act({ do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 9' } }, id)
  const apps = () => currentBranch(session()).document.actions?.map(({ app }) => app.id) ?? []
  const offer = () => session().notices.find(({ key }) => key === 'notice.latestRun')
  return { ...tab, session, until, submit, apps, offer }
}

it('opens a link to an earlier state as a new run, and offers the later work', async () => {
  const { session, until, submit, apps, offer, type } = await startTab()
  submit('/web')
  await until(() => expect(currentBranch(session()).simulatedUntilMs).toBeGreaterThan(session().cursor.at))
  const link = await linkOf(session())
  submit('/later')
  type(link)
  await until(() => expect(offer()?.params.name).toBe('Playground: /web, /later'))
  expect(apps()).toEqual(['/web'])
  const { button } = offer()
  submit('/other')
  button.run()
  await until(() => expect(apps()).toEqual(['/web', '/later']))
})

it('undoes nothing for a pasted #/kept/ address', async () => {
  const { session, submit, apps, type } = await startTab()
  submit('/web')
  const address = workspaceAddressOf(session())
  submit('/later')
  type(address.replace('view=overview', 'view=sequence'))
  await vi.waitFor(() => expect(session().view.figure).toBe('sequence'))
  expect(apps()).toEqual(['/web', '/later'])
})

it('points from the empty playground to the stored work', async () => {
  const { until, submit, apps, offer, type } = await startTab()
  submit('/web')
  type('#/s/first-app?v=1')
  await until(() => expect(apps()).not.toContain('/web'))
  type('#/s/playground?v=1')
  await until(() => expect([apps(), offer()?.params.name]).toEqual([[], 'Playground: /web']))
})

it('takes speaker notes out of the address, and stores the run that the address then names', async () => {
  const parts = [{ text: 'Watch', notes: 'The answer is B', moment: { atMs: 100 } }]
  const link = await linkOfLesson({ version: 1, kind: 'lesson', title: 'Mine', scenario: PLAYGROUND, parts }, true)
  const entryStorage = memoryStorage()
  const { session, until, location } = await startTab(link, entryStorage)
  await until(() => expect(location.hash).toMatch(/^#\/kept\//))
  await until(async () => expect(await entryStorage.get(`workspace/${session().workspace}`)).toBeDefined())
})
