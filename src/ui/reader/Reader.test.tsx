// @vitest-environment happy-dom
import { withIntro } from '#model/link/intro.ts'
import { openLink } from '#store/links/openLink.ts'
import { answerInThisThread } from '#store/playback/watching.fixture.ts'
import { act, screen, waitFor, within } from '@testing-library/react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { MACHINES, OUTAGE, TWELVE_APPS, WAIT, WHAT_IF } from './links.fixture.ts'
import { Reader } from './Reader.tsx'

const WORDS = { title: 'What happened?', note: '<b>Look</b>' }
const textOf = (selector: string): string => document.querySelector(selector)?.textContent.replaceAll(/\s/g, ' ') ?? ''

async function read(link: string, words: object = WORDS) {
  const page = await renderInApp(<Reader />)
  // Two trials give a conclusion. What if would go on to simulate every stop of its slider.
  vi.spyOn(page.app.workers, 'askWorker')
    .mockImplementationOnce(answerInThisThread)
    .mockImplementationOnce(answerInThisThread)
    .mockImplementation(() => new Promise(() => undefined))
  onTestFinished(page.app.playback.start())
  await act(() => openLink(page.app.opener, withIntro(link, words), { restore: true }))
  const shows = (selector: string, text: string | RegExp) =>
    waitFor(() => {
      act(page.work)
      expect(textOf(selector)).toMatch(text)
    })
  await shows('[data-shared-setup]', 'Hosts')
  return { ...page, shows }
}

describe('the reader’s page', { tags: 'long' }, () => {
  it('shows a wait with its hosts and fixes, and a fix before and after', async () => {
    const { app, user, work, shows } = await read(WAIT)
    expect([textOf('h1'), textOf('[data-shared-note]')]).toEqual([WORDS.title, WORDS.note])
    expect(textOf('[data-caption] h2')).toBe('/billing is waiting')
    expect(textOf('[data-shared-setup]')).toContain('/billing 3 × 1 CPU, 2 GB, hostname:UNIQUE')
    expect(document.querySelector('[data-hosts]')).not.toBeNull()

    await shows('[data-fixes] li', /agent|GB/)
    await user.click(document.querySelector('[data-fixes] li button') as HTMLElement)
    await shows('[data-experiment]', 'Your experiment')
    expect(document.querySelector('[data-shared-note]')).toBeNull()
    await waitFor(() => {
      act(() => app.playback.skipToResult())
      act(work)
      expect(textOf('[data-mode=rest] h2')).toMatch('/billing is running')
    })
    await shows('[data-experiment]', /3 of 3/)
    expect(document.querySelectorAll('[data-before-and-after] [data-hosts]')).toHaveLength(2)

    await user.click(screen.getByRole('button', { name: 'Back to what was shared' }))
    await shows('[data-caption] h2', '/billing is waiting')
    expect(textOf('[data-shared-note]')).toBe(WORDS.note)
  })

  it('asks first what avoids an outage, and then about the ping limit', async () => {
    await read(OUTAGE)
    const [first, second] = within(document.querySelector('[data-next-questions]') as HTMLElement).getAllByRole(
      'button',
    )
    expect([first?.textContent, second?.textContent]).toEqual([
      expect.stringMatching(/spread/),
      expect.stringMatching(/ping limit/),
    ])
  })

  it('lists the steps of a launch, and opens all machines only on request', async () => {
    const { user } = await read(MACHINES)
    expect(textOf('[data-launch-steps] [aria-current]')).toMatch(/^4 /)
    expect(screen.getAllByText('done before')).toHaveLength(3)
    expect(screen.queryByRole('toolbar')).toBeNull()
    await user.click(await screen.findByRole('button', { name: /^All/ }))
    expect(await screen.findByRole('toolbar')).toBeDefined()
  })

  it('heads the conclusion of a built-in launch with its result and phases', async () => {
    const { shows } = await read('#/s/docker-app?v=1&at=435&t=13000&n=until&view=overview')
    await shows('[data-caption] h2', /^\/web is running after/)
    expect(textOf('[data-phases]')).toContain('pulling the image')
    await shows('[data-caption]', 'Show me where')
  })

  it('counts the apps that an outage has hit', async () => {
    const { shows } = await read(TWELVE_APPS)
    await shows('[data-affected-apps]', '6 of 12 apps were down or degraded.')
  })

  it('replaces the headline that a link claims by What if’s own conclusion', async () => {
    const { shows } = await read(WHAT_IF, { ...WORDS, headline: 'Forged' })
    await shows('[data-caption] h2', 'With 3 missed pings, /shop is down for 56 s instead of 86 s')
  })
})
