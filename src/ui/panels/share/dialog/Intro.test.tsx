// @vitest-environment happy-dom
import { headlineOf } from '#store/links/headline.ts'
import { decodeFragment } from '#store/links/link.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { Share } from './Share.tsx'

const ShareWhenOpen = () => useOpenPanels(({ dialog }) => dialog) && <Share />
const field = (name: string) => screen.getByRole<HTMLInputElement>('textbox', { name })

/** Opens Share just after the user has submitted an app that fits nowhere. */
async function shareWhilePlaying() {
  const page = await renderInApp(<ShareWhenOpen />, { link: '#/s/playground?v=1' })
  const { app, work } = page
  onTestFinished(app.playback.start())
  act(() => {
    app.intents.act({ do: 'submitApp', framework: 'marathon', app: { id: '/big', cmd: 'sleep 999', cpus: 99 } }, '')
    playToOutcome(app)
    openDialog(app.panels, 'share')
  })
  await waitFor(() => {
    act(work)
    expect(field('Link').value).toContain('#/')
  })
  return page
}

it('shares the result of an action that is still playing, and proposes its headline', async () => {
  const { app } = await shareWhilePlaying()
  const { intro } = await decodeFragment(field('Link').value)
  expect(intro.headline).toBe('/big is waiting')
  expect(headlineOf(app.store.getState()).isResult).toBe(true)
  expect([intro.title, field('Title').value]).toEqual([intro.headline, intro.headline])
})

it('copies the link with the title as its text, and falls back to the proposal if the field is empty', async () => {
  const { app, user } = await shareWhilePlaying()
  const proposal = field('Title').value
  const copy = async () => {
    await user.click(screen.getByRole('button', { name: 'Copy link' }))
    await screen.findByRole('button', { name: 'Copied' })
    const [item] = await navigator.clipboard.read()
    expect(await (await item.getType('text/plain')).text()).toBe(field('Link').value)
    return (await item.getType('text/html')).text()
  }
  await user.clear(field('Title'))
  await user.type(field('Title'), '<b>A & B')
  expect(await copy()).toContain(`<a href="${field('Link').value.replaceAll('&', '&amp;')}">&lt;b&gt;A &amp; B</a>`)
  await user.clear(field('Title'))
  expect(field('Title').value).toBe('')
  expect(await copy()).toContain(`>${proposal}</a>`)
  expect(app.store.getState().title).toEqual({ text: proposal, isProposed: true, isReceived: false })
})
