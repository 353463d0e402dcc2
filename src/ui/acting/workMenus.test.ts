// @module-tag long
import { existingApps } from '#derive/cluster/apps.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { actionLabel } from './actionLabel.ts'
import { userOf, WEB } from './user.fixture.ts'
import { appMenuEntries } from './workMenus.ts'

const container = { name: 'a', exec: { command: { shell: './serve' } }, resources: { cpus: 1, mem: 64 } }
const POD = { framework: 'marathon', ...podRequest({ id: '/web', containers: [container] }) }

it.each([
  ['an app', WEB],
  ['a pod', POD],
])('ships a broken version of %s from its menu, and rolls it back', async (_, submission) => {
  const { app, act, watch, moment, branch } = await userOf()
  const snapshot = () => existingApps(moment().now.trace, moment().now.ordinal)[0]
  const choose = (name) => {
    appMenuEntries(app, WORDS, snapshot())
      .find(({ label }) => label === name)
      .run()
    return watch()
  }
  await act(submission)
  await choose('Ship a broken version')
  expect(snapshot().point.deployments).toHaveLength(1)
  await choose('Roll back /web')
  const rollback = branch().document.actions.at(-1)
  expect(actionLabel(WORDS, rollback)).toBe('Roll back /web')
  expect(actionLabel(WORDS, { ...rollback, force: true })).toBe('Cancel the deployment of /web')
})
