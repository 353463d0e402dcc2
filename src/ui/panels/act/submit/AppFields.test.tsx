// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { useEffect, useState } from 'react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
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
