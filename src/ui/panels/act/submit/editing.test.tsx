// @vitest-environment happy-dom
// @module-tag long
import { liveStore } from '#store/live/live.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { fill } from '../../../render.fixture.tsx'
import { ScaleDialog } from '../scale/ScaleDialog.tsx'
import { containerKeys } from './bridgePorts.ts'
import { appEditor } from './editing.fixture.tsx'
import { SubmitDialog } from './SubmitDialog.tsx'

const PLAIN = { id: '/web', cmd: './serve', cpus: 0.5, mem: 64, instances: 3 }
const DOCKER = { ...PLAIN, cmd: undefined, ...containerKeys('nginx') }
const POD = {
  id: '/web',
  containers: [{ name: 'a', exec: { command: { shell: './serve' } }, resources: { cpus: 1, mem: 64 } }],
}

const field = (label) => screen.getByLabelText(label, { selector: 'input, textarea' })
const click = (text) => fireEvent.click(screen.getByText(text, { selector: 'button, button *' }))

async function editorOf(...definitions) {
  const editor = await appEditor({ submit: SubmitDialog, scale: ScaleDialog })
  editor.start(...JSON.parse(JSON.stringify(definitions)))
  const through = (entry, button) => (fields, framework) => {
    editor.choose(entry, framework)
    for (const [label, text] of fields) fill(field(label), text)
    click(button)
    editor.settle()
  }
  return {
    ...editor,
    edit: through('Edit', 'Update app'),
    cancelEdit: through('Edit', 'Cancel'),
    scale: (count, framework) => through('Scale', 'Scale')([['Instances', String(count)]], framework),
    cancelScale: through('Scale', 'Cancel'),
  }
}

it('rolls back a command that an edit has added, and keeps a later scaling', async () => {
  const { edit, scale, choose, settle, stored } = await editorOf(DOCKER)
  const before = stored()
  edit([['Command', 'sleep 20; exit 1']])
  scale(4)
  choose('Roll back /web')
  settle()
  expect(stored()).toEqual({ ...before, instances: 4 })
})

it('clears the command', async () => {
  const { edit, stored } = await editorOf({ ...DOCKER, cmd: './serve' })
  edit([['Command', '']])
  expect(stored()).not.toHaveProperty('cmd')
})

it('clears the ports', async () => {
  const { edit, stored } = await editorOf(PLAIN)
  edit([[/^Ports,/, '']])
  expect(stored().portDefinitions).toEqual([])
})

it('clears the image, and keeps the port for the health check', async () => {
  const { edit, stored } = await editorOf({ ...DOCKER, cmd: './serve', healthChecks: [{ protocol: 'MESOS_TCP' }] })
  edit([['Docker image', '']])
  expect(stored()).not.toHaveProperty('container')
  expect(stored()).toMatchObject({ networks: [{ mode: 'host' }], portDefinitions: [{ port: 10_000 }] })
})

it('keeps the container when the image is deleted and typed anew', async () => {
  const { edit, stored } = await editorOf(DOCKER)
  const before = JSON.stringify(stored())
  edit([
    ['Docker image', ''],
    ['Docker image', 'redis'],
  ])
  expect(stored()).toEqual(JSON.parse(before.replace('nginx', 'redis')))
})

it('scales and edits the app of the Marathon whose menu was used', async () => {
  const { edit, cancelEdit, scale, stored } = await editorOf(PLAIN, { ...PLAIN, cmd: './other' })
  cancelEdit([['CPUs', '2']], 'marathon')
  scale(1, 'second')
  edit([['Memory, MB', '32']], 'second')
  expect(stored('marathon')).toMatchObject(PLAIN)
  expect(stored('second')).toMatchObject({ cmd: './other', cpus: 0.5, mem: 32, instances: 1 })
})

it('keeps a cancelled edit, but not the values that have changed since', async () => {
  const { edit, cancelEdit, scale, choose, settle, stored } = await editorOf({ ...PLAIN, env: { A: '0' } })
  cancelEdit([
    ['Memory, MB', '32'],
    ['Value of A', '1'],
  ])
  scale(6)
  choose('Upgrade')
  settle()
  edit([])
  expect(stored()).toMatchObject({ mem: 32, instances: 6, env: { A: '1', DEPLOYED_VERSION: '2' } })
})

it('does not give the drafts of a destroyed app to a new app with its id', async () => {
  const { app, edit, cancelEdit, settle, stored } = await editorOf(PLAIN)
  cancelEdit([['Memory, MB', '32']])
  act(() => void app.intents.act({ do: 'destroyApp', framework: 'marathon', app: '/web' }, 'destroy'))
  settle()
  act(() => void app.intents.act({ do: 'submitApp', framework: 'marathon', app: { ...PLAIN, cmd: './other' } }, 'new'))
  settle()
  edit([['CPUs', '1']])
  expect(stored()).toMatchObject({ cmd: './other', cpus: 1, mem: 64 })
})

it('takes over a scaling into a draft that was stored without its base', async () => {
  const { app, edit, scale, stored } = await editorOf(PLAIN)
  scale(6)
  act(() => app.intents.setDraft('update /web', JSON.stringify({ ...PLAIN, mem: 32 })))
  edit([])
  expect(stored()).toMatchObject({ mem: 32, instances: 6 })
})

it('forgets a cancelled scaling once the number of instances has changed', async () => {
  const { edit, cancelScale, choose } = await editorOf(PLAIN)
  cancelScale([['Instances', '2']])
  choose('Scale')
  expect(field('Instances').value).toBe('2')
  click('Cancel')
  edit([['Instances', '6']])
  choose('Scale')
  expect(field('Instances').value).toBe('7')
})

it.each([
  ['an app', PLAIN],
  ['a pod', POD],
])('does not change the id of %s', async (_, definition) => {
  const { choose, branch } = await editorOf(definition)
  choose('Edit')
  if (definition === PLAIN) expect(field('ID').readOnly).toBe(true)
  click('JSON')
  fill(field('JSON'), JSON.stringify({ ...definition, id: '/site' }))
  click('Update app')
  expect(screen.getByRole('dialog').textContent).toContain('An edit cannot change the ID')
  expect(screen.queryByText('Submit anyway')).toBeNull()
  expect(branch().document.actions).toHaveLength(1)
})

it('shows an edit of a pod that has kept its version', async () => {
  const { edit, stored } = await editorOf(POD)
  edit([['JSON', JSON.stringify({ ...POD, scheduling: { killSelection: 'OLDEST_FIRST' } })]])
  expect(stored().scheduling.killSelection).toBe('OLDEST_FIRST')
})

it('edits the present definition of a live cluster while playback lags behind', async () => {
  const { app, scale, choose } = await editorOf(PLAIN)
  const { cursor, workspace, current } = app.store.getState()
  scale(6)
  onTestFinished(() => liveStore.setState(liveStore.getInitialState()))
  act(() => {
    liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: true })
    app.intents.seek(cursor)
  })
  choose('Edit')
  expect(field('Instances').value).toBe('6')
})
