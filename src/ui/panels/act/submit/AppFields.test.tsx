// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { useEffect, useState } from 'react'
import { expect, it } from 'vitest'
import { descriptionOf, fill, renderInApp } from '../../../render.fixture.tsx'
import { AppFields } from './AppFields.tsx'
import { SECTIONS } from './appForm.ts'

const field = SECTIONS.at(-1).fields[0]

function FormWithError() {
  const [hasError, setHasError] = useState(true)
  const errors = new Map(hasError ? [[field.id, ['is invalid']]] : [])
  return (
    <>
      <button onClick={() => setHasError(!hasError)}>Toggle the error</button>
      <AppFields doc={{}} errors={errors} onChange={() => {}} />
    </>
  )
}

it('keeps a section open after its error is fixed, and opens a closed section again for a new error', async () => {
  const { user } = await renderInApp(<FormWithError />)
  const section = screen.getByText(/is invalid/).closest('details')
  await user.click(screen.getByText('Toggle the error'))
  expect(section.open).toBe(true)
  section.open = false
  await user.click(screen.getByText('Toggle the error'))
  expect(section.open).toBe(true)
})

async function formOf(initial) {
  const form = { doc: initial }
  function Form() {
    const [doc, setDoc] = useState(initial)
    useEffect(() => void Object.assign(form, { doc }), [doc])
    return <AppFields doc={doc} errors={new Map()} onChange={setDoc} />
  }
  return Object.assign(form, await renderInApp(<Form />))
}

it('keeps the lines of a script that is pasted into Command', async () => {
  const form = await formOf({})
  await form.user.click(screen.getByLabelText('Command'))
  await form.user.paste('set -e\n# start\nsleep 1000')
  expect(form.doc.cmd).toBe('set -e\n# start\nsleep 1000')
})

it('keeps the lines of any other text, and does not edit a constraint that has several', async () => {
  await formOf({ env: { MESOSCOPE_SHUTDOWN: '1\n2' }, role: 'a\nb', constraints: [['rack', 'LIKE', 'a\nb']] })
  expect(screen.getByLabelText('Role').value).toBe('a\nb')
  expect(screen.getByLabelText(/^Constraints/).readOnly).toBe(true)
})

it('drops what another protocol cannot have, and restores it when the protocol changes back', async () => {
  const check = { protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 30 }
  const form = await formOf({ healthChecks: [check] })
  const protocol = screen.getByDisplayValue('COMMAND')
  fill(protocol, 'HTTP')
  expect(form.doc.healthChecks).toEqual([{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 30 }])
  expect(screen.queryByLabelText('Check command')).toBeNull()
  fill(protocol, 'TCP')
  fill(protocol, 'COMMAND')
  expect(form.doc.healthChecks).toEqual([check])
})

it('makes a COMMAND check from an HTTP check, or from a command alone', async () => {
  const form = await formOf({ healthChecks: [{ protocol: 'HTTP', path: '/ping', port: 80 }] })
  const protocol = screen.getByDisplayValue('HTTP')
  fill(protocol, 'COMMAND')
  expect(form.doc.healthChecks).toEqual([{ protocol: 'COMMAND' }])
  fill(protocol, '')
  fill(screen.getByLabelText('Check command'), 'true')
  expect(form.doc.healthChecks).toEqual([{ protocol: 'COMMAND', command: { value: 'true' } }])
})

it('edits an app’s labels as rows', async () => {
  const form = await formOf({ labels: { team: 'shop' } })
  expect(screen.queryByDisplayValue('team')).not.toBeNull()
  fill(screen.getByDisplayValue('shop'), 'billing')
  expect(form.doc.labels).toEqual({ team: 'billing' })
})

it('adds a line on Enter in Command', async () => {
  const form = await formOf({})
  await form.user.type(screen.getByLabelText('Command'), 'set -e{Enter}sleep 9')
  expect(form.doc.cmd).toBe('set -e\nsleep 9')
})

