// @vitest-environment happy-dom
// @module-tag long
/** The page's answers for the inputs of cli/workloadAdvice.test.ts, from pasting a file to the Why? dialog. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { beginLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { currentBranch } from '#store/session/session.ts'
import { Questions } from '#worker/questions.ts'
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { AppContext, WordsContext } from '../../../widgets/context.ts'
import { openText } from '../../edit/import/openFiles.ts'
import { Notices } from '../../../shell/Notices.tsx'
import { Why } from './Why.tsx'

const INPUTS = path.join(import.meta.dirname, '../../../../cli/__files__/advice')
const words = makeWords('en', en)

/** Does a worker's job in this thread. */
function answer(question) {
  return new Promise((resolve) => {
    const questions = new Questions(
      () => 0,
      (message) => message.type === 'answer' && resolve(message),
    )
    questions.ask(0, question)
    while (questions.busy) questions.work(1)
  })
}

async function paste(text: string) {
  const page = await renderInApp(null)
  await openText(page.app, words, text, true)
  page.app.intents.setPlaying(false)
  return page
}

/** Opens the dialog at 60 s, and returns its text once the search for fixes has ended. */
async function explain({ app, work }): Promise<string> {
  vi.spyOn(app.workers, 'ask').mockImplementation(answer)
  app.playback.seekTime(60_000)
  work()
  const dialog = (
    <AppContext value={app}>
      <WordsContext value={words}>
        <Why about={null} />
      </WordsContext>
    </AppContext>
  )
  await act(async () => render(dialog))
  await waitFor(() => expect(document.body.textContent).not.toContain(words.with('why').t('searching')))
  return document.body.textContent.replaceAll('\u00a0', ' ')
}

it.each([
  ['checkassumed', /health check is not executed, and is assumed to pass.*MESOSCOPE_HEALTHY_AFTER/],
  ['podname', /the container seeder exited with an error/],
  ['podfetch', /files of the container seeder could not be fetched.*under artifacts/],
  ['podsize', /Request 5,450 MB for front and 10,901 MB for search/],
  ['podcheck', /container search did not pass .* 20 s.*grace period of 300 s/],
  ['innerip', /2 of 2.*assumes a BCS cluster/],
  ['bcsfix', /InnerIP are: 192.0.2.1, 192.0.2.2.*Add an agent with a new InnerIP value.*Drop the constraint/],
  ['closest', /No agent that satisfies hostname:UNIQUE offers 1 CPU\.On small, 2 things/],
  ['default-ports', /set ports:\[8080-8080,31000-32000\] in --resources/],
  ['group-fix', /role slave_public \(on DC\/OS 2, .*enforceRole to false on \/prod/],
  ['own-role', /It accepts only resources of role prod, and no suitable agent offers any/],
  ['system-port', /^(?!.*(?:Offer|agent with) port 53).*Use any free host port/],
  ['saved-queue', /On the real cluster, .* was waiting: .*InsufficientPorts.*5 of 5.*import the master’s \/state/],
])('explains %s', async (name, expected) => {
  expect(await explain(await paste(readFileSync(path.join(INPUTS, `${name}.json`), 'utf8')))).toMatch(expected)
})

it('does not give away the fix of a challenge in a warning', async () => {
  const { app, work } = await renderInApp(<Why about={null} />)
  vi.spyOn(app.workers, 'ask').mockImplementation(answer)
  const challenge = CHALLENGES.find(({ id }) => id === 'port-10000')
  act(() => void beginLesson(app, challenge))
  await waitFor(() => (act(work), expect(app.panels.getState().isSeekingPart).toBe(false)))
  await waitFor(() => expect(document.body.textContent).toContain('Suggested fixes are hidden'))
  expect(document.body.textContent).not.toContain('remove "requirePorts"')
  act(() => app.panels.setState({ lesson: null }))
  expect(document.body.textContent).toContain('remove "requirePorts"')
})

it.each([true, false])('warns of slave_public in a group only if enforceRole is on: %s', async (isEnforced) => {
  const apps = [{ id: '/prod/lb', cmd: 'sleep 1000', acceptedResourceRoles: ['slave_public'] }]
  const { app } = await paste(JSON.stringify({ id: '/prod', apps, ...(!isEnforced && { enforceRole: false }) }))
  const warnings = app.store.getState().notices.flatMap(({ details = [] }) => details.map(({ message }) => message))
  expect(warnings).toEqual(isEnforced ? [expect.stringContaining('DC/OS 2.1 and later refuse this')] : [])
})

it('uses the partial update in a post only for an app that exists', async () => {
  const update = (id) => `I send:\ncurl -X PUT http://example.com/v2/apps/${id} -d '{"mem": 768}'`
  const { app, work } = await paste(JSON.stringify({ id: '/web', cmd: 'sleep 1000' }))
  app.playback.seekTime(20_000)
  work()
  await openText(app, words, update('other'))
  expect(app.store.getState().notices.map(({ params }) => params.text)).toContainEqual(
    expect.stringContaining('This is only a partial update'),
  )
  await openText(app, words, update('web'))
  work()
  expect(currentBranch(app.store.getState()).document.actions.at(-1)).toMatchObject({
    do: 'updateApp',
    app: { id: '/web', mem: 768 },
  })
})

it('shows the failures of an app that outgrows its memory, and more memory as the fix', async () => {
  await explain(await paste(JSON.stringify({ id: '/hungry', cmd: 'serve', mem: 64, env: { MESOSCOPE_MEMORY: '200' } })))
  expect(document.querySelector('[data-failures=memory]').textContent).toContain('Memory limit exceeded')
  expect(screen.getByRole('region', { name: words.with('why').t('fixes') }).textContent).toMatch(/256\sMB/)
})

it('explains an offer by the order of the frameworks', async () => {
  const { t } = words.with('why')
  await explain(await renderInApp(null, { link: '#/s/two-frameworks?v=1' }))
  fireEvent.click(screen.getByRole('radio', { name: t('subject.offer') }))
  const order = await screen.findByRole('table', { name: t('order') })
  expect(order.textContent).toContain(t('got'))
  expect(order.querySelectorAll('tr').length).toBeGreaterThan(1)
})

it('takes the last app of a post, and gives its warnings and the cause of its wait', async () => {
  const ledger = (hostPort: number) =>
    JSON.stringify({
      id: '/ledger',
      networks: [{ mode: 'container/bridge' }],
      container: { docker: { image: 'ledger:<TAG>' }, portMappings: [{ containerPort: 3000, hostPort }] },
      healthChecks: [{ protocol: 'HTTP', port: 3000 }],
    })
  const page = await renderInApp(<Notices />, { link: '#/s/playground?v=1' })
  const post = `This ran:\n${ledger(0)}\nThis does not:\n${ledger(80)}\nNor with {"instances": 2}`
  await act(() => openText(page.app, words, post))
  for (const text of ['last version is used', 'Skipped snippets', '<TAG> is a placeholder', 'port 3000 of the agent'])
    await waitFor(() => expect(document.body.textContent).toContain(text))
  fireEvent.click(screen.getByRole('button', { name: words.t('notice.import.dcos') }))
  await waitFor(() => expect(document.body.textContent).toContain('Port 80 is outside'))
  page.app.intents.setPlaying(false)
  const answerText = await explain(page)
  for (const text of [
    'It needs port 80',
    'assumes a default DC/OS cluster',
    'Use any free host port, and set portIndex',
  ])
    expect(answerText).toContain(text)
})
