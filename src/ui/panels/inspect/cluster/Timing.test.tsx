// @vitest-environment happy-dom
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { cluster } from '#narration/chapters/chapters.fixture.ts'
import { resultAt } from '#narration/result/result.ts'
import { playbackMoment } from '#store/session/session.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Timing } from './Selected.tsx'

it('hides the phases while the learner is to find the cause', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<Timing />, { link: '#/s/first-app?v=1&view=overview' })
  await act(async () => {
    app.playback.seekTime(13_000)
    work()
  })
  await expect.poll(() => document.body.textContent, { timeout: 60_000 }).toContain('waiting for an offer')
  await act(async () => app.panels.setState({ lesson: { parts: [{ goal: { cause: {} } }] }, part: 0 }))
  expect(document.body.textContent).toBe('The phases are hidden until the cause is shown.')
})

const WEB = { id: '/web', cpus: 1, mem: 128, container: { type: 'DOCKER', docker: { image: 'nginx' } } }
const SUBMIT = { atMs: 10_000, do: 'submitApp', framework: 'marathon', app: { ...WEB, instances: 6 } }

it.each([
  [
    'a master crash',
    [
      { atMs: 10_001, do: 'crashMaster' },
      { atMs: 30_000, do: 'restartMaster' },
    ],
  ],
  ['a power-off during a pull', [{ atMs: 11_100, do: 'powerOff', agent: 'agent-1' }]],
])('has the headline’s total after %s', { tags: 'long' }, async (_, faults) => {
  const { app, work } = await renderInApp(<Timing />)
  await act(async () => app.intents.openDocument(cluster([SUBMIT, ...faults], 130_000), { name: '', base: null }))
  for (let round = 0; round < 4; round += 1)
    await act(async () => {
      work()
      app.intents.setPlaying(false)
      app.playback.seekTime(120_000)
    })
  const { headline } = resultAt(playbackMoment(app.store.getState()), WORDS)
  expect(headline).toMatch(/\d\ss$/)
  const [time] = /[\d.]+\ss$/.exec(headline)
  await expect.poll(() => screen.queryByRole('heading')?.textContent, { timeout: 20_000 }).toContain(` ${time} `)
})
