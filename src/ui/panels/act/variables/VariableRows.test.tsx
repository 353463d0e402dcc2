// @vitest-environment happy-dom
// @module-tag long
import { fireEvent, screen } from '@testing-library/react'
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { OperateDialog } from '../operate/OperateDialog.tsx'
import { appEditor } from '../submit/editing.fixture.tsx'
import { SubmitDialog } from '../submit/SubmitDialog.tsx'

const WEB = { id: '/web', cmd: 'sleep infinity', cpus: 0.1, secrets: { db: { source: 'db' } } }
const field = (label: string) => screen.getByLabelText(label)
const fill = (label: string, value: string) => fireEvent.change(field(label), { target: { value } })
const submit = () => fireEvent.submit(document.querySelector('form'))

async function editing(app) {
  const editor = await appEditor({ submit: SubmitDialog })
  editor.start({ ...WEB, ...app })
  editor.choose('Edit')
  return { ...editor, sent: () => (submit(), editor.settle(), editor.stored()) }
}

it('Edit changes one of any variables, and leaves the others as they were', async () => {
  const { start, choose, settle, stored } = await appEditor({ submit: SubmitDialog })
  const text = fc.oneof(
    fc.string({ unit: fc.constantFrom(...'a1 =:#{}"\\\n\r\té') }),
    fc.constantFrom('{"a":1}', '{"secret":"db"}', 'a\nb', '3.10'),
  )
  const name = fc.oneof(fc.stringMatching(/^[A-Z\d_]{1,6}$/), fc.constantFrom('a=b', ' A ', 'x: y', 'constructor'))
  const variables = fc.dictionary(name, text, { minKeys: 2, maxKeys: 5, noNullPrototype: true })
  const holds = (others, typed) => {
    const env = { ...others, REFERENCE: { secret: 'db' }, CHANGED: 'before' }
    start({ ...WEB, env })
    choose('Edit')
    fill('Value of CHANGED', typed)
    submit()
    settle()
    expect(stored().env).toEqual({ ...env, CHANGED: typed })
  }
  await fc.assert(fc.property(variables, fc.constantFrom('x', 'A=1\nB=2', '{"a":1}', ''), holds), {
    seed: 1,
    numRuns: 12,
  })
})

it('adds a row with the focus on its name, and fills rows from pasted lines', async () => {
  const { user, sent } = await editing({ env: { A: '1', GONE: 'x' } })
  await user.click(screen.getByText('Add a variable'))
  expect(document.activeElement).toBe(field('Name in row 3'))
  await user.paste('DB_PASSWORD: x\nA=2\nKEY="a\nb"')
  await user.click(field('Remove GONE'))
  expect(document.activeElement).toBe(screen.getByText('Add a variable'))
  await user.keyboard('{Enter}')
  expect(sent().env).toEqual({ A: '2', DB_PASSWORD: 'x', KEY: 'a\nb' })
})

it('keeps pasted lines together if one of them is no variable', async () => {
  const { user } = await editing({})
  await user.click(screen.getByText('Add a variable'))
  await user.paste('REDIS_PASSWORD:\nc3VwZXJzZWM=')
  expect(field('Name in row 1').value).toBe('')
  expect(field(/^Value of/).value).toBe('REDIS_PASSWORD:\nc3VwZXJzZWM=')
})

it('refuses a name that another row has, and keeps that row while the user types on', async () => {
  const { sent } = await editing({ env: { A: '1', B: '2' } })
  fill('Name in row 1', 'B')
  expect(field('Name in row 1').validationMessage).toBe('Another row has this name.')
  fill('Name in row 1', 'BC')
  expect(field('Name in row 1').validationMessage).toBe('')
  expect(sent().env).toEqual({ BC: '1', B: '2' })
})

it('stays in the form while two rows have one name, because JSON would lose one', async () => {
  const { user } = await editing({ env: { A: '1', B: '2' } })
  const [form, json] = screen.getAllByRole('tab')
  const reported = vi.spyOn(field('Name in row 1'), 'reportValidity')
  fill('Name in row 1', 'B')
  await user.click(json)
  expect(screen.getByRole('tab', { selected: true })).toBe(form)
  expect(reported).toHaveBeenCalledOnce()
  fill('Name in row 1', 'C')
  await user.click(json)
  expect(screen.getByRole('tab', { selected: true })).toBe(json)
})

it('edits a reference to a secret as JSON', async () => {
  const { sent } = await editing({
    env: { A: { secret: 'db' } },
    secrets: { db: { source: 'a' }, db2: { source: 'b' } },
  })
  fill('Value of A', '{"secret":"db2')
  fill('Value of A', '{"secret":"db2"}')
  expect(sent().env).toEqual({ A: { secret: 'db2' } })
})

it('does not edit arguments that one line each cannot hold', async () => {
  await editing({ cmd: undefined, args: ['sh', '-c', 'a\nb'] })
  expect(screen.getByLabelText(/^Arguments/).readOnly).toBe(true)
})

it('the labels of a reservation are rows too', async () => {
  const { user, branch } = await renderInApp(<OperateDialog about="reserve" />, { link: '#/s/playground?v=1&t=5000' })
  await user.click(screen.getByText('Add a label'))
  await user.paste('owner: ann')
  submit()
  expect(branch().document.actions.find((action) => action.do === 'reserve').labels).toEqual({ owner: 'ann' })
})
