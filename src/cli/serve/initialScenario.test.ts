import { SECRET_APP, SECRET_STATE } from '#model/secrets/secrets.fixture.ts'
import { expect, it } from 'vitest'
import { shellForEach } from '../shell.fixture.ts'
import { loadInitialScenario } from './initialScenario.ts'

const shell = shellForEach()
const PLAIN = { version: 1, agents: [{ id: 'a' }], frameworks: [{ id: 'm', kind: 'marathon' }] }
const opened = (name: string) => loadInitialScenario([name], { cwd: shell.folder, root: shell.folder })

it.each([
  ['an app', { id: '/web', cmd: 'sleep 9' }],
  ['a dump', SECRET_STATE],
  ['a scenario with secrets', { ...PLAIN, actions: [{ atMs: 1, do: 'submitApp', framework: 'm', app: SECRET_APP }] }],
])('%s is not put into the address that the browser opens', async (_, document) => {
  expect(await opened(shell.file('a.json', document))).toMatchObject({ fragment: '', isLiveShown: true })
})

it('other scenarios open by their link', async () => {
  expect((await opened('first-app')).fragment).toBe('#/s/first-app?v=1')
  expect((await opened(shell.file('a.json', PLAIN))).fragment).toMatch(/^#\/d\//)
})
