// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { runToCompletion } from '#base/steps.ts'
import { repliesAt } from '#features/lessons/worker/replies.ts'
import { ON_CALL } from '#features/lessons/content/lessons/on-call.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { PartContent } from '../lessons/PartContent.tsx'
import { Requests } from './Requests.tsx'
import { Runbook } from './Runbook.tsx'

const formatText = (text) => text?.en ?? text ?? ''

it('shows the reply to the request that the learner chooses, and copies its command', async () => {
  const requests = [{ path: '/v2/queue' }, { label: 'Mine', path: '/v2/apps/<b>', text: 'No such app.' }]
  const { app, user } = await renderInApp(<Requests requests={requests} atMs={20_000} formatText={formatText} />)
  vi.spyOn(app.workers, 'knownReply').mockImplementation(({ text, at, requests: asked }) => ({
    ok: true,
    answer: runToCompletion(repliesAt(JSON.parse(text), at, asked)),
  }))
  await screen.findByRole('button', { name: '/v2/queue' })
  expect(document.querySelector('[data-request]')).toBeNull()
  await user.click(screen.getByRole('button', { name: 'Mine' }))
  expect(JSON.parse(document.querySelector('[data-request="404"] pre').textContent).message).toContain('/<b>')
  screen.getByText('No such app.')
  await user.click(screen.getByRole('button', { name: 'Copy the command' }))
  expect(await navigator.clipboard.readText()).toBe('curl "$MARATHON/v2/apps/%3Cb%3E"')
})

it('copies a runbook with the symptom, command, field and fix of each entry', async () => {
  const { user } = await renderInApp(<Runbook entries={ON_CALL.runbook} formatText={formatText} />)
  await user.click(await screen.findByRole('button', { name: 'Copy the runbook' }))
  const [, ...entries] = (await navigator.clipboard.readText()).split('\n\n')
  expect(entries).toHaveLength(ON_CALL.runbook.length)
  expect(entries[1].split('\n')).toEqual([
    'It keeps restarting',
    '  curl "$MARATHON/v2/apps/my-app"',
    '  Read: app.lastTaskFailure.message',
    expect.stringMatching(/^ {2}Fix: .*stderr/),
  ])
})

it('marks a command as private if sharing would redact it', async () => {
  const entryWith = (body) => ({ symptom: 'S', request: { method: 'PUT', path: '/v2/apps/web', body }, fix: 'F' })
  const entries = [entryWith({ mem: 64 }), entryWith({ env: { PIN: 'lavender' } })]
  await renderInApp(<Runbook entries={entries} formatText={formatText} />)
  const commands = await screen.findAllByText(/^curl/)
  expect(commands.map(({ dataset }) => dataset.private)).toEqual([undefined, 'true'])
})

it('marks a button as private if it shows a path that sharing would redact', async () => {
  const requests = [
    { path: '/v2/queue' },
    { path: '/v2/hooks/lavender' },
    { label: 'Hook', path: '/v2/hooks/lavender' },
  ]
  await renderInApp(<Requests requests={requests} atMs={undefined} formatText={formatText} />)
  const buttons = await screen.findAllByRole('button')
  expect(buttons.map(({ dataset }) => dataset.private)).toEqual([undefined, 'true', undefined])
})

it('sends an answer’s request when its actions run, which is after the part’s task', async () => {
  const answers = [{ text: 'Look', request: { path: '/v2/apps' }, delayMs: 500, moment: { afterMs: 1000 } }]
  const lesson = { ...ON_CALL, parts: [{ question: { text: 'Now?', answers } }] }
  const progress = { part: 0, partPositions: [{ stop: { at: 1000, ordinal: -1 } }], task: 'done' }
  const { app } = await renderInApp(<PartContent lesson={lesson} progress={progress} />)
  const knownReply = vi.spyOn(app.workers, 'knownReply').mockReturnValue({ ok: true, answer: [{ status: 200 }] })
  const from = { branch: app.store.getState().current, cursor: { at: 9000, ordinal: -1 } }
  act(() => app.panels.setState({ answer: { index: 0, from, stop: null } }))
  await screen.findByText('HTTP 200')
  expect(knownReply.mock.lastCall[0].at).toBe(9500)
})
