// @vitest-environment happy-dom
import { submitApp } from '#content/appActions.ts'
import { withMemberAt } from '#base/json.ts'
import { decodeFragment } from '#store/links/link.ts'
import { recipientOf } from '#store/links/received.fixture.ts'
import { sharedLinkOf } from '#store/links/sharedLink.ts'
import { revise } from '#store/session/revise.ts'
import { currentBranch } from '#store/session/session.ts'
import { act, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Changes } from './Changes.tsx'

const SEARCH = { id: '/search', cmd: './search --key=swordfish', cpus: 1, mem: 3072, instances: 4 }
const UPDATE = { atMs: 40_000, do: 'updateApp', framework: 'marathon', force: true, app: { id: '/search', mem: 1024 } }

/** Replaces the document of a profile's run, and shares it at 60 s. */
function shareWith({ app, work, session }, edit): Promise<string> {
  revise(app.opener.writer, edit(currentBranch(session()).document))
  work()
  app.playback.seekTime(60_000)
  work()
  return sharedLinkOf(session(), app.panels.getState())
}

it.each([
  [
    'an edited action',
    (document) => withMemberAt(document, ['actions', 0, 'app', 'mem'], 2048),
    ['Submit /search at 10 s: Memory 3 GB → 2 GB', '/search has 4 of 4 instances running instead of 3.'],
  ],
  [
    'a new action',
    (document) => ({ ...document, actions: [...document.actions, UPDATE] }),
    ['Update /search at 40 s: Memory 3 GB → 1 GB', '/search has 4 of 4 instances running instead of 3.'],
  ],
  [
    'a setting without effect',
    (document) => ({ ...document, master: { maxAgentPingTimeouts: 2 } }),
    ['Missed ping limit 5 → 2', 'The outcome is the same.'],
  ],
])('shows the sender what a reply has changed: %s', { tags: 'long' }, async (_, edit, expected) => {
  const sender = await recipientOf('#/s/playground?v=1')
  const sent = await shareWith(sender, (document) => ({ ...document, actions: [submitApp(10_000, SEARCH)] }))
  const reply = await shareWith(await recipientOf(sent), edit)
  const { earlier } = await decodeFragment(reply)
  expect(JSON.stringify(earlier)).not.toContain('swordfish')
  const { work } = await renderInApp(<Changes before={earlier} />, { link: reply })
  await waitFor(async () => {
    await act(async () => work())
    expect(document.querySelector('[data-changes]').getAttribute('aria-busy')).toBe('false')
  })
  const texts = [...document.querySelectorAll('li, output')].map(({ textContent }) => textContent)
  expect(texts.map((text) => text.replaceAll('\u00a0', ' '))).toEqual(expected)
})
