/** A reply is a link to a received run that its recipient has changed. */
import { submitApp } from '#content/appActions.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { encodeLink } from '#model/link/encode.ts'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { currentBranch } from '../session/session.ts'
import { deflate } from './deflate.ts'
import { decodeFragment } from './link.ts'
import { recipientOf } from './received.fixture.ts'
import { addressBarFragment, isRedacted, linkOf } from './writeLink.ts'

const withApp = (app) => ({ ...PLAYGROUND, actions: [submitApp(10_000, { id: '/search', cmd: 'sleep 999', ...app })] })

async function received(app) {
  const page = await recipientOf((await encodeLink({ document: withApp(app) }, deflate)).value)
  const change = (changed) => page.app.intents.edit(withApp(changed), 'edit', currentBranch(page.session()).id)
  return { ...page, change }
}

it('has the received version once the run is changed, but the address bar has not', async () => {
  const { session, change } = await received({ mem: 3072 })
  expect(await linkOf(session())).not.toContain('was=')
  change({ mem: 2048 })
  const { scenario, earlier } = await decodeFragment(await linkOf(session()))
  expect([earlier, scenario.document].map(({ actions }) => actions[0].app.mem)).toEqual([3072, 2048])
  expect(await addressBarFragment(session())).not.toContain('was=')
})

it('redacts a value that only the received version has', async () => {
  const { session, change } = await received({ env: { PIN: 'lavender' } })
  change({})
  expect(isRedacted(session(), null)).toBe(true)
  const { earlier } = await decodeFragment(await linkOf(session()))
  expect(earlier.actions[0].app.env).toEqual({ 'redacted-1': 'redacted-2' })
})

it('opens the run, and says so, however the received version is damaged', async () => {
  const { session, change } = await received({ mem: 3072 })
  change({ mem: 2048 })
  const link = await linkOf(session())
  const { scenario } = await decodeFragment(link)
  await fc.assert(
    fc.property(fc.stringMatching(/^[\w-]{1,60}$/), async (damaged) => {
      const decoded = await decodeFragment(link.replace(/was=[^&]+/, `was=${damaged}`))
      expect(decoded).toMatchObject({ scenario, problems: [{ code: 'earlier' }] })
    }),
    { seed: 1, numRuns: 20 },
  )
})