it.each([
  ['deleting the first at once', [80, 443], [0, 4], '{Delete}', ['443 admin']],
  ['deleting the first key by key', [80, 443], [0, 0], '{Delete>4/}', ['443 admin']],
  ['deleting the first of equal ones', [0, 0], [0, 3], '{Delete}', ['0 admin']],
  ['deleting the first of equal ones key by key', [0, 0], [0, 0], '{Delete>3/}', ['0 admin']],
  ['deleting the last of equal ones', [0, 0], [4, 4], '{Backspace>3/}', ['0 http']],
  ['adding one in front of equal ones', [0, 0], [0, 0], ',{Home}8', ['8 undefined', '0 http', '0 admin']],
  ['retyping the first', [80, 443], [0, 2], '{Delete}81', ['81 http', '443 admin']],
  ['inserting one', [80, 443], [2, 2], ', 22', ['80 http', '22 undefined', '443 admin']],
])('keeps the name of each port on %s', async (_, ports, [start, end], keys, expected) => {
  const form = await formOf({ portDefinitions: ports.map((port, n) => ({ port, name: ['http', 'admin'][n] })) })
  const selection = { initialSelectionStart: start, initialSelectionEnd: end }
  await form.user.type(screen.getByLabelText(/^Ports/), keys, selection)
  expect(form.doc.portDefinitions.map(({ port, name }) => `${port} ${name}`)).toEqual(expected)
})

it('keeps a port mapping and its health check together', async () => {
  const portMappings = [{ containerPort: 80 }, { containerPort: 443, hostPort: 8443 }]
  const networks = [{ mode: 'container/bridge' }]
  const form = await formOf({ container: { portMappings }, networks, healthChecks: [{ portIndex: 1 }] })
  fill(screen.getByLabelText(/^Ports/), '443')
  expect(form.doc).toMatchObject({ container: { portMappings: [portMappings[1]] }, healthChecks: [{ portIndex: 0 }] })
})

it.each([
  ['its own port is deleted', { portIndex: 0 }, '443, 8080', 2],
  ['its default port is deleted', {}, '443, 8080', 2],
  ['its default port is moved', {}, '443, 80, 8080', 1],
  ['its port gets another number', { portIndex: 1 }, '80, 444, 8080', 1],
  ['it names its port by number', { port: 80 }, '443, 8080', undefined],
  ['it runs a command', { protocol: 'COMMAND' }, '443, 8080', undefined],
])('does not point a health check at another port if %s', async (_, check, ports, portIndex) => {
  const form = await formOf({ ports: [80, 443, 8080], healthChecks: [check] })
  fill(screen.getByLabelText(/^Ports/), ports)
  expect(form.doc.healthChecks[0].portIndex).toBe(portIndex)
})

it('gives a health check its port back when the port is typed again', async () => {
  const form = await formOf({ ports: [80, 443], healthChecks: [{ portIndex: 0 }] })
  const field = screen.getByLabelText(/^Ports/)
  await form.user.type(field, '{Backspace}{Backspace}81', { initialSelectionStart: 2, initialSelectionEnd: 2 })
  expect(form.doc).toEqual({ ports: [81, 443], healthChecks: [{ portIndex: 0 }] })
})

it.each([
  ['bridge', (portMappings) => ({ networks: [{ mode: 'container/bridge' }], container: { portMappings } })],
  ['container', (portMappings) => ({ networks: [{ mode: 'container' }], container: { portMappings } })],
  ['older bridge', (portMappings) => ({ container: { docker: { network: 'BRIDGE', portMappings } } })],
])('shows and edits a fixed host port with %s networking', async (_, appWith) => {
  const form = await formOf(appWith([{ containerPort: 80, hostPort: 31500 }]))
  const hostPorts = screen.getByLabelText(/^Host ports/)
  expect(hostPorts.value).toBe('31500')
  await form.user.clear(hostPorts)
  await form.user.type(hostPorts, '31501')
  expect(form.doc).toEqual(appWith([{ containerPort: 80, hostPort: 31501 }]))
})

it('shows the next health check after the first is removed', async () => {
  const form = await formOf({ healthChecks: [{ protocol: 'HTTP' }, { protocol: 'TCP' }] })
  const protocol = screen.getByLabelText('Protocol')
  expect(descriptionOf(protocol)).toContain('the first of 2 checks')
  fill(protocol, '')
  expect([protocol.value, form.doc.healthChecks]).toEqual(['TCP', [{ protocol: 'TCP' }]])
  fill(protocol, '')
  expect([protocol.value, form.doc.healthChecks]).toEqual(['', undefined])
})
